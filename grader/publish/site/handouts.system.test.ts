import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { allLabs } from '../../../labs/optional.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startSiteServer } from '../../cli/servers/site-server.ts';
import { scenariosPathOf } from '../../lab-page/lab-site.ts';
import { brokenRules, openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { copySmallSite } from '../../testing/fixtures.test-helper.ts';
import { kitText } from '../handout/kit-files.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 800 };
const IDS = allLabs.map(({ id }) => id);

/** The beginnings of the blocks that may scroll on a phone: whole programs, and the output of commands. */
const LISTINGS = [
  'import { expect, test }',
  'import { peers }',
  'package main',
  'func (s *Server) HeartbeatTimeout',
  '$ npx raft-lab spec',
  'VoteFree differs',
  'accepted     correct',
  "c1's append",
];

/** Runs in the page. Returns the texts of the blocks that are cut off, or whose lines can wrap. */
function misfits(blocks: readonly Element[]): readonly string[] {
  for (const details of document.querySelectorAll('details')) details.open = true;
  const fits = (block: Element): boolean =>
    block.clientWidth > 0 &&
    block.scrollWidth <= block.clientWidth &&
    block.getBoundingClientRect().right <= innerWidth &&
    [...block.querySelectorAll('pre code')].every(
      (code) => getComputedStyle(code).whiteSpace === 'pre',
    );
  return blocks.filter((block) => !fits(block)).map(({ textContent }) => textContent.trim());
}

withBrowser('the handouts', () => {
  describe('the handouts in a browser', () => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-lab-site-'));
    let server: Server;
    let browser: Browser;
    let page: Page;
    beforeAll(async () => {
      await copySmallSite(folder);
      server = await startSiteServer(folder);
      browser = await openBrowser();
      page = await openPage(browser, { serviceWorkers: 'block' });
      // The workers never start, so they take no time, and no result changes the step.
      await page.route('**/lab/*worker.js', () => {});
    });
    afterAll(async () => {
      await browser.close();
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    });
    const open = (path: string) => page.goto(`${addressOf(server)}${path}`);
    const showStep = (number: number) =>
      page
        .locator('.path button')
        .nth(number - 1)
        .dispatchEvent('click');

    async function openLab(id: string): Promise<void> {
      await open(`lab.html#${id}`);
      await page.waitForFunction((id) => document.title.startsWith(`Lab ${id}`), id);
      await page.getByRole('tab', { name: 'Step', exact: true }).dispatchEvent('click');
    }

    async function expectWhole(selector: string): Promise<void> {
      const blocks = page.locator(selector);
      if ((await blocks.count()) === 0) return;
      await page.setViewportSize(PHONE);
      const cut = await blocks.evaluateAll(misfits);
      expect(
        cut.filter((text) => !LISTINGS.some((start) => text.startsWith(start))),
        'phone',
      ).toEqual([]);
      await page.setViewportSize(LAPTOP);
      expect(await blocks.evaluateAll(misfits), 'laptop').toEqual([]);
    }

    it.each([...IDS, '2T'])(
      'the page of lab %s has whole examples, and links its stories',
      async (id) => {
        await open(`labs/${id.toLowerCase()}.html`);
        expect(await page.title()).toContain(id);
        await expectWhole('main :is(pre, pre + table)');
        const text = (await kitText(`labs/${id}/README.md`)).replace(/\s+/g, ' ');
        const links = await page.locator('main a[href^="../stories/"]').allTextContents();
        expect(links).toEqual(text.match(/(?<=“)[^”]+/g) ?? []);
      },
    );

    it.each(['white-space: pre-wrap', 'font-size: 90px'])('the check finds %s', async (style) => {
      await open('labs/2b.html');
      await page.addStyleTag({ content: `pre code { ${style} !important }` });
      expect(await page.locator('main pre').evaluateAll(misfits)).not.toEqual([]);
    });

    it.each(IDS)('the lab page has whole examples in lab %s', async (id) => {
      await openLab(id);
      const steps = await page.locator('.path button').count();
      expect(steps).toBeGreaterThan(0);
      for (let number = 1; number <= steps; number++) {
        await showStep(number);
        await expectWhole('#guide :is(pre, table)');
      }
      await page.getByRole('tab', { name: 'Handout' }).dispatchEvent('click');
      await page.locator('#guide .section').first().waitFor();
      await expectWhole('#guide pre');
    });

    it('a step opens the function of its task, and a story in the middle of a sentence', async () => {
      await page.setViewportSize(LAPTOP);
      await openLab('2B');
      await showStep(7);
      await page.locator('.cm-activeLine', { hasText: 'function commitIndexOfLeader' }).waitFor();
      const name = 'Figure 8 (e): how older entries are committed';
      await page.getByRole('link', { name }).click();
      await page.frameLocator('dialog[open] iframe').getByRole('heading', { name }).waitFor();
    });

    it.each(['labs/2b.html', 'lab.html#2B'])('%s enlarges a picture by keyboard', async (path) => {
      await page.setViewportSize(PHONE);
      await open(path);
      if (path.includes('#')) await showStep(7);
      await page
        .getByRole('button', { name: /Enlarge$/ })
        .first()
        .press('Enter');
      const picture = page.getByRole('dialog').getByRole('img');
      expect((await picture.boundingBox())?.width).toBeGreaterThan(2 * PHONE.width);
      expect(await brokenRules(page)).toEqual([]);
      await page.keyboard.press('ArrowRight');
      await expect.poll(async () => (await picture.boundingBox())?.x).toBeLessThan(0);
      await page.keyboard.press('Escape');
      expect(await page.locator(':focus').textContent()).toBe('Enlarge');
    });

    it('the scripts of the scenarios use the width of a laptop', async () => {
      await page.setViewportSize(LAPTOP);
      await open(`${scenariosPathOf('2B')}.html`);
      const sizes = await page
        .locator('main pre')
        .evaluateAll((all) =>
          all.map(({ clientWidth, scrollWidth }) => ({ clientWidth, scrollWidth })),
        );
      expect(sizes).not.toEqual([]);
      expect(
        sizes.filter((one) => one.clientWidth < 950 || one.scrollWidth > one.clientWidth),
      ).toEqual([]);
    });
  });
});
