import { expect, it } from 'vitest';
import { writeRaft } from '../../bench/watch.ts';
import { habits } from '../../mutants/habits.ts';
import { mutantWith } from '../../mutants/rafts.test-helper.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { loadRaft, withoutTypes } from '../lab-page.test-helper.ts';
import { filesIn } from '../site.test-helper.ts';
import { useBrowser, visit } from '../whole-lab-setup.test-helper.ts';

withBrowser('a report on the lab page', () => {
  useBrowser();

  it.each([
    ['✗ Unsafe:', mutantWith('three-of-six-elect')],
    ['! Habit:', habits.find(({ id }) => id === 'old-term-in-reply') ?? expect.fail()],
  ])('begins with "%s", and fits a laptop and a phone', async (mark, raft) => {
    const files = Object.entries(await filesIn(writeRaft(raft)))
      .filter(([path]) => path.endsWith('.ts'))
      .map(([path, text]) => [path, text.replaceAll('../skeleton/contract', './contract')]);
    const { page } = await visit();
    await withoutTypes(page);
    await loadRaft(page, Object.fromEntries(files));
    await page.getByRole('button', { name: 'See the run' }).waitFor();
    const parts = [
      page.getByRole('heading', { name: mark }),
      page.getByText(/^Look at /),
      page.locator('.faulty'),
    ];
    const pane = (await page.locator('.result-text').boundingBox()) ?? expect.fail();
    for (const part of parts) {
      const { y, height } = (await part.boundingBox()) ?? expect.fail();
      expect(y).toBeGreaterThanOrEqual(pane.y);
      expect(y + height).toBeLessThanOrEqual(768);
    }
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    await page.getByRole('button', { name: 'See the run' }).click();
    const picture = page.frameLocator('.viewer iframe');
    const shown = [picture.locator('.lanes .ring'), picture.locator('li.named').first()];
    await picture.locator('h1').waitFor();
    await expect.poll(() => isInView(...shown)).toBe(true);
    await page.keyboard.press('Escape');
    await page.setViewportSize({ width: 360, height: 740 });
    await page.getByRole('button', { name: 'Result', exact: true }).click();
    for (const fold of await page.locator('.details summary').all()) await fold.click();
    const hidden = await page
      .locator('.result-text')
      .evaluate((one) => one.scrollWidth - one.clientWidth);
    expect(hidden).toBe(0);
  });

  it('shows the cluster of a stall, and fits a phone', async () => {
    const files = Object.entries(
      await filesIn(writeRaft(mutantWith('needs-a-strictly-better-log'))),
    )
      .filter(([path]) => path.endsWith('.ts'))
      .map(([path, text]) => [path, text.replaceAll('../skeleton/contract', './contract')]);
    const { page } = await visit();
    await withoutTypes(page);
    await loadRaft(page, Object.fromEntries(files));
    await page.getByText(/^The cluster at its last event/).waitFor();
    expect(await page.locator('.details').innerText()).toMatch(/server +role +term.*Messages /s);
    await page.setViewportSize({ width: 360, height: 740 });
    await page.getByRole('button', { name: 'Result', exact: true }).click();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  });

  it('shows an unsafe scenario also on a step that passes', async () => {
    const files = Object.entries(await filesIn(writeRaft(mutantWith('three-of-six-elect'))))
      .filter(([path]) => path.endsWith('.ts'))
      .map(([path, text]) => [path, text.replaceAll('../skeleton/contract', './contract')]);
    const { page } = await visit();
    await withoutTypes(page);
    await loadRaft(page, Object.fromEntries(files));
    await page
      .getByRole('button', { name: /^Step \d.*\(failed\)$/ })
      .first()
      .waitFor();
    await page.getByRole('button', { name: /^Step 1.*\(passed\)$/ }).click();
    await page.getByText(/^✗ Unsafe in 2A/).waitFor();
    await page.getByRole('button', { name: /^Show 2A/ }).click();
    await page.getByRole('heading', { name: '✗ Unsafe:' }).waitFor();
  });
});
