import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Browser } from '../../../.ci/tools/playwright.ts';
import type { FileMap } from '../../output/folder.ts';
import { withServiceWorker } from '../../publish/site/labs.ts';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { type LabVisit, pointsOn, typeFile, visitLab } from '../lab-page.test-helper.ts';
import { LAB_FILES } from '../lab-site.ts';

const MINE = '// a week of work';
const without = (files: FileMap, ...paths: string[]): FileMap =>
  new Map([...files].filter(([path]) => !paths.includes(path)));

withBrowser('the start of the lab page', () => {
  let browser: Browser;
  let visit: LabVisit;
  let site: FileMap;
  /** The requests up to the first points. */
  let paths: ReadonlySet<string>;
  beforeAll(async () => {
    browser = await openBrowser();
    visit = await visitLab(browser, 1);
    // The service worker would hide a failed request, and the type checker only costs time.
    site = without(visit.files, LAB_FILES.serviceWorker, LAB_FILES.typesWorker);
    visit.files = site;
    await pointsOn(visit.page);
    paths = new Set(visit.requested.filter((path) => site.has(path) && path !== LAB_FILES.page));
    await typeFile(visit.page, 'log.ts', MINE);
  });
  beforeEach(({ onTestFailed }) => {
    visit.files = site;
    visit.stalled.clear();
    onTestFailed(() => console.error(visit.problems.join('\n')));
  });
  afterAll(async () => {
    await visit.close();
    await browser.close();
  });

  /** Reloads, waits for a request, and downloads the work from the editor or from the notice. */
  async function downloadedText(failing: string = LAB_FILES.page): Promise<string> {
    const { page } = visit;
    await page.evaluate(() => localStorage.removeItem('raft-lab:/course/raft/:downloaded'));
    const { length } = visit.requested;
    await page.reload({ waitUntil: 'commit' });
    await expect.poll(() => visit.requested.slice(length), { timeout: LONG_MS }).toContain(failing);
    const button = page.getByRole('button', { name: /^(Download my work|Save a copy)$/ }).first();
    const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
    return strFromU8(unzipSync(readFileSync(await download.path()))['log.ts'] ?? expect.fail());
  }

  it('offers the work, whichever request fails', async () => {
    expect([...paths]).toEqual(expect.arrayContaining(['lab/page.js', LAB_FILES.data]));
    for (const path of paths) {
      visit.files = without(site, path);
      expect(await downloadedText(path), path).toBe(MINE);
    }
  });

  it('offers the work while the request for its styles stalls', async () => {
    visit.stalled.add('lab/page.css');
    expect(await downloadedText()).toBe(MINE);
  });

  it('names the error of a script, as text', async () => {
    visit.files = new Map(site).set('lab/page.js', 'throw new Error("<i>broken")');
    expect(await downloadedText()).toBe(MINE);
    expect(await visit.page.getByRole('alert').textContent()).toContain('<i>broken');
    const versions = visit.page.waitForEvent('download');
    await visit.page.getByRole('button', { name: 'Download its earlier versions' }).click();
    const files = Object.values(unzipSync(readFileSync(await (await versions).path())));
    expect(files.map((file) => strFromU8(file))).toContain(MINE);
  });

  it('works with a cache that throws, and keeps no cache of a failed update', async () => {
    const { page } = visit;
    const files = await withServiceWorker(site);
    const broken = `caches.match = () => Promise.reject(new Error());${files.get(LAB_FILES.serviceWorker)}`;
    visit.files = new Map(files).set(LAB_FILES.serviceWorker, broken);
    await page.reload();
    await page.locator('[data-offline="ready"]').waitFor();
    await page.reload();
    await page.locator('.cm-content').waitFor();
    visit.files = without(await withServiceWorker(new Map(site).set('lab/new', '')), 'lab/new');
    const update = async (): Promise<boolean> => {
      await page.evaluate(async () => {
        const registration = await navigator.serviceWorker.ready;
        await registration.update();
        const { installing } = registration;
        if (installing)
          await new Promise((done) => installing.addEventListener('statechange', done));
      });
      return visit.requested.includes('lab/new');
    };
    await expect.poll(update, { timeout: LONG_MS }).toBe(true);
    await expect
      .poll(() => page.evaluate(() => caches.keys()), { timeout: LONG_MS })
      .toHaveLength(1);
  });
});
