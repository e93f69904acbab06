import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { readPlayArguments } from '../../cli/servers/play-arguments.ts';
import { startPlayServer } from '../../cli/servers/play-server.ts';
import { ROOT } from '../../sandbox/root.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { scheduleFor } from './clusters.ts';
import { packRun } from './run-link.ts';

const REFERENCE = join(ROOT, 'reference');
const folder = mkdtempSync(join(tmpdir(), 'raft-lab-sharing-'));
const file = join(folder, 'raft-run.json');
afterAll(() => rmSync(folder, { recursive: true }));

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function more(page: Page, name: string): Promise<void> {
  await button(page, 'More').click();
  await button(page, name).click();
}

async function choose(page: Page, server: string, action: string): Promise<void> {
  await page.locator(`[data-server=${server}]`).press('Enter');
  await page.getByRole('menuitem', { name: action, exact: true }).click();
}

/** The servers, the messages, the logs, the disks and the place in the history. */
async function screenOf(page: Page): Promise<string> {
  const place = await page.getByRole('slider', { name: 'History' }).getAttribute('aria-valuetext');
  return `${place}\n${await page.locator('.ring-view').ariaSnapshot()}`;
}

const expectScreen = (page: Page, screen: string) =>
  expect.poll(() => screenOf(page), { timeout: 100_000 }).toBe(screen);

withBrowser('the links and files of the playground', () => {
  describe('a run of the playground', () => {
    let browser: Browser;
    let server: Server;
    let page: Page;
    let link: string;
    let screen: string;
    /** Each page has a profile of its own. */
    const visit = async (address: string): Promise<Page> => {
      const permissions = ['clipboard-read', 'clipboard-write'];
      const opened = await openPage(browser, { reducedMotion: 'reduce', permissions });
      await opened.goto(address);
      return opened;
    };
    beforeAll(async () => {
      server = await startPlayServer(REFERENCE);
      browser = await openBrowser();
      page = await visit(addressOf(server));
    });
    afterAll(async () => {
      await browser.close();
      server.close().closeAllConnections();
    });

    it('with a partition, a crash and commands on both sides is the same from its link', async () => {
      const entries = await page.evaluate('history.length');
      const runUntil = async (selector: string): Promise<void> => {
        await button(page, 'Let time run').click();
        await page.locator(selector).first().waitFor();
        await button(page, 'Stop time').click();
      };
      await choose(page, 's1', 'Time out');
      await page.keyboard.press('+');
      await runUntil('[data-server=s1][data-role=leader]');
      await choose(page, 's1', 'Partition');
      await choose(page, 's1', 'Propose');
      await choose(page, 's2', 'Time out');
      await runUntil('[data-server=s2][data-role=leader]');
      await choose(page, 's2', 'Propose');
      await runUntil('[title=\'"x = 2", known to be committed\']');
      await choose(page, 's3', 'Crash');
      await page.getByRole('button', { name: /^s3: down/ }).waitFor();
      await more(page, 'Copy link');
      await page.getByText(/^Copied a link/).waitFor();
      link = await page.evaluate('navigator.clipboard.readText()');
      screen = await screenOf(page);
      expect(screen).toMatch(/s1: leader.*s2: leader.*x = 1.*x = 2/s);
      await expect.poll(() => page.url(), { timeout: 100_000 }).toBe(link);
      expect(await page.evaluate('history.length')).toBe(entries);
      const other = await visit(`${link}).`);
      await expectScreen(other, screen);
      expect(await other.locator('.play-notices').textContent()).toBe('');
      await other.close();
    });

    it('keeps its moment in the past over a reload, and takes no command there', async () => {
      for (let count = 0; count < 3; count++)
        await page.getByRole('slider', { name: 'History' }).press('ArrowLeft');
      const past = await screenOf(page);
      await more(page, 'Copy link');
      await expect
        .poll(
          async () =>
            page.url() === (await page.evaluate('navigator.clipboard.readText()')) &&
            page.url() !== link,
          { timeout: 100_000 },
        )
        .toBe(true);
      await page.reload();
      await expectScreen(page, past);
      expect(await button(page, 'Send a command').isDisabled()).toBe(true);
      await button(page, 'Lanes').click();
      await page.getByText('You are looking at the past.').waitFor();
      expect(await button(page, 'Crash: s1').count()).toBe(0);
    });

    it('returns when its link is entered in the same tab', async () => {
      await page.goto(link);
      await expectScreen(page, screen);
    });

    it('forgets the copied link at the next action, and undoes that action after time has run', async () => {
      await more(page, 'Copy link');
      await page.getByText(/^Copied a link/).waitFor();
      await choose(page, 's2', 'Crash');
      await page.getByRole('button', { name: /^s2: down/ }).waitFor();
      expect(await page.getByText(/^Copied a link/).count()).toBe(0);
      const history = () => page.getByRole('slider', { name: 'History' }).getAttribute('max');
      const before = await history();
      await button(page, 'Let time run').click();
      await expect.poll(history, { timeout: 100_000 }).not.toBe(before);
      await button(page, 'Undo').click();
      await expectScreen(page, screen);
    });

    it('is the same from its file, in "Open" and in `play`', async () => {
      const download = page.waitForEvent('download');
      await more(page, 'Download');
      await (await download).saveAs(file);
      expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ version: 6 });
      const other = await visit(addressOf(server));
      await more(other, 'Open');
      await other.getByLabel('Or choose a file').setInputFiles(file);
      await expectScreen(other, screen);
      const { folder: raft, run } = await readPlayArguments([file, REFERENCE]);
      expect((await readPlayArguments([REFERENCE, link])).run).toEqual(run);
      const second = await startPlayServer(raft, { run });
      await other.goto(addressOf(second));
      await expectScreen(other, screen);
      await other.close();
      second.close().closeAllConnections();
    });

    it('says that its link was cut off, and then opens the pasted one', async () => {
      const other = await visit(link.slice(0, -20));
      await other.getByText('This link cannot be opened: it was cut off or changed.').waitFor();
      await more(other, 'Open');
      await other.getByLabel('Paste a link').fill(link.slice(0, -1));
      await other.keyboard.press('Enter');
      await other.getByRole('alert').getByText('cut off').waitFor();
      await other
        .getByLabel('Paste a link')
        .fill(link.replace(addressOf(server), 'https://example.org/playground.html'));
      await other.keyboard.press('Enter');
      await expectScreen(other, screen);
      await other.close();
    });

    it('keeps the text of a link as text, and fits its notice and its menu on a phone', async () => {
      const name = '<img src=x>';
      const steps = [
        { id: 1, does: 'crash', server: name, outcome: { votedFor: '<b>x</b>' } },
      ] as const;
      const servers = [name, '__proto__'];
      const run = packRun({ ...scheduleFor(1), servers, initial: servers, steps });
      const phone = await openPage(browser, {
        viewport: { width: 390, height: 664 },
        bypassCSP: true,
      });
      await phone.goto(`${addressOf(server)}#run=${run}`);
      await phone.getByText(/behaves differently at action 1 of 1, when .*<img src=x>/).waitFor();
      expect(await phone.locator('img').count()).toBe(0);
      await button(phone, 'More').click();
      expect(await isInView(phone.locator('.ring-menu:popover-open'))).toBe(true);
      await button(phone, 'Open').click();
      expect(await brokenRulesInLightAndDark(phone)).toEqual([]);
      await phone.close();
    });
  });
});
