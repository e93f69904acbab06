import { mkdtempSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { inKit } from '../../cli/places.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startSiteServer } from '../../cli/servers/site-server.ts';
import { search } from '../../formal/tla/check/search.ts';
import { loadModel } from '../../formal/tla/load.ts';
import {
  brokenRulesInLightAndDark,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { buildSpecPlayground } from '../bundles/spec-playground.ts';

const root = mkdtempSync(join(tmpdir(), 'raft-lab-spec-'));
const FOLDER = 'any/folder';

withBrowser('the playground of the specification', () => {
  describe('the playground of the specification', () => {
    let files: ReadonlyMap<string, string | Uint8Array>;
    let server: Server;
    let browser: Browser;
    let page: Page;
    /** The addresses that the page and its worker asked for. */
    const requests: string[] = [];
    const errors: string[] = [];
    beforeAll(async () => {
      files = await buildSpecPlayground();
      await mkdir(join(root, FOLDER), { recursive: true });
      for (const [name, content] of files) await writeFile(join(root, FOLDER, name), content);
      server = await startSiteServer(root);
      browser = await openBrowser();
      page = await openPage(browser);
      page.on('request', (request) => requests.push(request.url()));
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('console', (message) => {
        // The browser asks for an icon by itself.
        if (!message.location().url.endsWith('favicon.ico')) errors.push(message.text());
      });
      await page.goto(address());
      await page.getByRole('heading', { level: 1 }).waitFor();
    });
    afterAll(async () => {
      await browser.close();
      server.closeAllConnections();
      server.close();
      await rm(root, { recursive: true });
    });
    const address = () => `${addressOf(server)}${FOLDER}/`;
    const choose = (list: string, option: string) =>
      page.getByLabel(list, { exact: true }).selectOption(option);
    /** The result of a check, as soon as it has this text. */
    const result = async (text: string | RegExp) => {
      const status = page.getByRole('status').filter({ hasText: text });
      await status.waitFor();
      return (await status.textContent()) ?? '';
    };
    /** Goes to the end of the line with this text, by keys only. */
    const goTo = async (text: string) => {
      await page.getByRole('textbox', { name: 'Raft.tla' }).focus();
      await page.keyboard.press('Control+f');
      await page.keyboard.type(text);
      await page.keyboard.press('Enter');
      await page.keyboard.press('Escape');
      await page.keyboard.press('End');
    };

    it('loads at most 170 KB before the first check', () => {
      // The page asks for each file once more to keep it for use offline, and takes it from the browser's cache then.
      const sizes = [...new Set(requests)].map((url) => {
        const file = files.get(url.slice(address().length) || 'index.html');
        return gzipSync(file ?? '').length;
      });
      expect(sizes.length).toBeGreaterThan(3);
      expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(170_000);
    });

    it('finds as many states as Node, and needs no parser for the original text', async () => {
      const model = await loadModel({
        module: inKit('spec/MCFourServers.tla'),
      });
      await choose('Model', 'Elections: 4 servers');
      await page.keyboard.press('Control+Enter');
      const { distinct } = search(model).counts;
      expect(await result(/^✓/)).toBe(`✓ All properties hold. ${distinct} distinct states.`);
      expect(requests.filter((url) => url.includes('grammar'))).toEqual([]);
    });

    it('opens the change that its address names', async () => {
      const other = await openPage(browser);
      await other.goto(`${address()}#change=ForgetsItsVote`);
      await other.locator('p.change').waitFor();
      expect(await other.getByLabel('Change', { exact: true }).inputValue()).toBe('ForgetsItsVote');
      await other.close();
    });

    it('shows what breaks after a change by keys', async () => {
      await goTo('VoteFree(s, m) ==');
      await page.keyboard.type(' \\/ TRUE');
      await page.keyboard.press('Control+Enter');
      expect(await result('✗')).toBe(
        '✗ This run breaks the promise “Candidates and leaders have voted for themselves.”',
      );
      expect(await page.locator('.property').textContent()).toContain(
        'The invariant VotesForItself does not hold',
      );
      await page
        .getByRole('heading', { name: /^\d of \d · event #\d+ s\d \(candidate.* gets Request/ })
        .waitFor();
      const rules = page.getByRole('region', { name: 'The rules of this step' });
      expect(await rules.textContent()).toMatch(/VoteFree.*\\\/ TRUE.*HandleRequestVoteRequest\(/s);
    });

    it.each([
      [390, 800],
      [1366, 768],
    ])('scrolls to the whole headline at %ix%i', async (width, height) => {
      await page.setViewportSize({ width, height });
      await page.evaluate('scrollTo(0, 0)');
      await page.keyboard.press('Control+Enter');
      await result('✗');
      await page.waitForFunction(() => scrollY > 0);
      const box = await page.getByRole('status').boundingBox();
      expect(Math.round(box?.y ?? -1)).toBeGreaterThanOrEqual(0);
      expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThan(height);
    });

    it('breaks no rule of accessibility, in light and dark', async () => {
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    });

    it('shows a syntax error at its line', async () => {
      await goTo('VoteFree(s, m) ==');
      await page.keyboard.type(' )');
      await page.keyboard.press('Control+Enter');
      await result(/^Raft\.tla, line \d+, column \d+: syntax error/);
      const line = page.locator('.cm-line').filter({ has: page.locator('.cm-lintRange-error') });
      expect(await line.textContent()).toContain('VoteFree(s, m) ==');
    });

    it('asks before another change or a reload drops the edits', async () => {
      const asked: string[] = [];
      page.on('dialog', (dialog) => {
        asked.push(dialog.type());
        void dialog.dismiss();
      });
      await choose('Change', 'ForgetsItsVote');
      await page.evaluate('location.reload()');
      await expect.poll(() => asked, { timeout: 100_000 }).toEqual(['confirm', 'beforeunload']);
      page.removeAllListeners('dialog');
      expect(await page.getByLabel('Change', { exact: true }).inputValue()).toBe('');
      expect(await page.locator('.changed-line').textContent()).toContain('TRUE');
    });

    it('stops a check, and can begin another one', async () => {
      page.once('dialog', (dialog) => void dialog.accept());
      await choose('Change', '');
      await choose('Model', 'Elections: 3 timeouts, 1 crash');
      await page.keyboard.press('Control+Enter');
      await page.getByRole('button', { name: 'Stop' }).click();
      await page.getByRole('button', { name: 'Check' }).waitFor();
      expect(await page.getByRole('status').textContent()).toBe('');
      await choose('Change', 'OverwritesTheCommitted');
      await page.getByRole('button', { name: 'Check' }).click();
      await result('✗ This run breaks the promise “No two servers ever apply different entries');
    });

    it('reports no error until a file does not load, and then says so', async () => {
      expect(errors).toEqual([]);
      await page.context().setOffline(true);
      await page.keyboard.press('Control+Enter');
      expect(await result('The checker stopped. ')).not.toContain('undefined');
      await page.context().setOffline(false);
    });

    it('asks no other server', () => {
      expect(requests.filter((url) => !url.startsWith(address()))).toEqual([]);
    });
  });
});
