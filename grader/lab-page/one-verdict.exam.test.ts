import { join } from 'node:path';
import { expect, it } from 'vitest';
import { RULE_CASES, raftFor } from '../sandbox/compile/rule-cases.test-helper.ts';
import { ROOT } from '../sandbox/root.ts';
import { brokenRulesInLightAndDark, withBrowser } from '../testing/browser.test-helper.ts';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import { loadRaft, pointsOn, typeFile, withoutTypes } from './lab-page.test-helper.ts';
import { filesIn, SITE } from './site.test-helper.ts';
import { useBrowser, visit } from './whole-lab-setup.test-helper.ts';

describeSlow('the lab page and a grading', () => {
  withBrowser('the sandbox and the seeds of the lab page', () => {
    useBrowser();

    it('gives the verdicts of a grading', { timeout: LONG_MS }, async () => {
      const { page } = await visit();
      await withoutTypes(page);
      await loadRaft(page, { ...SITE.skeleton, 'stubs.ts': SITE.skeleton['raft.ts'] ?? '' });
      await page.getByRole('tab', { name: 'Scenarios' }).click();
      const status = page.getByRole('region', { name: 'Result' }).getByRole('status');
      const scenario = page.locator('[data-scenario="2A.6"]');
      for (const one of RULE_CASES) {
        await typeFile(page, 'raft.ts', raftFor(one));
        await status.getByText('Your code has changed').waitFor();
        await page.keyboard.press('Control+Enter');
        await status.getByText(/scenarios passed|Nothing was run/).waitFor();
        const verdict = (await scenario.getAttribute('data-verdict')) ?? 'refused';
        expect.soft(verdict, one[0]).toBe(one[1]);
      }
    });

    it('goes on with more seeds after a lab has passed, until the next run', async () => {
      const { page } = await visit();
      await withoutTypes(page);
      await loadRaft(page, await filesIn(join(ROOT, 'reference')));
      const progress = page.getByText(/^More seeds: [1-9]\d* of \d+ runs played$/);
      await progress.waitFor();
      expect(await pointsOn(page)).toBe(100);
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
      await typeFile(page, 'raft.ts', 'oops(');
      await page.keyboard.press('Control+Enter');
      await page.getByText('Your code cannot be loaded').waitFor();
      expect(await progress.count()).toBe(0);
    });
  });
});
