import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { kitText } from '../../publish/handout/kit-files.ts';
import { webHandouts } from '../../publish/site/lab-handouts.ts';
import {
  brokenRules,
  brokenRulesInLightAndDark,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import {
  type LabVisit,
  pointsOn,
  typeFile,
  visitLab,
  withoutTypes,
} from '../lab-page.test-helper.ts';
import { SITE } from '../site.test-helper.ts';

const MARKUP = '<img src=x onerror=alert(1)>';
/** A whole Raft for step 1, in one file. Its line 8 comes from the caller. */
const raftWith = (line: string): string => `import { raft as stubs } from './stubs.ts';
const timer = (timer, ms) => [{ type: 'setTimer', timer, ms }];
const first = { currentTerm: 0, votedFor: null, log: [], snapshot: null, role: 'follower', leaderId: null,
  commitIndex: 0, lastApplied: 0, votesGranted: [], nextIndex: {}, matchIndex: {} };
export const raft = { ...stubs,
  restart: (_, env) => ({ state: first, effects: timer('election', 150 + 150 * env.random()) }),
  electionTimeout(state, { id }) {
    ${line}
    return { state: { ...state, currentTerm: 1, votedFor: id, role: 'leader', leaderId: id }, effects: timer('heartbeat', 50) };
  },
  heartbeatTimeout: (state) => ({ state, effects: timer('heartbeat', 50) }),
};`;

describe('the steps of the handouts', () => {
  it('need no terminal', async () => {
    const steps = Object.values((await webHandouts()).handouts).flatMap(({ steps }) => steps);
    expect(steps).not.toEqual([]);
    expect(steps.filter(({ html }) => /\bnp[mx] /.test(html))).toEqual([]);
  });

  it('begin with their problem or goal, and not with scenario numbers', async () => {
    const { handouts } = await webHandouts();
    const steps = Object.values(handouts).flatMap(({ steps }) => steps);
    expect(handouts['2A']?.steps[2]?.html).toMatch(/^<p>s1 and s2 both start/);
    expect(steps.filter(({ html }) => !/^<p>([A-Z<]|s\d )/.test(html))).toEqual([]);
  });
});

withBrowser('the editor and the reports of the lab page', () => {
  describe('one visit to the lab page', () => {
    let browser: Browser;
    let visit: LabVisit;
    let page: Page;
    beforeAll(async () => {
      browser = await openBrowser();
      visit = await visitLab(browser, 1);
      ({ page } = visit);
    });
    beforeEach(({ onTestFailed }) => onTestFailed(() => console.error(visit.problems.join('\n'))));
    afterEach(() => expect(visit.errors).toEqual([]));
    afterAll(async () => {
      await visit.close();
      await browser.close();
    });

    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
    const tab = (name: string) => page.getByRole('tab', { name, exact: true });
    const result = () => page.getByRole('region', { name: 'Result' });
    const line = (hasText: string | RegExp) => page.locator('.cm-line', { hasText });
    const cursorAt = (hasText: string) => page.locator('.cm-activeLine', { hasText }).waitFor();
    const framed = () => page.frameLocator('dialog[open] iframe');
    const run = async (): Promise<void> => {
      await page.keyboard.press('Control+s');
      await result()
        .getByText(/scenarios passed|Nothing was run/)
        .waitFor();
    };
    const closeFrame = async (): Promise<void> => {
      await framed().locator('body').press('Escape');
      await page.locator('dialog[open]').waitFor({ state: 'detached' });
    };

    it('begins at the first function to write, and gives hints one by one', async () => {
      expect(await pointsOn(page)).toBe(0);
      await result().getByRole('heading', { name: 'Next, write restart' }).waitFor();
      await cursorAt('export function restart(');
      await button('Hint').click();
      await button('Next hint').click();
      await page.getByRole('heading', { name: 'where to look' }).waitFor();
      expect(await page.locator('.hint').count()).toBe(2);
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    });

    it("puts the step's files first, and wraps a comment below its text", async () => {
      const tabs = page.getByRole('tablist', { name: 'Files' }).getByRole('tab');
      const first = ['restart.ts', 'election.ts', 'replication.ts', 'timing.ts', 'quorum.ts'];
      expect((await tabs.allTextContents()).slice(0, first.length)).toEqual(first);
      expect(await tabs.locator('b').allTextContents()).toEqual(first);
      await page.setViewportSize({ width: 1000, height: 768 });
      const [start = 0, rest = 0] = await line('A server starts for the first time').evaluate(
        (element) => {
          const range = document.createRange();
          range.selectNodeContents(element);
          const boxes = [...range.getClientRects()];
          const [first] = boxes;
          return [first?.left, boxes.find(({ top }) => top > (first?.bottom ?? 0) - 2)?.left];
        },
      );
      expect(rest - start).toBeGreaterThan(15);
      await page.setViewportSize({ width: 1366, height: 768 });
    });

    it("opens the handout and the step's story", async () => {
      await page.getByRole('link', { name: 'Read how to start' }).click();
      await page.getByText('One handler, worked through').click();
      await page.getByRole('link', { name: 'skeleton/replication.ts' }).first().click();
      await page.getByRole('tab', { name: 'replication.ts', selected: true }).waitFor();
      await tab('Step').click();
      await page.getByRole('link', { name: 'Leader election' }).click();
      await framed().getByRole('heading', { name: 'Leader election' }).waitFor();
      await closeFrame();
    });

    it('loads the search panel for the editor, and offers it in every file', async () => {
      const field = page.locator('.cm-search').getByRole('textbox', { name: 'Find' });
      for (const name of ['log.ts', 'quorum.ts']) {
        await tab(name).click();
        await page.locator('.cm-content').click();
        const isOpen = async (): Promise<boolean> => {
          await page.keyboard.press('Control+f');
          return field.isVisible();
        };
        await expect.poll(isOpen, { timeout: LONG_MS }).toBe(true);
        await page.keyboard.press('Escape');
      }
    });

    it('completes and imports a name, describes it, and lists type errors', async () => {
      await page.locator('[data-types="ready"]').waitFor();
      await typeFile(page, 'term.ts', 'export const won: string = isQuo');
      await page.keyboard.press('Control+Space');
      await page.getByRole('option', { name: 'isQuorum' }).click();
      await line("import { isQuorum } from './quorum.ts';").waitFor();
      await page.keyboard.insertText('([], []);');
      await line('won').getByText('won').hover();
      await page.locator('.description', { hasText: 'const won: string' }).waitFor();
      await line('won').getByText('isQuorum').hover();
      await page.locator('.description p code', { hasText: 'supporters' }).waitFor();
      await page.keyboard.press('Control+Shift+M');
      await page
        .getByRole('option', { name: "Type 'boolean' is not assignable to type 'string'" })
        .waitFor();
      await page.keyboard.press('Escape');
      await page.keyboard.press('Control+End');
      await page.keyboard.insertText(' armHeartbeatTimer();');
      await button('2 type errors').click();
      await page.keyboard.press('F8');
      await page.getByRole('button', { name: 'Add import from "./timing.ts"' }).click();
      await line("import { armHeartbeatTimer } from './timing.ts';").waitFor();
    });

    it('names another file that has type errors, and opens it', async () => {
      await tab('log.ts').click();
      await button(/^\d+ type errors? in term\.ts$/).click();
      await page.getByRole('tab', { name: 'term.ts', selected: true }).waitFor();
    });

    it('keeps the history of each file, protects the contract, and lets Tab leave', async () => {
      await typeFile(page, 'log.ts', '// mine');
      await typeFile(page, 'contract/data.ts', '// not mine');
      expect(await line('// not mine').count()).toBe(0);
      await tab('log.ts').click();
      await line('// mine').click();
      await page.keyboard.press('Control+z');
      await line('// mine').waitFor({ state: 'detached' });
      await page.keyboard.press('Tab');
      expect(await page.locator('.cm-content:focus').count()).toBe(0);
      await tab('log.ts').press('ArrowRight');
      await page.getByRole('tab', { name: 'membership.ts', selected: true }).waitFor();
    });

    it('resets only after a confirmation, also without TypeScript', async () => {
      await withoutTypes(page);
      for (const answer of ['Cancel', 'Reset']) {
        await tab('term.ts').click();
        await line('export const won').waitFor();
        await button('My work').click();
        await button(/^Reset to/).click();
        await button(answer).click();
      }
      await page.getByText('You have the skeleton again.').waitFor();
      await tab('term.ts').click();
      await line('export function updateTerm').waitFor();
    });

    it('adds a file, and says why it refuses a name', async () => {
      await button('Files').click();
      await button('New file…').click();
      await page.getByRole('textbox', { name: 'Name' }).fill('Log.ts');
      await page.keyboard.press('Enter');
      await page.getByText('There is already a file log.ts.').waitFor();
      expect(await brokenRules(page)).toEqual([]);
      await page.getByRole('textbox', { name: 'Name' }).fill('stubs.ts');
      await page.keyboard.press('Enter');
      await page.getByRole('tab', { name: 'stubs.ts', selected: true }).waitFor();
      await page.locator('.cm-content:focus').waitFor();
      await typeFile(page, 'stubs.ts', SITE.skeleton['raft.ts'] ?? '');
    });

    it('links a syntax error to its line, and has no playground for it', async () => {
      await typeFile(page, 'raft.ts', raftWith('const = 1;'));
      await run();
      await result()
        .getByRole('link', { name: /^raft\.ts:8/ })
        .click();
      await cursorAt('const = 1;');
      await button('Playground').click();
      await page.getByText('The playground needs code that can be loaded.').waitFor();
    });

    it("shows a failure with its line and its picture, and the student's text as text", async () => {
      await typeFile(page, 'raft.ts', raftWith(`throw new Error('${MARKUP}');`));
      await run();
      await result().getByRole('heading', { name: MARKUP }).waitFor();
      expect(await result().locator('img').count()).toBe(0);
      await result()
        .getByRole('link', { name: /^raft\.ts:8/ })
        .first()
        .click();
      await cursorAt('throw new Error');
      await button('See the run').click();
      await framed().getByRole('heading', { name: MARKUP }).waitFor();
      await closeFrame();
      await tab('Scenarios').click();
      await page.locator('[data-scenario="2A.1"] button').click();
      await result().getByText('Scenario 2A.1:').waitFor();
      await button('See the run').waitFor();
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
      await button('Show what is next').click();
    });

    it('stays at a step that passes, and plays the code in the playground', async () => {
      await typeFile(page, 'raft.ts', raftWith(''));
      await run();
      await result().getByRole('heading', { name: 'Step 1 passes' }).waitFor();
      await button('Playground').click();
      await framed().locator('[data-server="s1"][data-role="follower"]').waitFor();
      await closeFrame();
      await button(/^Go on to step 2/).click();
      await page.getByRole('heading', { name: 'Step 2: Follow a leader' }).waitFor();
      await cursorAt('export function updateTerm');
    });

    it('names the line behind a broken rule in the playground', async () => {
      await button('Playground').click();
      await framed().getByRole('button', { name: /^s1:/ }).click();
      await framed().getByRole('menuitem', { name: 'Time out' }).click();
      const faultyCode = await framed().locator('.faulty-code[aria-busy=false]').innerText();
      expect(faultyCode).toMatch(/Look at raft\.ts:9\b.*9 │ return \{ state: /s);
      await closeFrame();
    });

    it('removes a file, and brings it back', async () => {
      await tab('stubs.ts').click();
      await button('Files').click();
      await button('Remove stubs.ts…').click();
      await button('Remove').click();
      await tab('stubs.ts').waitFor({ state: 'detached' });
      await button('My work').click();
      await button(/^Before removing stubs/).click();
      await tab('stubs.ts').waitFor();
      await pointsOn(page);
    });

    it('has a version from the first pass of a step, and restores a file after a slip and a reload', async () => {
      await typeFile(page, 'raft.ts', 's');
      await typeFile(page, 'log.ts', `${SITE.skeleton['log.ts']}// A later edit.`);
      await page.reload();
      await button('My work').click();
      await button(/^After passing step 1 of lab 2A/).waitFor();
      await button(/^Before a large deletion in raft.* Changes raft.ts$/)
        .first()
        .click();
      await page.getByText(/^You have the version of/).waitFor();
      await pointsOn(page);
      await tab('raft.ts').click();
      await line('raft as stubs').waitFor();
    });

    it('shows one part at a time on a phone', async () => {
      await page.setViewportSize({ width: 390, height: 800 });
      for (const name of ['Code', 'Result', 'Guide']) {
        await button(name).click();
        await page.getByRole('region', { name }).waitFor();
        expect(await page.getByRole('region').count()).toBe(1);
        expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
        expect(await brokenRules(page)).toEqual([]);
      }
      await page.getByRole('link', { name: 'lastIndex' }).click();
      await cursorAt('export function lastIndex');
    });

    it('has large buttons on a phone, a menu within the screen, and keeps the focus', async () => {
      for (const name of ['My work', 'Files']) {
        expect((await button(name).boundingBox())?.height).toBeGreaterThanOrEqual(44);
        await button(name).click();
        expect((await page.locator('.menu:visible').boundingBox())?.x).toBeGreaterThanOrEqual(0);
        await page.keyboard.press('Escape');
      }
      await page.locator('.cm-content').pressSequentially(' ');
      await button('Save a copy').press('Enter');
      await expect.poll(() => page.locator(':focus').ariaSnapshot()).toContain('region "Code"');
      // This button hides its own pane.
      await button('Guide').click();
      await tab('Scenarios').click();
      await page.locator('[data-scenario="2A.1"] button').press('Enter');
      await page.locator('section.result:focus').waitFor();
    });

    it('opens the last lab if the address names none', async () => {
      await page.getByRole('combobox', { name: 'Lab' }).selectOption('2B');
      await page.waitForFunction(() => document.title.startsWith('Lab 2B'));
      await page.goto(page.url().replace(/#.*/, ''));
      await page.waitForURL(/#2B$/);
      expect(await page.getByRole('combobox', { name: 'Lab' }).inputValue()).toBe('2B');
    });

    it('takes back the pass of an example when its text is reset', async () => {
      await page.setViewportSize({ width: 1366, height: 768 });
      await page.getByRole('combobox', { name: 'Lab' }).selectOption('2S');
      const toy = await kitText('labs/2S/Toy.tla');
      await typeFile(
        page,
        'Toy.tla',
        toy.replace('= "checkout"\n', '= "checkout" /\\ SeatIsFree\n'),
      );
      await page.keyboard.press('Control+Enter');
      const pass = result().getByRole('heading', { name: 'All properties hold' });
      await pass.waitFor();
      await button('Reset…').click();
      await button('Reset').click();
      await result().getByText('Your text has changed.').waitFor();
      expect(await pass.count()).toBe(0);
    });
  });
});
