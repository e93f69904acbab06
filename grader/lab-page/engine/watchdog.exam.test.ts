import { expect, it, vi } from 'vitest';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { loadRaft } from '../lab-page.test-helper.ts';
import { LAB_FILES } from '../lab-site.ts';
import { raftWith, useBrowser, visit } from './watchdog.test-helper.ts';

withBrowser('endless loops on the lab page', () => {
  describeSlow('the lab page', () => {
    useBrowser();

    it('names the handler that hangs, as a grading does', async () => {
      const { page } = await visit();
      await loadRaft(page, raftWith({ inside: "/(a+)+$/.test('a'.repeat(60) + 'b');" }));
      const result = page.getByRole('region', { name: 'Result' });
      const verdict = result.getByText(/never returns/).first();
      expect(await verdict.textContent({ timeout: 240_000 })).toContain('restart never returns');
    });

    it('outlives code that fills the memory', async () => {
      const { page, requested } = await visit();
      // Playwright gives up on a page when one of its frames crashes. So the page tells the server what it shows.
      await page.evaluate(() => {
        new MutationObserver(() => {
          const { verdict } =
            document.querySelector<HTMLElement>('[data-scenario="2A.6"]')?.dataset ?? {};
          if (verdict !== undefined) void fetch(`verdict/${verdict}`);
        }).observe(document.body, { subtree: true, attributeFilter: ['data-verdict'] });
      });
      const hog = raftWith({
        inside: 'for (const all = []; ; ) all.push(new Array(1e5).fill(0.5));',
      });
      await loadRaft(page, hog).catch((error: Error) => expect(error.message).toContain('crashed'));
      // On a very busy machine, the time runs out before the memory.
      const isVerdict = (path: string): boolean =>
        /^verdict.(out of budget|endless loop)/.test(path);
      await vi.waitUntil(() => requested.some(isVerdict), { timeout: 240_000, interval: 200 });
      expect(requested.filter(isVerdict)).not.toEqual([]);
    });

    it('does not run code again that has crashed the tab, and blames no code for a broken worker', async () => {
      const visited = await visit();
      const { page } = visited;
      await page.addInitScript(() => {
        if (window === top) sessionStorage.setItem(`raft-lab:playing:${location.pathname}`, '');
      });
      await page.locator('[data-offline="ready"]').waitFor();
      await page.evaluate(async () =>
        Promise.all((await caches.keys()).map((key) => caches.delete(key))),
      );
      visited.files = new Map([
        ...visited.files,
        [LAB_FILES.jobWorker, 'throw new Error("broken")'],
      ]);
      await page.reload();
      await page.getByText('the tab crashed while this code ran').waitFor();
      await page.keyboard.press('Control+Enter');
      expect(await page.getByRole('alert').textContent()).toMatch(
        /not to blame: a worker cannot start.*broken/,
      );
    });
  });
});
