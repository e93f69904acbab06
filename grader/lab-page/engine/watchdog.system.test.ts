import { describe, expect, it } from 'vitest';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { loadRaft, pointsOn } from '../lab-page.test-helper.ts';
import { raftWith, useBrowser, visit } from './watchdog.test-helper.ts';

const BACKTRACKING = "/(a+)+$/.test('a'.repeat(60) + 'b');";

withBrowser('endless loops on the lab page', () => {
  describe('the lab page', () => {
    useBrowser();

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
      await result.getByText('the submission never finishes loading').first().waitFor();
      // The next scenario hangs now.
      await loadRaft(page, raftWith({}), '4.zip');
      expect(await pointsOn(page)).toBe(0);
      expect(await page.locator('[data-scenario="2A.6"]').getAttribute('data-verdict')).toBe(
        'not written yet',
      );
      expect(await page.locator('iframe[sandbox]').count()).toBe(1);
      expect(errors).toEqual([]);
    });
  });
});
