import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { clearestRun } from '../../mutants/failed-run.ts';
import { NO_KILLS } from '../../mutants/killers.ts';
import { mutants } from '../../mutants/mutants.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import {
  brokenRulesInLightAndDark,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { recorderPage, viewerFile } from '../bundles/viewer-files.ts';
import { failedIn, flightFor } from '../pictures.test-helper.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-recorder-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes the page of a mutant's shortest run, and returns its address. */
async function pageOfFailure(name: string, ...killers: string[]): Promise<string> {
  const mutant = mutants.find(({ id }) => id === name);
  const failed = mutant === undefined ? null : await clearestRun(mutant, { ...NO_KILLS, killers });
  if (failed === null) expect.fail('the mutant must fail');
  const file = join(folder, `${name}.html`);
  writeFileSync(
    file,
    await recorderPage(flightFor(failed.result, shortestRun(failed.result, failed))),
  );
  return pathToFileURL(file).href;
}

/** Writes the page of a mutant's whole run in a scenario, and returns its address. */
async function pageOfRun(name: string, scenario: string): Promise<string> {
  const file = join(folder, `${name}-${scenario}.html`);
  writeFileSync(file, await recorderPage(flightFor(await failedIn(name, scenario), null)));
  return pathToFileURL(file).href;
}

it('a page without data takes at most 80 KB', async () => {
  expect(gzipSync(await viewerFile('grader/viewer/recorder/recorder.tsx')).length).toBeLessThan(
    80_000,
  );
});

