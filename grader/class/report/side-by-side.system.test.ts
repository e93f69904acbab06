import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import {
  brokenRulesInLightAndDark,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { folderOf, newFolder } from '../samples.test-helper.ts';
import { fingerprintsOf } from '../similar/fingerprints.ts';
import { textsIn } from '../similar/texts.ts';
import type { ComparedCode } from './shared-parts.ts';
import { sideBySide } from './side-by-side.tsx';

const HOSTILE = `</pre></mark><script>alert(1)</script><img src=x onerror=alert(1)>`;

async function codeIn(name: string, folder: string): Promise<ComparedCode> {
  const fingerprints = await fingerprintsOf(folder, new Set());
  return { name, texts: await textsIn(folder), fingerprints };
}

let html = '';
/** The page, without tags. */
let text = '';
beforeAll(async () => {
  const original = newFolder();
  for (const name of ['election.ts', 'term.ts', 'timing.ts']) {
    cpSync(join(folderOf('reference'), name), join(original, name));
  }
  const copy = newFolder();
  const votes = readFileSync(join(original, 'election.ts'), 'utf8');
  const renamed = votes.replace(/\/\*\*[\s\S]*?\*\//g, '').replace(/\bcandidate\b/g, 'me');
  writeFileSync(join(copy, 'my-votes.ts'), `// ${HOSTILE}\n${renamed}`);
  writeFileSync(join(copy, 'own.ts'), 'export const own = 1;\n');
  html = sideBySide(await codeIn('ada', original), await codeIn(`bob ${HOSTILE}`, copy), 70);
  text = html.replace(/<[^>]*>/g, '');
});

it('marks the shared code, and links it to the same code on the other side', () => {
  const marks = [...html.matchAll(/<mark id="(\w+-\d+)"><a href="#(\w+-\d+)">([^<]*)<\/a>/g)];
  expect(marks.length).toBeGreaterThan(1);
  const ids = marks.map(([, id]) => id);
  for (const [, id = '', target = '', place] of marks) {
    expect(ids).toContain(target);
    expect(target.split('-')[0]).not.toBe(id.split('-')[0]);
    expect(place).toMatch(id.startsWith('left') ? /^my-votes\.ts:\d+$/ : /^election\.ts:\d+$/);
  }
  const [shared = ''] = /<mark id="right[\s\S]*<\/mark>/.exec(html) ?? [];
  expect(shared).toContain('...state,');
  expect(text).toContain('Not shown (no shared code, or too long): own.ts');
  expect(text).toContain('Not shown (no shared code, or too long): term.ts, timing.ts');
});

it('shows all code if an older kit stored no line numbers, and says so', async () => {
  const folder = newFolder();
  cpSync(join(folderOf('reference'), 'term.ts'), join(folder, 'term.ts'));
  const code = await codeIn('ada', folder);
  const old = code.fingerprints.map((one) => ({ ...one, lines: [] }));
  const page = sideBySide(code, { ...code, name: 'bob', fingerprints: old }, 100);
  expect(page).toContain('It is not marked, because there are no line numbers for bob');
  expect(page).not.toContain('<mark');
  expect(page.match(/<h3>term\.ts<\/h3>/g)).toHaveLength(2);
});

it('escapes the code and the names of students', () => {
  expect(text).toContain('// &lt;/pre>&lt;/mark>&lt;script>');
  expect(html).not.toContain('<script');
  expect(html).not.toContain('<img');
});

withBrowser('the page with two submissions side by side', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await openBrowser();
    page = await openPage(browser, { bypassCSP: true });
    await page.setContent(html);
  });
  afterAll(() => browser.close());

  it('leads by keyboard from a shared part to its copy', async () => {
    const link = page.locator('mark a').first();
    await link.focus();
    await page.keyboard.press('Enter');
    await page.locator('mark:target').waitFor();
    const target = await page.locator('mark:target').getAttribute('id');
    expect(`#${target}`).toBe(await link.getAttribute('href'));
  });

  it.each([1280, 390])('breaks no rule of accessibility at a width of %i', async (width) => {
    await page.setViewportSize({ width, height: 844 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);
  });
});
