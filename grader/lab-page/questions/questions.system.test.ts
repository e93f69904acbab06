import { describe, expect, it } from 'vitest';
import { studentRaft } from '../../mutants/student.test-helper.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { loadRaft, pointsOn, withoutTypes } from '../lab-page.test-helper.ts';
import { filesIn } from '../site.test-helper.ts';
import { useBrowser, visit } from '../whole-lab-setup.test-helper.ts';

withBrowser('the questions in the lab page', () => {
  describe('the lab page', () => {
    useBrowser();

    it('asks questions after full points: offline, by keyboard, and on a phone', async () => {
      const { page, goOffline } = await visit();
      await withoutTypes(page);
      await page.locator('[data-offline="ready"]').waitFor();
      goOffline();
      await pointsOn(page);
      const offer = page.getByRole('button', { name: 'Answer questions on your code' });
      expect(await offer.count()).toBe(0);
      await loadRaft(page, await filesIn(await studentRaft()));
      await offer.waitFor();
      await page.evaluate('Math.random = () => 0.5');
      await offer.press('Enter');

      const pane = page.locator('.question-pane');
      for (const number of [1, 2, 3, 4]) {
        await pane.getByRole('heading', { name: `Question ${number} of 4` }).waitFor();
        expect(await pane.getByRole('heading', { name: 'Key' }).count()).toBe(0);
        await page.keyboard.press('Tab');
        await page.keyboard.press('Enter');
        expect(await isInView(pane.getByRole('heading', { name: 'Key' }))).toBe(true);
        if (number === 4) break;
        await page.keyboard.press('Tab');
        await page.keyboard.press('Enter');
      }
      expect(await pane.locator('del').count()).toBeGreaterThan(0);
      expect(await pane.getByText('Unchanged code:').count()).toBe(1);

      await page.setViewportSize({ width: 375, height: 700 });
      await page.getByRole('button', { name: 'Result', exact: true }).click();
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
      expect(await pane.evaluate((one) => one.scrollWidth <= one.clientWidth)).toBe(true);
      await pane.getByRole('button', { name: 'New questions' }).click();
      await pane.getByRole('heading', { name: 'Question 1 of 4' }).waitFor();
      await page.getByRole('button', { name: 'Close the questions' }).click();
      await offer.waitFor();
    });
  });
});
