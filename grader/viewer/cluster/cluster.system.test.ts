import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { startClusterPage } from '../../cli/cluster/cluster-page.ts';
import { obey } from '../../cli/cluster/cluster-session.ts';
import { loadChoice } from '../../cli/cluster/load-choice.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { buildProgram } from '../../grade/build.ts';
import { RealCluster } from '../../real-cluster/real-cluster.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import {
  brokenRulesInLightAndDark,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';

withBrowser('the page of a running cluster', () => {
  describe('the page of a running cluster', () => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-live-'));
    let cluster: RealCluster;
    let server: Server;
    let browser: Browser;
    let page: Page;
    beforeAll(async () => {
      cluster = await RealCluster.open({
        code: await bundle('reference'),
        service: loadChoice({ kind: 'kit', reads: 'log' }),
        size: 3,
        folder,
        hasSnapshots: true,
        program: await buildProgram('grader/cli/entries/server.ts'),
        isWatched: true,
      });
      server = await startClusterPage(cluster, (command) => obey(cluster, command));
      browser = await openBrowser();
      page = await openPage(browser, { bypassCSP: true });
      await page.goto(addressOf(server));
    });
    afterAll(async () => {
      await browser.close();
      await cluster.stop();
      rmSync(folder, { recursive: true });
    });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    /** Resolves when the page has the button. */
    const button = (name: string) => page.getByRole('button', { name, exact: true }).waitFor();
    const choose = async (name: string, action: string) => {
      await page.locator(`[data-server=${name}]`).click();
      await page.getByRole('menuitem', { name: action, exact: true }).click();
    };
    /** The leader, as soon as it is another server. */
    const leaderOtherThan = async (old: string) => {
      const status = page.getByText(/^s\d is the leader of term \d+\.$/);
      const text = await status.filter({ hasNotText: `${old} is` }).textContent();
      return text?.slice(0, 2) ?? '';
    };

    it('writes a key, which gets into all logs', async () => {
      await leaderOtherThan('nobody');
      await click('Write');
      await page.getByText('x is now “1”.').waitFor();
      for (const name of cluster.run.servers) {
        await page.getByRole('row', { name: new RegExp(`^${name}.* x=1`) }).waitFor();
      }
      await click('Read');
      await page.getByText('x is “1”.').waitFor();
    });

    it('kills the leader, shows the next one, and starts the old one again', async () => {
      const killed = await leaderOtherThan('nobody');
      const pid = cluster.pidOf(killed) ?? 0;
      await choose(killed, 'Kill');
      await leaderOtherThan(killed);
      expect(() => process.kill(pid, 0)).toThrow('ESRCH');
      await page.getByRole('button', { name: `${killed}: down` }).waitFor();
      await choose(killed, 'Start');
      await page.getByRole('button', { name: new RegExp(`^${killed}: (?!down)`) }).waitFor();
      await page.locator(`[data-server=${killed}][data-role=follower]`).waitFor();
      await expect.poll(() => page.locator('.log-unsaved').count(), { timeout: 240_000 }).toBe(0);
    });

    it('pauses a server and cuts it off, in the lanes', async () => {
      await click('Lanes');
      await click('Pause: s1');
      await click('Resume: s1');
      await button('Pause: s1');
      await click('Partition: s1');
      await click('Connect all');
      await page.getByRole('button', { name: 'Connect all', disabled: true }).waitFor();
    });

    it('holds still while the user looks at an earlier event', async () => {
      await page.keyboard.press('ArrowLeft');
      await button('Follow the cluster');
      const step = page.getByRole('heading', { level: 2 });
      const before = await step.textContent();
      await page.getByLabel('Value').fill('2');
      await click('Write');
      await page.getByText('x is now “2”.').waitFor();
      expect(await step.textContent()).toBe(before);
      await click('Follow the cluster');
      await page.getByRole('row', { name: / x=2/ }).first().waitFor();
    });

    it('holds still while the user scrolls back', async () => {
      const lanes = page.locator('.scroller');
      const end = await lanes.evaluate((element) => element.scrollLeft);
      expect(end).toBeGreaterThan(0);
      // New events can undo a single jump before the browser reports it. A user keeps scrolling.
      const scrollBack = async (): Promise<boolean> => {
        await lanes.evaluate((element) => element.scrollTo(0, 0));
        return page.getByRole('button', { name: 'Follow the cluster' }).isVisible();
      };
      await expect.poll(scrollBack, { timeout: 240_000 }).toBe(true);
      await click('Follow the cluster');
      await button('Hold the picture');
      expect(await lanes.evaluate((element) => element.scrollLeft)).toBeGreaterThan(0);
    });

    it('begins with the present state for a page that opens later', async () => {
      await page.reload();
      await page
        .getByRole('row', { name: / x=1.* x=2/ })
        .first()
        .waitFor();
    });

    it('follows the cluster on a phone', async () => {
      await page.setViewportSize({ width: 390, height: 740 });
      await click('Lanes');
      await page.getByLabel('Value').fill('3');
      await click('Write');
      await page.getByRole('row', { name: / x=3/ }).first().waitFor();
      await button('Hold the picture');
      await page.setViewportSize({ width: 1366, height: 768 });
      await click('Ring');
    });

    it('breaks no rule of accessibility, in light and dark', async () => {
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    });

    it('obeys no other site', async () => {
      const foreign = {
        method: 'POST',
        body: 'kill s1',
        headers: { origin: 'https://example.org' },
      };
      expect((await fetch(`${addressOf(server)}commands`, foreign)).status).toBe(403);
      expect(cluster.pidOf('s1')).toBeDefined();
    });

    it('refuses a key with an invalid escape sequence', async () => {
      const answer = await fetch(`${addressOf(server)}kv/%zz`);
      expect([answer.status, await answer.text()]).toEqual([400, expect.stringContaining('%25')]);
    });

    it('says that a write without an answer may still take effect', async () => {
      const leader = await leaderOtherThan('nobody');
      const followers = cluster.run.servers.filter((name) => name !== leader);
      for (const name of followers) await obey(cluster, `pause ${name}`);
      await click('Write');
      await page.getByText('the write may still take effect').waitFor();
    });

    it('says that the cluster has stopped', async () => {
      server.close();
      server.closeAllConnections();
      await page.getByText('The cluster has stopped.').waitFor();
      expect(await page.getByRole('button', { name: /^s\d/ }).count()).toBe(0);
      await expect.poll(() => page.locator('tr[data-role=down]').count()).toBe(3);
    });
  });
});
