import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { sample, unloaded } from '../../grade/formats/samples.test-helper.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { viewerFile } from '../../viewer/bundles/viewer-files.ts';
import { newFolder, stored } from '../samples.test-helper.ts';
import { failuresPage } from './failures-page.tsx';
import { manifest } from './report.test-helper.ts';
import { reportHtml } from './report.tsx';

const LONG = 'Wolfeschlegelsteinhausenbergerdorff-Featherstonehaugh,Hubert';
const NAMES = [
  LONG,
  'Anna Müller',
  'María José',
  ...Array.from({ length: 60 }, (_, at) => `Ada the ${at}th`),
];

/** Results whose heat map is higher than a screen, and whose totals have fractions. */
function resultsOf(at: number) {
  const results = sample();
  const labs = results.labs.map((lab) => {
    const copies = Array.from({ length: 12 }, (_, copy) =>
      lab.scenarios.map((one) => ({
        ...one,
        id: `${one.id}${copy}`,
        ...(copy < 11 && { verdict: 'passed' as const }),
      })),
    );
    return { ...lab, earned: [5.25, 5.5, 10][at] ?? 1, scenarios: copies.flat() };
  });
  return { ...results, labs, ...(at === 62 && { earned: 1 }) };
}

withBrowser('the report of a class', () => {
  describe.each([1280, 390])('the report of a class at a width of %i', (width) => {
    let browser: Browser;
    let page: Page;
    let address: string;
    beforeAll(async () => {
      const folder = newFolder();
      const all = [
        ...NAMES.map((name, at) => ({ ...stored(`s${at}`, resultsOf(at)), people: [{ name }] })),
        { ...stored('eve', unloaded()), people: [{ name: `Eve ${LONG}` }] },
      ];
      const script = await viewerFile('grader/class/report/table-script.ts');
      writeFileSync(join(folder, 'report.html'), reportHtml(manifest, all, { script }));
      mkdirSync(join(folder, 'submissions/s62'), { recursive: true });
      const failures = failuresPage({ id: 's62', problem: null, labs: [], failures: [] });
      writeFileSync(join(folder, 'submissions/s62/failures.html'), failures);
      address = pathToFileURL(join(folder, 'report.html')).href;
      browser = await openBrowser();
      page = await openPage(browser, { viewport: { width, height: 740 } });
      await page.goto(address);
    });
    afterAll(() => browser.close());
    const names = () => page.locator('#grades tbody tr:visible th').allTextContents();

    it('begins with what needs attention, and shows the points beside a long name', async () => {
      expect(await isInView(page.locator('#attention + ul'))).toBe(true);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
      const row = page.locator('#grades tbody tr').first();
      await row.evaluate((one) => one.scrollIntoView({ block: 'center' }));
      expect(await isInView(row.locator('th'), row.locator('td').nth(1))).toBe(true);
    });

    it('shows a whole remark beside a long name', async () => {
      const row = page.locator('#grades tbody tr', { hasText: 'Eve' });
      await page.locator('#grades').evaluate((table) => table.parentElement?.scrollTo(1e4, 0));
      const [name, remark] = [
        await row.locator('th').boundingBox(),
        await row.locator('.remark').boundingBox(),
      ];
      expect(remark?.x).toBeGreaterThanOrEqual((name?.x ?? 0) + (name?.width ?? 0) - 1);
    });

    it('names a student with few points, and gives that link the focus after Back', async () => {
      const link = page.locator('#attention + ul').getByRole('link', { name: 'Ada the 59th' });
      await link.press('Enter');
      await page.waitForURL(/failures\.html/);
      await page.goBack();
      expect(await link.evaluate((one) => one === document.activeElement)).toBe(true);
    });

    it('sorts fractions as numbers, and finds names without their accents', async () => {
      await page.getByRole('button', { name: /^2A of/ }).click();
      expect((await names()).slice(0, 3)).toEqual(['María José', 'Anna Müller', LONG]);
      await page.getByLabel('Find students').fill('muller');
      expect(await names()).toEqual(['Anna Müller']);
    });

    it('shows the row of a hard scenario with the names above it', async () => {
      await page.getByLabel('Find students').fill('ada');
      await page.locator('#hardest ~ table a').first().click();
      const row = page.locator('.map .chosen');
      await row.waitFor();
      const name = page.locator('.map thead th:visible').nth(2);
      expect(await isInView(row.locator('th'), name)).toBe(true);
      const [top, head] = [await row.boundingBox(), await name.boundingBox()];
      expect(top?.y).toBeGreaterThanOrEqual((head?.y ?? 0) + (head?.height ?? 0));
    });

    it.each(['Back', 'a copied address', 'the link'])(
      'returns to the cell, the filter and the order by %s',
      async (way) => {
        const before = await names();
        const cell = page.locator('.map .chosen td a').last();
        await cell.click();
        await page.waitForURL(/failures\.html/);
        if (way === 'the link') {
          await page.getByRole('link', { name: 'class report' }).click();
          await page.locator('.map .chosen').waitFor();
        } else await page.goBack();
        if (way === 'a copied address') {
          const copied = page.url();
          page = await openPage(browser, { viewport: { width, height: 740 } });
          await page.goto(copied);
        }
        expect(await isInView(page.locator('.map .chosen td a').last())).toBe(true);
        expect(await page.getByLabel('Find students').inputValue()).toBe('ada');
        expect(await page.locator('[aria-sort=descending]').textContent()).toMatch(/^2A of/);
        expect(await names()).toEqual(before);
      },
    );

    it('says that the filter hides columns of the heat map, and shows them again', async () => {
      const columns = page.locator('.map thead th:visible');
      const before = await columns.count();
      expect(await page.locator('#map-filter').innerText()).toMatch(/“ada” hides \d+ submissions/);
      await page.getByRole('button', { name: 'Show all' }).click();
      expect(await columns.count()).toBeGreaterThan(before);
      expect(await page.locator('#map-filter').isHidden()).toBe(true);
    });

    it('breaks no rule of accessibility', async () => {
      const tested = await openPage(browser, { viewport: { width, height: 740 }, bypassCSP: true });
      await tested.goto(`${address}#find=m&row=submission%2Fs1`);
      expect(await brokenRulesInLightAndDark(tested)).toEqual([]);
    });
  });
});
