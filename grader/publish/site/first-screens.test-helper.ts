import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Browser, Locator, Page } from '../../../.ci/tools/playwright.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startSiteServer } from '../../cli/servers/site-server.ts';
import { brokenRules, openPage } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { tenMinutes } from '../../viewer/primer/ten-minutes.ts';
import type { SiteAudience } from './guides.ts';
import { homeFor } from './home.tsx';
import { buildSite } from './site.ts';
import { storiesFor } from './stories.tsx';

export const AUDIENCES = ['everybody', 'students'] as const;

const LAPTOP = { width: 1366, height: 768 };

export const PHONE = { width: 390, height: 800 };

export const PROJECTOR = { width: 1920, height: 1080 };

export const URL_OF_SITE = 'https://example.org/raft/';

export const PRIMER = `stories/${tenMinutes.id}`;

/** The number of elements that lie wholly in the window. */
function countOnScreen(elements: Locator): Promise<number> {
  return elements.evaluateAll((all) => {
    return all.filter((element) => {
      const { top, bottom, left, right, width } = element.getBoundingClientRect();
      const frame = frameElement?.getBoundingClientRect().top ?? 0;
      const end = Math.min(innerHeight, parent.innerHeight - frame);
      return width > 0 && top >= 0 && left >= 0 && bottom <= end && right <= innerWidth;
    }).length;
  });
}

/** The texts in an element that are drawn with fewer pixels than `least`, or outside the window. */
function unreadable(root: Locator, least: number): Promise<readonly string[]> {
  return root.evaluate(async (element, least) => {
    // A new size of the picture takes effect in the next frame.
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    return [...element.querySelectorAll(':not(title, option, h1)')].flatMap((one) => {
      const hasText = [...one.childNodes].some((node) => node instanceof Text && node.data.trim());
      if (!(hasText || one.matches('select')) || !one.checkVisibility()) return [];
      const { a = 1, b = 0 } = (one instanceof SVGGraphicsElement && one.getScreenCTM()) || {};
      const size = Number.parseFloat(getComputedStyle(one).fontSize) * Math.hypot(a, b);
      const { left, right, bottom } = one.getBoundingClientRect();
      const isInside = left >= 0 && right <= innerWidth && bottom <= innerHeight;
      return size >= least && isInside
        ? []
        : `${one.textContent}: ${size} px at ${left}, ${bottom}`;
    });
  }, least);
}

export const folder = mkdtempSync(join(tmpdir(), 'raft-lab-first-'));

let server: Server;

let browser: Browser;

export let page: Page;

export const inFrame = (selector: string): Locator => page.frameLocator('iframe').locator(selector);

export async function open(path: string): Promise<void> {
  await page.goto(`${addressOf(server)}${path}.html`);
  await inFrame('[data-server]').first().waitFor();
}

/** @param pages - Each page with its number of servers. */
export async function expectOnScreen(pages: readonly (readonly [string, number])[]): Promise<void> {
  for (const [path, servers] of pages) {
    await open(path);
    for (const size of [PHONE, LAPTOP]) {
      await page.setViewportSize(size);
      const message = `${path} at ${size.width}`;
      for (const part of ['[data-server]', '[aria-label=Logs] tbody tr']) {
        const count = () => countOnScreen(inFrame(part));
        await expect.poll(count, { message, timeout: 240_000 }).toBe(servers);
      }
      const controls = ':is(button, select):visible';
      const buttons = (await page.locator(controls).count()) + (await inFrame(controls).count());
      expect(buttons, message).toBeLessThanOrEqual(8);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(size.width);
    }
  }
}

export async function expectAccessible(paths: readonly string[]): Promise<void> {
  for (const [at, path] of paths.entries()) {
    await page.setViewportSize(at % 2 === 0 ? PHONE : LAPTOP);
    await page.emulateMedia({ colorScheme: at % 4 < 2 ? 'light' : 'dark' });
    await open(path);
    expect(await brokenRules(page), path).toEqual([]);
  }
}

/** Presses PageDown up to the last scene, which has this button. Returns the number of scenes. */
export async function present(last: string, least: number): Promise<number> {
  for (let scenes = 1; ; scenes++) {
    expect(await unreadable(inFrame('main'), least), `${page.url()}, ${scenes}`).toEqual([]);
    if (await inFrame(`button:text-is("${last}")`).isVisible()) return scenes;
    await page.keyboard.press('PageDown');
  }
}

export function serveFirstScreens(audiences: readonly SiteAudience[] = AUDIENCES): void {
  beforeAll(async () => {
    for (const audience of audiences) {
      const out = join(folder, audience);
      const [home, parts] = [await homeFor(audience), [await storiesFor(audience, out)]];
      const url = audience === 'everybody' ? URL_OF_SITE : undefined;
      await buildSite(out, { home, parts, hasApi: false, url });
    }
    server = await startSiteServer(folder);
    browser = await openBrowser();
    page = await openPage(browser, { bypassCSP: true, reducedMotion: 'reduce' });
  });
  afterAll(async () => {
    await browser.close();
    server.closeAllConnections();
    server.close();
    rmSync(folder, { recursive: true });
  });
}
