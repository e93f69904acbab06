import type { Server } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startSiteServer } from '../../cli/servers/site-server.ts';
import { writeFiles } from '../../output/folder.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { copySmallSite } from '../../testing/fixtures.test-helper.ts';

withBrowser('the site without a network', () => {
  const site = join(temporaryFolder(), 'site');
  let browser: Browser;
  let page: Page;
  let server: Server;
  let root: string;
  beforeAll(async () => {
    await copySmallSite(site);
    server = await startSiteServer(site);
    root = addressOf(server);
    browser = await openBrowser();
    page = await openPage(browser);
  });
  afterAll(async () => {
    await browser.close();
    server.close().closeAllConnections();
  });

  /** Waits until the browser has the worker, and each of these files. */
  async function waitUntilStored(addresses: readonly string[]): Promise<void> {
    const keyOf = (address: string) => new URL(address).pathname.replace(/(index)?(\.html)?$/, '');
    const findMissing = async (): Promise<readonly string[]> => {
      const stored = await page.evaluate(async () => {
        await navigator.serviceWorker.ready;
        return (await (await caches.open('raft-lab-visited')).keys()).map(({ url }) => url);
      });
      const loaded = addresses.filter((address) => address.startsWith(root));
      return loaded.map(keyOf).filter((key) => !stored.map(keyOf).includes(key));
    };
    await expect.poll(findMissing).toEqual([]);
  }

  async function withoutServer(visit: () => Promise<void>): Promise<void> {
    server.close().closeAllConnections();
    try {
      await visit();
    } finally {
      server = await startSiteServer(site, undefined, Number(new URL(root).port));
    }
  }

  const VISITS: readonly (readonly [string, () => Promise<unknown>])[] = [
    ['break-raft.html', () => page.locator('[data-move=t1]').waitFor()],
    ['', () => page.frameLocator('iframe').locator('svg').first().waitFor()],
    [
      'playground.html',
      () =>
        page
          .frameLocator('iframe')
          .getByRole('button', { name: /: leader/ })
          .first()
          .waitFor(),
    ],
    [
      'specification/change.html',
      async () => {
        const frame = page.frameLocator('iframe');
        await frame.getByLabel('Change', { exact: true }).selectOption('ForgetsItsVote');
        await frame.getByRole('button', { name: 'Check' }).click();
        await frame.getByRole('status').filter({ hasText: '✗' }).waitFor();
      },
    ],
    ['labs/2a.html', () => page.getByRole('heading', { name: 'Step 3: Vote' }).waitFor()],
  ];

  it.each(VISITS)('opens /%s after one visit', async (path, waitForContent) => {
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    await page.goto(root + path);
    await waitForContent();
    await waitUntilStored(requested);
    await withoutServer(async () => {
      await page.reload();
      await waitForContent();
    });
  });

  it('says so for a page that was never visited, and prefers the network', async () => {
    await withoutServer(async () => {
      await page.goto(`${root}labs/2b.html`);
      expect(await page.getByRole('heading').textContent()).toBe('No connection');
    });
    await writeFiles(site, new Map([['break-raft.html', '<h1>Newer</h1>']]));
    await page.goto(`${root}break-raft.html`);
    expect(await page.getByRole('heading').textContent()).toBe('Newer');
  });

  it('lets the lab page install its own worker, which also opens a visited handout', async () => {
    await page.goto(`${root}lab.html`);
    await page.locator('[data-offline="ready"]').waitFor();
    expect(await page.getByText('There is a newer version').count()).toBe(0);
    await withoutServer(async () => {
      await page.reload();
      await page.locator('.cm-content').waitFor();
      await page.goto(`${root}labs/2a.html`);
      await page.getByRole('heading', { name: 'Step 3: Vote' }).waitFor();
    });
  });
});