withBrowser('the flight recorder', () => {
  describe('the flight recorder, from a file and without a network', () => {
    let browser: Browser;
    let page: Page;
    const errors: string[] = [];
    beforeAll(async () => {
      const address = await pageOfFailure('commits-older-terms-by-counting');
      browser = await openBrowser();
      page = await openPage(browser, { bypassCSP: true, offline: true });
      page.on('console', (message) => errors.push(message.text()));
      page.on('pageerror', (error) => errors.push(error.message));
      await page.goto(address);
      await page.getByRole('heading', { level: 1 }).waitFor();
    });
    afterAll(() => browser.close());
    const step = async () =>
      (await page.getByRole('heading', { level: 2 }).first().textContent()) ?? '';

    it('shows the observation, the broken rule and the last step', async () => {
      expect(await page.getByRole('heading', { level: 1 }).textContent()).toMatch(
        /^✗ s\d, leader of term \d, committed/,
      );
      expect(await page.locator('.seen').textContent()).toMatch(
        /^Rule: A leader advances commitIndex only to an entry of its own term/,
      );
      expect(await step()).toMatch(
        /^(\d+) of \1 · event #\d+ s\d \(leader, term \d\) gets AppendEntriesResponse/,
      );
    });

    it('returns to its tab, its event and its picture from its address', async () => {
      const other = await openPage(browser);
      await other.goto(page.url());
      const all = other.getByRole('button', { name: /All \d+ events/ });
      await all.click();
      for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'v']) await other.keyboard.press(key);
      const heading = other.getByRole('heading', { level: 2 }).first();
      const shown = await heading.textContent();
      expect(shown).toContain(`3 of ${/(\d+) events/.exec(`${await all.textContent()}`)?.[1]} `);
      await expect
        .poll(() => other.url(), { timeout: 100_000 })
        .toMatch(/#tab=4&event=\d+&view=ring$/);
      await other.reload();
      await other.locator('.recorded-ring').waitFor();
      expect([await heading.textContent(), await all.getAttribute('aria-pressed')]).toEqual([
        shown,
        'true',
      ]);
      await other.close();
    });

    it('shows the rules of the specification that the step used', async () => {
      const rules = page.getByRole('region', { name: 'The rules of this step' });
      expect(await rules.textContent()).toBe('The action Raft.tla, line 1Restart(i) == TRUE');
    });

    it('shows what the leader knows about servers that the test plays', async () => {
      const other = await openPage(browser);
      await other.goto(await pageOfFailure('counts-what-was-sent', '2B.32'));
      await other.getByText('s2: nextIndex[s1]: 1; matchIndex[s1]: 0').waitFor();
      await other.close();
    });

    it('keeps the names of idle servers apart', async () => {
      const other = await openPage(browser);
      await other.goto(await pageOfFailure('installs-old-snapshots'));
      await other.getByRole('heading', { level: 1 }).waitFor();
      const boxes = await Promise.all(
        (await other.locator('.name').all()).map((name) => name.boundingBox()),
      );
      expect(boxes).toHaveLength(5);
      const ends = boxes.map((box) => (box?.y ?? 0) + (box?.height ?? 0));
      for (const [at, end] of ends.entries()) {
        expect(end).toBeLessThanOrEqual(boxes[at + 1]?.y ?? Number.POSITIVE_INFINITY);
      }
      await other.close();
    });

    it('shows since when a server has no timer, and goes there', async () => {
      const other = await openPage(browser);
      await other.goto(await pageOfFailure('one-heartbeat-only'));
      const gap = other.getByRole('button', { name: /^no timer since #\d+$/ });
      const [, n] = /(#\d+)$/.exec((await gap.textContent()) ?? '') ?? [];
      await other.getByRole('button', { name: /All \d+ events/ }).click();
      await gap.click();
      await other.getByRole('heading', { name: `${n} s` }).waitFor();
      await other.close();
    });

    it.each([
      [1366, 768],
      [390, 800],
    ])(
      'opens a run without progress at its step, and unfolds it, at %ix%i',
      async (width, height) => {
        const other = await openPage(browser, { bypassCSP: true, viewport: { width, height } });
        await other.goto(await pageOfRun('believes-in-its-leader-for-ever', '2E.17'));
        await other.getByRole('heading', { name: /#21 s4 .* gets RequestVoteRequest/ }).waitFor();
        await other.getByText('did not give its free vote to s3').waitFor();
        await other.waitForFunction(`(({ left, right }) => left > 0 && right < innerWidth)(
        document.querySelector('.fault-column').getBoundingClientRect())`);
        await other.keyboard.press('End');
        await other
          .getByRole('heading', { name: '#27–#110 5 steps from before, up to 18 more times' })
          .waitFor();
        expect(await brokenRulesInLightAndDark(other)).toEqual([]);
        await other.locator('.fold.current').click();
        await other.getByRole('heading', { name: /#27 s3/ }).waitFor();
        await other.keyboard.press('u');
        await other.getByRole('button', { name: 'Unfold 84 events' }).waitFor();
        await other.close();
      },
    );

    it('shows the disk of a server that sends before it persists', async () => {
      const other = await openPage(browser, { bypassCSP: true });
      await other.goto(await pageOfRun('acknowledges-before-it-persists', '2C.17'));
      const row = other.getByRole('row', { name: 'disk when it sends' });
      await row.waitFor();
      expect(await row.locator('.behind').allTextContents()).toEqual(['0', 'missing']);
      expect(await brokenRulesInLightAndDark(other)).toEqual([]);
      await other.close();
    });

    it('names the members of a configuration, and draws state machines', async () => {
      const other = await openPage(browser);
      await other.goto(await pageOfRun('first-servers-commit', '2E.8'));
      await other
        .getByRole('cell', { name: /^\{s\d(, s\d)*\}/ })
        .first()
        .waitFor();
      await other.goto(await pageOfRun('commit-index-never-in-heartbeats', '2B.2'));
      await other.getByRole('columnheader', { name: 'state machine' }).waitFor();
      expect(await other.locator('.machine-box').allTextContents()).toEqual([
        '…, all, all · index 7',
        '…, all, all · index 6',
        '…, all, all · index 6',
      ]);
      await other.close();
    });

    it('opens with the lanes, and has the ring one key away', async () => {
      const [lanes, ring] = [page.locator('.lanes'), page.locator('.ring-view')];
      expect([await lanes.count(), await ring.count()]).toEqual([1, 0]);
      await page.keyboard.press('v');
      await ring.locator('[data-server]').first().waitFor();
      await page.keyboard.press('v');
      await lanes.waitFor();
    });

    it('moves by keys', async () => {
      const last = await step();
      await page.keyboard.press('ArrowLeft');
      expect(await step()).not.toBe(last);
      await page.keyboard.press('End');
      expect(await step()).toBe(last);
      await page.keyboard.press('c');
      expect(await step()).toMatch(
        /gets AppendEntriesRequest from s\d|sends AppendEntriesResponse to/,
      );
      await page.keyboard.press('Home');
      expect(await step()).toMatch(/^1 of \d+ · event #\d+ s\d /);
    });

    it('has four views, each with fewer or more events', async () => {
      const counts: number[] = [];
      for (const key of ['1', '2', '3', '4']) {
        await page.keyboard.press(key);
        counts.push(Number((await step()).split(' ')[2]));
      }
      expect(counts).toEqual([...counts].sort((one, other) => one - other));
      expect(new Set(counts).size).toBe(4);
    });

    it('says which run the specification explains', async () => {
      const explained = page.getByText(/^In terms of the specification/);
      await page.keyboard.press('4');
      expect(await explained.textContent()).toMatch(/, for the shortest run$/);
      await page.keyboard.press('1');
      expect(await explained.textContent()).toMatch(/specification$/);
    });

    it('breaks no rule of accessibility, in light and dark', async () => {
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    });

    it('works within its own policy, and reports no error', async () => {
      const strict = await openPage(browser, { offline: true });
      strict.on('console', (message) => errors.push(message.text()));
      await strict.goto(page.url());
      await strict.getByRole('heading', { level: 1 }).waitFor();
      expect(errors).toEqual([]);
    });
  });
});
