import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser } from '../../../../.ci/tools/playwright.ts';
import { ROOT } from '../../../sandbox/root.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../../testing/browser.test-helper.ts';
import { openBrowser } from '../../../testing/chromium.test-helper.ts';
import { copySmallSite } from '../../../testing/fixtures.test-helper.ts';
import { leaksAmong } from '../../handout/leaks.ts';
import { pagesOf } from '../links.test-helper.ts';

const site = mkdtempSync(join(tmpdir(), 'raft-lab-site-'));
beforeAll(() => copySmallSite(site));
afterAll(() => rmSync(site, { recursive: true }));

it('reports the page of each module as a leak', async () => {
  const pages = pagesOf(site).filter(
    (page) =>
      /(-tla|-cfg|\braft|raftproperties)\.html$/.test(page) && page.startsWith('specification'),
  );
  expect(pages).toHaveLength(20);
  const files = new Map(pages.map((page) => [page, readFileSync(join(site, page))]));
  const found = new Set((await leaksAmong(files, ROOT)).map(({ file }) => file));
  expect(pages.filter((page) => !found.has(page))).toEqual([]);
});

withBrowser('the page of Raft.tla', () => {
  describe('the page of Raft.tla in a browser', () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await openBrowser();
    });
    afterAll(() => browser.close());

    async function open(width: number, height: number) {
      const viewport = { width, height };
      const page = await openPage(browser, { viewport, bypassCSP: true, reducedMotion: 'reduce' });
      await page.goto(pathToFileURL(join(site, 'specification/raft.html')).href);
      return page;
    }

    it('leads by keyboard to an action, to its handler, and back', async () => {
      const page = await open(1366, 768);
      const sections = page.getByRole('navigation', { name: 'Sections' });
      await sections.getByRole('link', { name: 'ElectionTimeout' }).press('Enter');
      await page.waitForURL(/#ElectionTimeout$/);
      const comment = page.getByText('Starts an election when');
      const handler = page.getByRole('link', { name: 'electionTimeout', exact: true });
      expect(await isInView(comment, handler, sections)).toBe(true);
      await handler.press('Enter');
      await page.waitForURL(/reference\/election\.html#electionTimeout$/);
      await page.getByRole('link', { name: 'ElectionTimeout in Raft.tla' }).press('Enter');
      await page.waitForURL(/specification\/raft\.html#ElectionTimeout$/);
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    });

    it('breaks long lines on a phone', async () => {
      const page = await open(390, 844);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
      const action = page.locator('pre:has(#HandleAppendEntriesResponse)');
      expect(await action.evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0);
    });
  });
});
