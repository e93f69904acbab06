import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openBrowser } from '../../cli/common/browser.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startSiteServer } from '../../cli/servers/site-server.ts';
import { brokenRules, openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { tenMinutes } from '../../viewer/primer/ten-minutes.ts';
import { undefinedWords } from '../../viewer/primer/words.test-helper.ts';
import { stories } from '../../viewer/stories/index.ts';
import { homeFor } from './home.tsx';
import { buildSite } from './site.ts';
import { storiesFor } from './stories.tsx';

const AUDIENCES = ['everybody', 'students'] as const;
const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 800 };
const PROJECTOR = { width: 1920, height: 1080 };
const URL_OF_SITE = 'https://example.org/raft/';
const PRIMER = `stories/${tenMinutes.id}`;
/** Each page with its number of servers. */
const PAGES: readonly (readonly [string, number])[] = [
  ['index', 5],
  [PRIMER, 5],
  ...stories.map(({ id, servers }) => [`stories/${id}`, servers.length] as const),
];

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

withBrowser('the first screens of the site', () => {
  describe('the home page and the stories', () => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-lab-first-'));
    let server: Server;
    let browser: Browser;
    let page: Page;
    beforeAll(async () => {
      for (const audience of AUDIENCES) {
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
    const inFrame = (selector: string): Locator => page.frameLocator('iframe').locator(selector);
    async function open(path: string): Promise<void> {
      await page.goto(`${addressOf(server)}${path}.html`);
      await inFrame('[data-server]').first().waitFor();
    }

    it.each(AUDIENCES)(
      'show all servers and logs, and at most eight buttons, to %s',
      async (to) => {
        for (const [path, servers] of PAGES) {
          await open(`${to}/${path}`);
          for (const size of [PHONE, LAPTOP]) {
            await page.setViewportSize(size);
            const message = `${path} at ${size.width}`;
            for (const part of ['[data-server]', '[aria-label=Logs] tbody tr']) {
              const count = () => countOnScreen(inFrame(part));
              await expect.poll(count, { message, timeout: 240_000 }).toBe(servers);
            }
            const controls = ':is(button, select):visible';
            const buttons =
              (await page.locator(controls).count()) + (await inFrame(controls).count());
            expect(buttons, message).toBeLessThanOrEqual(8);
            expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(size.width);
          }
        }
      },
    );

    it('break no rule of accessibility', async () => {
      const paths = ['students/index', ...PAGES.map(([path]) => `everybody/${path}`)];
      for (const [at, path] of paths.entries()) {
        await page.setViewportSize(at % 2 === 0 ? PHONE : LAPTOP);
        await page.emulateMedia({ colorScheme: at % 4 < 2 ? 'light' : 'dark' });
        await open(path);
        expect(await brokenRules(page), path).toEqual([]);
      }
    });

    it('let a student read the primer by keyboard, and draw no word before it is defined', async () => {
      await page.setViewportSize(PHONE);
      await open(`students/${PRIMER}`);
      const button = inFrame('button.main').first();
      await button.focus();
      const defined: string[] = [];
      while ((await button.textContent()) !== 'Build it yourself') {
        defined.push(...(await inFrame('dfn').allTextContents()).map((word) => `*${word}*`));
        const drawn = (await inFrame('.ring-view').textContent()) ?? '';
        expect(undefinedWords(drawn, defined), defined.at(-1)).toEqual([]);
        await page.keyboard.press('Enter');
      }
      expect(defined).toContain('*replicated state machine*');
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      await inFrame('button:text("A split vote")').click();
      await page.waitForURL(/stories\/split-vote/);
    });

    /** Presses PageDown up to the last scene, which has this button. Returns the number of scenes. */
    async function present(last: string, least: number): Promise<number> {
      for (let scenes = 1; ; scenes++) {
        expect(await unreadable(inFrame('main'), least), `${page.url()}, ${scenes}`).toEqual([]);
        if (await inFrame(`button:text-is("${last}")`).isVisible()) return scenes;
        await page.keyboard.press('PageDown');
      }
    }

    it('take PageDown without a click, and lead from a full screen of large text to the lab', async () => {
      await page.setViewportSize(PROJECTOR);
      await open(`students/${PRIMER}`);
      await page.keyboard.press('PageDown');
      await inFrame('text=We start with one').waitFor();
      await page.keyboard.press('PageUp');
      await page.keyboard.press('f');
      await inFrame('[aria-label="Exit full screen"]').waitFor();
      expect(await present('Build it yourself', 20)).toBe(await page.locator('.scenes li').count());
      await page.route('**/lab.html', (route) => route.fulfill({ contentType: 'text/html' }));
      await inFrame('button.main').click();
      await page.waitForURL(/students\/lab\.html$/);
    });

    it('have large text in the full screen of the story with the most servers', async () => {
      await page.setViewportSize(PROJECTOR);
      await open('students/stories/figure-7');
      await inFrame('[aria-label="Full screen"]').click();
      await inFrame('[aria-label="Exit full screen"]').waitFor();
      expect(await present('End', 20)).toBe(6);
      await page.keyboard.press('f');
      await inFrame('[aria-label="Full screen"]').waitFor();
    });

    it('have no text under 11 px in any scene on a phone', async () => {
      await page.setViewportSize(PHONE);
      for (const { id, scenes } of stories) {
        await open(`students/stories/${id}`);
        expect(await present('End', 11)).toBe(scenes.length);
      }
      await open(`students/${PRIMER}`);
      await present('Build it yourself', 11);
    });

    it('let a student crash the leader on the home page, and watch a command get lost', async () => {
      await open('students/index');
      expect(await inFrame('[data-server][role=button]').count()).toBe(1);
      await inFrame('[data-role=leader][data-server]').click();
      await inFrame('text=/s1 is down, but s[2-5] leads/').waitFor();
      expect(await page.locator('del').allTextContents()).toEqual(['x + 1']);
      await page.getByRole('link', { name: 'See it happen' }).click();
      const run = page.frameLocator('dialog iframe');
      for (let scene = 1; scene < 5; scene++) await run.locator('button.main').click();
      await run.getByText('that command is gone').waitFor();
    });

    it('have tags for link previews, with an image if the address of the site is known', () => {
      const tagsOf = (path: string): Record<string, string> => {
        const html = readFileSync(join(folder, `${path}.html`), 'utf8');
        const tags = html.matchAll(/<meta property="og:(\w+)" content="(.*?)"/g);
        return Object.fromEntries([...tags].map((tag) => tag.slice(1)));
      };
      expect(tagsOf(`everybody/${PRIMER}`)).toMatchObject({
        title: 'Raft in ten minutes',
        url: `${URL_OF_SITE}${PRIMER}.html`,
        image: `${URL_OF_SITE}assets/preview.png`,
      });
      expect(existsSync(join(folder, 'everybody/assets/preview.png'))).toBe(true);
      expect(Object.keys(tagsOf('students/index'))).toEqual([
        'type',
        'site_name',
        'title',
        'description',
      ]);
    });
  });
});
