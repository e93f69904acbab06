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
      while ((await button.textContent()) !== 'More stories') {
        defined.push(...(await inFrame('dfn').allTextContents()).map((word) => `*${word}*`));
        const drawn = (await inFrame('.ring-view').textContent()) ?? '';
        expect(undefinedWords(drawn, defined), defined.at(-1)).toEqual([]);
        await page.keyboard.press('Enter');
      }
      expect(defined).toContain('*replicated state machine*');
      await page.keyboard.press('Enter');
      await inFrame('button:text("A split vote")').click();
      await page.waitForURL(/stories\/split-vote/);
    });

    it('let a student crash the leader on the home page, and watch a command get lost', async () => {
      await open('students/index');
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
