import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { findBrowser } from '../../../cli/common/browser.ts';
import { withBrowser } from '../../../testing/browser.test-helper.ts';
import { type LabVisit, loadRaft, pointsOn, visitLab } from '../lab-page.test-helper.ts';
import { LAB_FILES, type SourceFiles } from '../lab-site.ts';
import { SITE } from '../site.test-helper.ts';

const BACKTRACKING = "/(a+)+$/.test('a'.repeat(60) + 'b');";

/** The skeleton, with code at the start of `restart`, or after the function. */
function raftWith({ inside = '', after = '' }): SourceFiles {
  const text = SITE.skeleton['restart.ts']?.replace('return notWrittenYet', `${inside}\n$&`);
  return { ...SITE.skeleton, 'restart.ts': `${text}${after}` };
}

withBrowser('endless loops on the lab page', () => {
  describe('the lab page', () => {
    let browser: Browser;
    beforeAll(async () => {
      // A small heap is full within a moment.
      const args = ['--no-sandbox', '--js-flags=--max-old-space-size=256'];
      browser = await chromium.launch({ executablePath: findBrowser() ?? '', args, timeout: 0 });
    });
    afterAll(() => browser.close());

    async function visit(): Promise<LabVisit> {
      const visited = await visitLab(browser, 1);
      onTestFinished(() => visited.close());
      return visited;
    }

    it('gives a verdict on each kind of endless loop, and drops a round that hangs', async () => {
      const { page, errors } = await visit();
      const result = page.getByRole('region', { name: 'Result' });
      await loadRaft(page, raftWith({ after: 'for (;;) {}' }), '1.zip');
      await result.getByText(/restart.ts:\d+.*cannot be loaded. EndlessLoop/).waitFor();
      await loadRaft(page, raftWith({ inside: 'for (;;) {}' }), '2.zip');
      await result
        .getByText(/restart.* never returns.*restart.ts:/)
        .first()
        .waitFor();
      await loadRaft(page, raftWith({ after: BACKTRACKING }), '3.zip');
      await result.getByText('a handler never returns').first().waitFor();
      // The next scenario hangs now.
      await loadRaft(page, raftWith({}), '4.zip');
      expect(await pointsOn(page)).toBe(0);
      expect(await page.locator('[data-scenario="2A.6"]').getAttribute('data-verdict')).toBe(
        'not written yet',
      );
      expect(await page.locator('iframe[sandbox]').count()).toBe(1);
      expect(errors).toEqual([]);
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
