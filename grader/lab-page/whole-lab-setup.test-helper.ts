import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';
import type { Browser } from '../../.ci/tools/playwright.ts';
import { openBrowser } from '../testing/chromium.test-helper.ts';
import { type LabVisit, visitLab } from './lab-page.test-helper.ts';

let browser: Browser;

export async function visit(): Promise<LabVisit> {
  const visited = await visitLab(browser);
  onTestFinished(async () => {
    await visited.close();
    expect(visited.errors).toEqual([]);
  });
  return visited;
}

export function useBrowser(): void {
  beforeAll(async () => {
    browser = await openBrowser();
  });
  afterAll(() => browser.close());
}
