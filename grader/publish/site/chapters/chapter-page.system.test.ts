import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../../.ci/tools/playwright.ts';
import { addressOf } from '../../../cli/servers/page-server.ts';
import { startSiteServer } from '../../../cli/servers/site-server.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../../testing/browser.test-helper.ts';
import { openBrowser } from '../../../testing/chromium.test-helper.ts';
import { copySmallSite } from '../../../testing/fixtures.test-helper.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 800 };

/** True if the window shows a whole diagram, or the first three lines of a listing. */
function showsFigureOrCode(): boolean {
  const isSeen = (element: Element | undefined) =>
    element !== undefined && element.getBoundingClientRect().bottom <= innerHeight;
  const diagram = document.querySelector<HTMLImageElement>('.diagram img');
  if (diagram !== null) return diagram.naturalWidth > 0 && isSeen(diagram);
  const lines = document.querySelector('.code')?.children ?? [];
  const example = document.querySelector('.introduction pre') ?? undefined;
  return isSeen(example) || isSeen([...lines].slice(0, 3).at(-1));
}

withBrowser('the chapters', () => {
  describe('a chapter in a browser', () => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-lab-chapters-'));
    let server: Server;
    let browser: Browser;
    let page: Page;
    beforeAll(async () => {
      await copySmallSite(folder);
      server = await startSiteServer(folder);
      browser = await openBrowser();
      page = await openPage(browser, { viewport: LAPTOP });
    });
    afterAll(async () => {
      await browser.close();
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    });
    const open = (path: string, tab = page) => tab.goto(`${addressOf(server)}${path}`);
    const firstStory = (tab = page) => tab.locator('iframe').first().contentFrame();

    it('has a figure or code on its first screen, and its place in the list of chapters', async () => {
      const paths = ['reference', 'service']
        .flatMap((part) => readdirSync(join(folder, part)).map((name) => `${part}/${name}`))
        .filter((path) => readFileSync(join(folder, path), 'utf8').includes('class="chapter"'));
      expect(paths).toContain('reference/commit.html');
      for (const path of paths) {
        await open(path);
        expect.soft(await page.evaluate(showsFigureOrCode), path).toBe(true);
        expect.soft(await isInView(page.locator('#contents [aria-current]')), path).toBe(true);
      }
    });

    it('loads a story only when it comes into view', async () => {
      await open('reference/commit.html');
      // An observer has reported by the time that a later one does.
      await isInView(page.locator('h1'));
      expect(await page.locator('iframe[src]').count()).toBe(0);
      await page
        .locator('iframe')
        .first()
        .evaluate((one) => one.scrollIntoView({ block: 'end' }));
      await firstStory().getByText('7 of 10').waitFor();
      expect(await page.locator('iframe[src]').count()).toBe(1);
    });

    it('opens a story at its decisive scene, and steps through it by keyboard', async () => {
      await open('reference/commit.html');
      const story = firstStory();
      await page
        .getByRole('main')
        .getByRole('link', { name: /^Figure 8: / })
        .focus();
      await story.getByText('It is on three of five servers now.').waitFor();
      const tabTo = async (name: string) => {
        const focused = story.locator(`button:focus:text-is("${name}")`);
        for (let presses = 0; presses < 10 && (await focused.count()) === 0; presses++) {
          await page.keyboard.press('Tab');
        }
        expect(await focused.count(), name).toBe(1);
      };
      // The story waits for the reader.
      await tabTo('Play');
      await tabTo('Back');
      await page.keyboard.press('Enter');
      await story.getByText('6 of 10').waitFor();
      await tabTo('Next');
      for (const scene of [7, 8, 9, 10]) {
        await page.keyboard.press('Enter');
        await story.getByText(`${scene} of 10`).waitFor();
      }
      await story.getByText('an acknowledged command would now be lost').waitFor();
      await tabTo('Start over');
      await page.keyboard.press('Space');
      await story.getByText('1 of 10').waitFor();
      await page.keyboard.press('Tab');
      expect(await page.evaluate('document.activeElement.textContent')).toMatch(/^Figure 8 \(e\)/);
    });

    it('fits a story on a phone, also as a file', async () => {
      const phone = await openPage(browser, { viewport: PHONE });
      await phone.goto(pathToFileURL(join(folder, 'reference/commit.html')).href);
      await phone
        .locator('iframe')
        .first()
        .evaluate((one) => one.scrollIntoView());
      const story = firstStory(phone);
      const parts = [story.locator('.ring-drawing'), story.getByRole('button', { name: 'Next' })];
      expect(await isInView(...parts)).toBe(true);
      expect(await phone.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width);
      await phone.close();
    });

    it('labels a mistake, and breaks no rule of accessibility with it and a story', async () => {
      const tested = await openPage(browser, { viewport: LAPTOP, bypassCSP: true });
      await open('reference/election.html', tested);
      for (const frame of await tested.locator('iframe').all()) {
        await frame.scrollIntoViewIfNeeded();
        await frame.contentFrame().locator('.ring-drawing').waitFor();
      }
      await tested.getByText('without this', { exact: true }).click();
      const labels = tested.locator('.change').first().getByRole('term');
      expect(await labels.allTextContents()).toEqual(['correct', 'mistake']);
      expect(await brokenRulesInLightAndDark(tested)).toEqual([]);
      await tested.close();
    });
  });
});
