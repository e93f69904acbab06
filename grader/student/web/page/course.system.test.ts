import { expect, it } from 'vitest';
import { labs } from '../../../../labs/index.ts';
import { openBrowser } from '../../../cli/common/browser.ts';
import { parseCourse } from '../../../grade/course/read.ts';
import { withBrowser } from '../../../testing/browser.test-helper.ts';
import { visitLab } from '../lab-page.test-helper.ts';

const COURSE = 'version: 1\nlabs:\n  2A: {title: <b>Votes</b>, weight: 2}\n  2C:';

withBrowser('the lab page of a course', () => {
  it('has its labs, titles and points', async () => {
    const browser = await openBrowser();
    const visit = await visitLab(browser, 1, parseCourse(COURSE, 'course.yaml', labs));
    try {
      const { page } = visit;
      await page.locator('[data-points]').waitFor();
      await page.getByRole('tab', { name: 'Scenarios' }).click();
      expect(await page.locator('#guide').textContent()).toContain('0 of 200 points');
      const options = page.getByRole('combobox', { name: 'Lab' }).getByRole('option');
      expect(await options.allTextContents()).toEqual(['2A: <b>Votes</b>', '2C: Persistence']);
      expect(visit.errors).toEqual([]);
    } finally {
      await visit.close();
      await browser.close();
    }
  });
});
