import type { Server } from 'node:http';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, BrowserContextOptions, Page } from '../../../.ci/tools/playwright.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startPlayServer } from '../../cli/servers/play-server.ts';
import { brokenRules, openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';

const REFERENCE = fileURLToPath(new URL('../../../reference', import.meta.url));
/** More than the longest scene takes, in milliseconds. */
const LONG = 60_000;

withBrowser('stories', () => {
  describe('a story', () => {
    let browser: Browser;
    let server: Server;
    beforeAll(async () => {
      server = await startPlayServer(REFERENCE);
      browser = await openBrowser();
    });
    afterAll(async () => {
      await browser.close();
      server.closeAllConnections();
      server.close();
    });

    /** Opens a story on a page on which time stands still. The story must take keys before its first frame. */
    async function openStory(title: string, options: BrowserContextOptions = {}): Promise<Page> {
      const page = await openPage(browser, { ...options, bypassCSP: true });
      await page.clock.install({ time: 0 });
      await page.goto(addressOf(server));
      // The page would end a worker that loads for an hour.
      await control(page, 's1: follower, term 0').waitFor();
      await page.clock.pauseAt(LONG * 60);
      await click(page, 'More');
      await click(page, 'Stories');
      await page.getByRole('button', { name: title }).click();
      return page;
    }
    const control = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
    const click = (page: Page, name: string) => control(page, name).click();

    it('plays itself until the user pauses it', async () => {
      const page = await openStory('Leader election');
      await page.getByText('1 of 7').waitFor();
      await page.clock.runFor(10_000);
      await page.getByText('2 of 7').waitFor();
      await click(page, 'Pause');
      await page.clock.runFor(LONG);
      await page.getByText('2 of 7').waitFor();
      await click(page, 'Play');
      await page.clock.runFor(2 * LONG);
      await page.getByRole('button', { name: 'End' }).waitFor();
      await page.clock.resume();
      expect(await brokenRules(page)).toEqual([]);
    });

    it('continues by hand after the newest event, in the middle of a scene', async () => {
      const page = await openStory('A split vote');
      await click(page, 'Next');
      await page.getByText('2 of 5').waitFor();
      await click(page, 'More');
      await click(page, 'Continue by hand');
      await page.clock.resume();
      await control(page, 's2: follower, term 1').waitFor();
      await control(page, 's4: follower, term 0').waitFor();
    });

    it('continues by hand after the event that the user has chosen', async () => {
      const page = await openStory('Leader election');
      await click(page, 'Pause');
      for (let scene = 2; scene <= 5; scene += 1) await click(page, 'Next');
      await page.getByText('5 of 7').waitFor();
      await page.keyboard.press('ArrowLeft');
      await click(page, 'More');
      await click(page, 'Continue by hand');
      await page.clock.resume();
      await control(page, 's1: candidate, term 1').waitFor();
    });

    it('tells the result of a scene only after its steps', async () => {
      const page = await openStory('A split vote');
      await click(page, 'Next');
      await page.getByText('s2 votes for s1').waitFor();
      expect(await page.getByText('nobody wins').count()).toBe(0);
      await click(page, 'Next');
      await page.getByText('nobody wins').waitFor();
    });

    it('plays one scene for each PageDown, and waits for the presenter', async () => {
      const page = await openStory('A split vote');
      await page.keyboard.press('PageDown');
      expect(await page.getByText('nobody wins').count()).toBe(0);
      await page.clock.runFor(LONG / 3);
      await page.getByText('nobody wins').waitFor();
      expect(await page.locator('[data-still] text').allTextContents()).toEqual(['vote', 'vote']);
      await page.keyboard.press('PageUp');
      await page.getByText('1 of 5').waitFor();
    });

    it('can be the primer, which is the first in the list', async () => {
      const page = await openStory('Raft in ten minutes', { reducedMotion: 'reduce' });
      await click(page, 'Next');
      await page.getByText('We start with one server').waitFor();
    });

    it('does not start by itself for users who prefer less motion', async () => {
      const page = await openStory('Leader election', { reducedMotion: 'reduce' });
      await page.clock.runFor(LONG);
      await page.getByText('1 of 7').waitFor();
      await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    });
  });
});
