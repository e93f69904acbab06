import { afterAll, beforeAll, onTestFinished } from 'vitest';
import type { Browser } from '../../../.ci/tools/playwright.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { type LabVisit, visitLab } from '../lab-page.test-helper.ts';
import type { SourceFiles } from '../lab-site.ts';
import { SITE } from '../site.test-helper.ts';

/** The skeleton, with code at the start of `restart`, or after the function. */
export function raftWith({ inside = '', after = '' }): SourceFiles {
  const text = SITE.skeleton['restart.ts']?.replace('return notWrittenYet', `${inside}\n$&`);
  return { ...SITE.skeleton, 'restart.ts': `${text}${after}` };
}

let browser: Browser;

export async function visit(): Promise<LabVisit> {
  const visited = await visitLab(browser, 1);
  onTestFinished(() => visited.close());
  return visited;
}

export function useBrowser(): void {
  beforeAll(async () => {
    // A small heap is full within a moment.
    browser = await openBrowser('--js-flags=--max-old-space-size=256');
  });
  afterAll(() => browser.close());
}
