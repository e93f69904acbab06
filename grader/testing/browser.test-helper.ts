/** Chromium for tests. */
import { axe } from '../../.ci/tools/axe.ts';
import type { Browser, BrowserContextOptions, Locator, Page } from '../../.ci/tools/playwright.ts';
import { findBrowser } from './chromium.test-helper.ts';

/**
 * Defines tests that need a browser. If there is none, prints a warning so that nobody assumes they passed.
 *
 * @param what - The feature that goes untested without a browser.
 */
export function withBrowser(what: string, defineTests: () => void): void {
  if (findBrowser() !== undefined) defineTests();
  else console.warn(`\n*** NOT CHECKED: ${what}. Install Chromium. ***\n`);
}

/** Opens a page that waits up to four minutes for each step, which is enough for a busy machine. */
export async function openPage(
  browser: Browser,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(240_000);
  return page;
}

/** Turns off a page's animations, because the contrast of a fading text depends on the moment. */
const HOLD_STILL = `document.adoptedStyleSheets.push(new CSSStyleSheet());
document.adoptedStyleSheets.at(-1).replaceSync('* { animation: none !important; transition: none !important }');`;

/** The accessibility rules that a page or its frames break. The page has no animations afterwards. */
export async function brokenRules(page: Page): Promise<readonly string[]> {
  for (const frame of page.frames()) await frame.evaluate(`${axe.source};\n${HOLD_STILL}`);
  const { violations }: axe.AxeResults = await page.evaluate('axe.run()');
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
}

/** Runs {@link brokenRules} in both colour schemes. */
export async function brokenRulesInLightAndDark(page: Page): Promise<readonly string[]> {
  const broken: string[] = [];
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    broken.push(...(await brokenRules(page)));
  }
  return broken;
}

/** True if a user sees each element without scrolling. */
export async function isInView(...parts: readonly Locator[]): Promise<boolean> {
  const isSeen = (element: Element): Promise<boolean> =>
    new Promise((resolve) => {
      new IntersectionObserver(([seen]) => resolve((seen?.intersectionRatio ?? 0) > 0.95)).observe(
        element,
      );
    });
  return (await Promise.all(parts.map((part) => part.evaluate(isSeen)))).every(Boolean);
}
