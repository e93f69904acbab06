import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startPlayServer } from '../../cli/servers/play-server.ts';
import { readSchedule } from '../../run/search/file.ts';
import { ROOT } from '../../sandbox/root.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';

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
      page = await openPage(browser, { bypassCSP: true, reducedMotion: 'reduce' });
      await page.goto(addressOf(server));
    });
    afterAll(async () => {
      await browser.close();
      server.closeAllConnections();
      server.close();
    });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    /** Waits for a server of the ring, such as `s1: leader, term 1`. */
    const disc = (name: string) => page.getByRole('button', { name, exact: true }).waitFor();
    const item = (name: string) => page.getByRole('menuitem', { name, exact: true });
    /** Chooses from the menu of a server, a message or the client. */
    const choose = async (owner: string, action: string) => {
      await page.getByRole('button', { name: new RegExp(`^${owner}`) }).click();
      await item(action).click();
    };
    const more = async (name: string) => {
      await click('More');
      await click(name);
    };
    const elect = async () => {
      await choose('s1:', 'Time out');
      await disc('s1: candidate, term 1');
      await choose('s1 → s2 vote', 'Deliver');
      await choose('s2 → s1 vote', 'Deliver');
      await disc('s1: leader, term 1');
    };

    it('plays an election by clicks on servers and messages', async () => {
      await elect();
      expect(await page.getByRole('status').first().textContent()).toBe(
        's1 is the leader of term 1.',
      );
    });

    it('goes back and forth by keys', async () => {
      await page.keyboard.press('z');
      await disc('s1: candidate, term 1');
      // As the help names it, or with Caps Lock.
      await page.keyboard.press('Y');
      await disc('s1: leader, term 1');
    });

    it('crashes a server by keys in the ring, and restarts it in the lanes', async () => {
      await page.getByRole('button', { name: /^s1:/ }).press('Enter');
      await item('Crash').waitFor();
      for (const key of ['ArrowUp', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
      await disc('s1: down, term 1');
      expect(await page.locator(':focus').getAttribute('data-server')).toBe('s1');
      await page.keyboard.press('v');
      await click('Restart: s1');
      await page.getByRole('row', { name: 's1 follower 1 s1' }).waitFor();
      await click('Ring');
    });

    it('saves the steps as a test', async () => {
      await more('Save as a test');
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

    it('finds a way to break a wrong Raft, and nothing in a correct one', async () => {
      const file = join(folder, 'commit.ts');
      const code = readFileSync(file, 'utf8');
      expect(code).toContain(OWN_TERM);
      writeFileSync(file, code.replace(OWN_TERM, 'true'));
      await page.goto(addressOf(server));
      await disc('s1: follower, term 0');
      await more('Find a way to break it');
      await page.getByText(/^This breaks a rule: /).waitFor();
      await page.getByRole('heading', { name: /^✗ s\d, leader of term \d, committed/ }).waitFor();
      await page.getByRole('button', { name: 'Let time run', disabled: true }).waitFor();
      await page.getByRole('img', { name: /^The run as a picture/ }).waitFor();
    });

    it('names and quotes the faulty line, until the code is fixed', async () => {
      const file = join(folder, 'commit.ts');
      const code = readFileSync(join(ROOT, 'reference/commit.ts'), 'utf8');
      const line = code.split('\n').findIndex((text) => text.includes('&& ownTerm ?')) + 1;
      const faultyCode = page.locator('.faulty-code[aria-busy=false]');
      expect(await faultyCode.innerText()).toMatch(new RegExp(`^Look at commit\\.ts:${line}\\b`));
      expect(await isInView(faultyCode.locator('pre', { hasText: `${line} │` }))).toBe(true);
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
      writeFileSync(file, code);
      await faultyCode.waitFor({ state: 'detached' });
      await page.getByRole('heading', { name: 'Your Raft, step by step' }).waitFor();
    });

    it('commits a command of the client, and animates the message that carries it', async () => {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await page.goto(addressOf(server));
      await elect();
      await choose('s1 → s2 heartbeat', 'Deliver');
      await choose('s2 → s1 match 0', 'Deliver');
      await choose('client', 'Send a command to s1, a leader');
      await page.getByTitle('"x = 1", not known yet').waitFor();
      const carrier = page.getByRole('button', { name: 's1 → s2 append 1' });
      await carrier.waitFor();
      expect(await carrier.evaluate((one) => getComputedStyle(one).transitionProperty)).toBe(
        'transform',
      );
      await page.emulateMedia({ reducedMotion: 'reduce' });
      expect(await carrier.evaluate((one) => getComputedStyle(one).transitionProperty)).toBe(
        'none',
      );
      await choose('s1 → s2 append 1', 'Deliver');
      await choose('s2 → s1 match 1', 'Deliver');
      await page.getByTitle('"x = 1", known to be committed').waitFor();
      await disc('client: x = 1 ✓ done');
    });

    it('draws a partition, and continues from an earlier event', async () => {
      await choose('s3:', 'Partition');
      const fence = page.getByRole('img', { name: 'Partition: s1, s2 | s3' });
      await fence.waitFor();
      await page.getByRole('slider', { name: 'History' }).press('ArrowLeft');
      await fence.waitFor({ state: 'detached' });
      await click('Continue from here');
      await page.getByRole('button', { name: 'Let time run' }).waitFor();
      expect(await fence.count()).toBe(0);
    });

    it('lets time run at any speed, and steps back', async () => {
      await page.goto(addressOf(server));
      await disc('s1: follower, term 0');
      const speed = page.getByRole('slider', { name: 'Speed' });
      await speed.press('End');
      expect(await speed.getAttribute('aria-valuetext')).toBe('50 ×');
      await page.keyboard.press('p');
      await page.getByRole('button', { name: /^s\d: leader/ }).waitFor();
      await page.keyboard.press('p');
      await more('New server');
      await page.getByRole('button', { name: /^s4: follower/ }).waitFor();
      await page.keyboard.press('z');
      await page.getByRole('row', { name: 's4' }).waitFor({ state: 'detached' });
    });

    it.each([
      [1, 390, 800],
      [9, 390, 800],
      [9, 1366, 768],
    ])('shows %i servers and their logs in %i × %i pixels', async (count, width, height) => {
      await page.setViewportSize({ width, height });
      await click('More');
      await page.getByRole('combobox').selectOption(`${count}`);
      await page.keyboard.press('Escape');
      await page.locator('[data-server]').nth(count).waitFor({ state: 'detached' });
      await disc(`s${count}: follower, term 0`);
      const parts = await page.locator('[data-server], tbody tr').all();
      expect(parts).toHaveLength(2 * count);
      for (const part of parts) {
        const { x = -1, y = -1, ...size } = (await part.boundingBox()) ?? { width, height };
        expect(
          Math.min(x, y, width - x - size.width, height - y - size.height),
        ).toBeGreaterThanOrEqual(0);
      }
      expect(await page.locator('button:visible').count()).toBeLessThanOrEqual(8);
    });

    it('breaks no rule of accessibility, with an open menu', async () => {
      await page.getByRole('button', { name: /^s1:/ }).press('Enter');
      await item('Crash').waitFor();
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    });

    it('transfers the leadership of the extended Raft, and changes its voters by keys', async () => {
      await page.setViewportSize({ width: 390, height: 800 });
      await page.goto(addressOf(server));
      await more('Start again with the extended Raft');
      const runUntil = async (name: RegExp) => {
        await click('Let time run');
        await page.getByRole('button', { name }).waitFor();
        await click('Stop time');
      };
      for (const key of '++++') await page.keyboard.press(key);
      await runUntil(/^s3: leader/);
      await page.getByRole('button', { name: /^s1:/ }).press('Enter');
      await item('Make leader').press('Enter');
      await runUntil(/^s1: leader/);
      await click('Reconfigure');
      const dialog = page.getByRole('dialog');
      expect(await dialog.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
      // Makes s1 a learner.
      for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
      await runUntil(/^s[23]: leader/);
      await more('Save as a test');
      await page.getByText('`raft-lab lab 2G` plays it first').waitFor();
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
