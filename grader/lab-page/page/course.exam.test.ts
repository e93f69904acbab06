import { expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { visitLab } from '../lab-page.test-helper.ts';

const COURSE = 'version: 1\nlabs:\n  2A: {title: <b>Votes</b>, weight: 2}\n  2C:';

describeSlow('the lab page of a course', () => {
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

    it.each([
      ['2F', 'pre-vote.ts'],
      ['2H', 'writes.ts'],
    ])('plays lab %s, and shows %s only there', async (lab, name) => {
      const browser = await openBrowser();
      const course = parseCourse(`version: 1\nlabs: [2A, ${lab}]`, 'course.yaml', allLabs);
      const visit = await visitLab(browser, 1, course);
      try {
        const { page } = visit;
        const layer = page.getByRole('tab', { name });
        await page.locator('[data-points]').waitFor();
        expect(await layer.count()).toBe(0);
        await page.getByRole('combobox', { name: 'Lab' }).selectOption(lab);
        await layer.waitFor();
        await page.locator('[data-points]').waitFor();
        expect(visit.errors).toEqual([]);
      } finally {
        await visit.close();
        await browser.close();
      }
    });
  });
});
