import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TEST_ALL } from '../../all-cases.test-helper.ts';
import { brokenRules, openPage, withBrowser } from '../../browser.test-helper.ts';
import { openBrowser } from '../../cli/common/browser.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startPlayServer } from '../../cli/servers/play-server.ts';
import { readSchedule } from '../../explore/file.ts';

const root = mkdtempSync(join(tmpdir(), 'raft-lab-play-'));
const folder = join(root, 'reference');
for (const part of ['reference', 'skeleton/contract']) {
  cpSync(fileURLToPath(new URL(`../../../${part}`, import.meta.url)), join(root, part), {
    recursive: true,
  });
}
afterAll(() => rmSync(root, { recursive: true }));

/** The rule of Figure 8, in the code of the reference. */
const OWN_TERM = 'termAt(s, N) === s.currentTerm';

withBrowser('the playground', () => {
  describe('the playground', () => {
    let browser: Browser;
    let server: Server;
    let page: Page;
    beforeAll(async () => {
      server = await startPlayServer(folder);
      browser = await openBrowser();
      page = await openPage(browser, { bypassCSP: true });
      await page.goto(addressOf(server));
    });
    afterAll(async () => {
      await browser.close();
      server.closeAllConnections();
      server.close();
    });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    /** The row of a server in the table, as soon as it has this text. */
    const row = (text: string) => page.getByRole('row', { name: text }).waitFor();

    it('plays an election by clicks', async () => {
      await click('Time out: s1');
      await row('s1 candidate 1 s1');
      await click('s1 → s2 vote?');
      await click('s2 → s1 vote');
      await row('s1 leader 1 s1');
    });

    it('goes back and forth by keys', async () => {
      await page.keyboard.press('z');
      await row('s1 candidate 1 s1');
      // As the help names it, or with Caps Lock.
      await page.keyboard.press('Y');
      await row('s1 leader 1 s1');
    });

    it('crashes and restarts a server', async () => {
      await click('Crash: s1');
      await row('s1 down 1 s1');
      await click('Restart: s1');
      await row('s1 follower 1 s1');
    });

    it('saves the steps as a test', async () => {
      await click('Save as a test');
      const saved = await page.getByText(/^Saved as /).textContent();
      const [, file = ''] = /^Saved as (\S+)\./.exec(saved ?? '') ?? [];
      expect(readSchedule(readFileSync(file, 'utf8')).steps).toHaveLength(5);
    });

    it('plays the same steps on changed code, and shows what breaks', async () => {
      const file = join(folder, 'election.ts');
      const code = readFileSync(file, 'utf8');
      // The candidate forgets its own vote.
      writeFileSync(file, code.replace('votedFor: env.id', 'votedFor: null'));
      await page.getByRole('heading', { name: /^✗/ }).waitFor();
      writeFileSync(file, code);
      await page.getByRole('heading', { name: 'Your Raft, step by step' }).waitFor();
    });

    it('finds a way to break a wrong Raft, and nothing in a right one', async () => {
      const file = join(folder, 'commit.ts');
      const code = readFileSync(file, 'utf8');
      expect(code).toContain(OWN_TERM);
      writeFileSync(file, code.replace(OWN_TERM, 'true'));
      await page.reload();
      await row('s1 follower 0');
      await click('Find a way to break it');
      await page.getByText(/^This breaks a rule: /).waitFor();
      await page.getByRole('heading', { name: /^✗ s\d, leader of term \d, committed/ }).waitFor();
      await page.getByRole('button', { name: 'Let time run', disabled: true }).waitFor();
      writeFileSync(file, code);
      await page.getByRole('heading', { name: 'Your Raft, step by step' }).waitFor();
    });

    it.runIf(TEST_ALL)('shows the newest entries of the logs beside the buttons', async () => {
      await page.reload();
      await row('s1 follower 0');
      await click('Time out: s1');
      await click('s1 → s2 vote?');
      await click('s2 → s1 vote');
      for (let count = 0; count < 6; count++) await click('Propose: s1');
      const newest = page.getByRole('columnheader', { name: '6', exact: true });
      await newest.waitFor();
      const [cell, table] = await Promise.all([
        newest.boundingBox(),
        page.getByRole('region', { name: 'Servers' }).boundingBox(),
      ]);
      expect((cell?.x ?? 0) + (cell?.width ?? 0)).toBeLessThanOrEqual(
        (table?.x ?? 0) + (table?.width ?? 0),
      );
    });

    it('lets time run at any speed, and steps back', async () => {
      await page.reload();
      await row('s1 follower 0');
      const speed = page.getByRole('slider', { name: 'Speed' });
      await speed.press('End');
      expect(await speed.getAttribute('aria-valuetext')).toBe('50 ×');
      await page.keyboard.press('p');
      await page.getByRole('row', { name: / leader .* heartbeat / }).waitFor();
      await page.keyboard.press('p');
      await click('New server');
      await row('s4 follower 0');
      await page.keyboard.press('z');
      await page.getByRole('row', { name: 's4' }).waitFor({ state: 'detached' });
    });

    it('has all buttons on the screen of a phone', async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      const buttons = await page.getByRole('row', { name: 's1' }).getByRole('button').all();
      const boxes = await Promise.all(buttons.map((button) => button.boundingBox()));
      expect(boxes).toHaveLength(7);
      for (const box of boxes) expect((box?.x ?? 390) + (box?.width ?? 0)).toBeLessThanOrEqual(390);
    });

    it('breaks no rule of accessibility', async () => {
      expect(await brokenRules(page)).toEqual([]);
    });

    it('names the function that is not written yet', async () => {
      const unwritten = await startPlayServer(
        fileURLToPath(new URL('../../../skeleton', import.meta.url)),
      );
      await page.goto(addressOf(unwritten));
      await page.getByRole('heading', { name: 'Not written yet: `restart` (lab 2A)' }).waitFor();
      await page.goto('about:blank');
      unwritten.close();
    });

    it('answers no other site', async () => {
      const address = `${addressOf(server)}code`;
      const foreign = await fetch(address, { headers: { origin: 'https://example.org' } });
      expect(foreign.status).toBe(403);
    });
  });
});
