import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Page } from '../../../.ci/tools/playwright.ts';
import { ROOT } from '../../sandbox/root.ts';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { loadRaft, pointsOn, withoutTypes } from '../lab-page.test-helper.ts';
import { filesIn } from '../site.test-helper.ts';
import { useBrowser, visit } from '../whole-lab-setup.test-helper.ts';

async function openAtEnd(page: Page, path: string): Promise<void> {
  await page.getByRole('tab', { name: path, exact: true }).click();
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+End');
}

function lineAtCursor(page: Page): Promise<string | null> {
  return page.locator('.cm-activeLine').textContent();
}

/**
 * Makes a tab read its storage as if the writes of other tabs never arrived. In a browser they arrive late, so a test
 * without this would lose a character only by chance.
 */
function freezeReads(): void {
  const seen = new Map<string, string | null>(Object.entries(localStorage));
  const { setItem, removeItem } = Storage.prototype;
  Storage.prototype.getItem = (key) => seen.get(key) ?? null;
  Storage.prototype.setItem = function (key, text) {
    setItem.call(this, key, text);
    seen.set(key, text);
  };
  Storage.prototype.removeItem = function (key) {
    removeItem.call(this, key);
    seen.delete(key);
  };
}

async function twoTabs(): Promise<readonly [Page, Page]> {
  const { page } = await visit();
  await withoutTypes(page);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await withoutTypes(other);
  await Promise.all([pointsOn(page), pointsOn(other)]);
  return [page, other];
}

withBrowser('two tabs of the lab page', () => {
  useBrowser();

  it('keeps all that one tab types while the other passes steps', async () => {
    const [typing, passing] = await twoTabs();
    await typing.getByRole('combobox', { name: 'Lab' }).selectOption('2S');
    await openAtEnd(typing, 'Specify.tla');
    await passing.evaluate(freezeReads);
    await typing.keyboard.type('first');
    await loadRaft(passing, await filesIn(join(ROOT, 'reference')));
    let typed = 'first';
    const hasPassed = (): Promise<boolean> =>
      passing.locator('[data-scenario="2A.1"][data-verdict="passed"]').isVisible();
    await passing.getByRole('tab', { name: 'Scenarios' }).click();
    while (!(await hasPassed())) {
      await typing.keyboard.type('x', { delay: 100 });
      typed += 'x';
    }
    await passing.close();
    expect(await lineAtCursor(typing)).toBe(typed);
    await typing.reload();
    await openAtEnd(typing, 'Specify.tla');
    expect(await lineAtCursor(typing)).toBe(typed);
  });

  it("shows the other tab's edit, and leaves the cursor where it is", async () => {
    const [one, other] = await twoTabs();
    for (const page of [one, other]) await openAtEnd(page, 'quorum.ts');
    await one.keyboard.type('// end');
    await other.locator('.cm-line', { hasText: '// end' }).click();
    await other.keyboard.press('Home');
    await one.keyboard.press('ControlOrMeta+Home');
    await one.keyboard.type('// start ');
    const firstLine = () => other.locator('.cm-line').first().textContent();
    await expect.poll(firstLine, { timeout: LONG_MS }).toContain('// start ');
    expect(await lineAtCursor(other)).toBe('// end');
  });

  it('undoes only its own typing, also in a file that was closed meanwhile', async () => {
    const [one, other] = await twoTabs();
    const text = (page: Page) => page.locator('.cm-content').textContent();
    for (const page of [one, other]) await openAtEnd(page, 'quorum.ts');
    await one.keyboard.type('// A');
    await openAtEnd(one, 'timing.ts');
    await expect.poll(() => text(other), { timeout: LONG_MS }).toContain('// A');
    await other.keyboard.press('ControlOrMeta+End');
    await other.keyboard.type('// B');
    await openAtEnd(one, 'quorum.ts');
    await expect.poll(() => text(one), { timeout: LONG_MS }).toContain('// A// B');
    await one.keyboard.press('ControlOrMeta+z');
    await expect.poll(() => text(one)).not.toContain('// A// B');
    for (let count = 0; count < 5; count++) await one.keyboard.press('ControlOrMeta+z');
    await expect.poll(() => lineAtCursor(other), { timeout: LONG_MS }).toBe('// B');
  });
});
