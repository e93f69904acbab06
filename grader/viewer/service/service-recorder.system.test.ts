import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import type { ServiceRecording } from '../../service/event.ts';
import {
  appendedTwice,
  neverAnswered,
  staleRead,
} from '../../service/report/failures.test-helper.ts';
import { packetOf } from '../../service/report/moments.ts';
import { serviceTraceText } from '../../service/trace/lines.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { recorderPage } from '../bundles/viewer-files.ts';
import { boxAround, overlapArea } from '../drawing/arrows.ts';
import { barText } from './marks.ts';
import { packetArrows } from './packet-arrows.ts';
import { endOf, selectCalls, selectEvents, serviceFilmOf } from './service-film.ts';
import { markY, positionOf, serviceLayoutOf, textWidth } from './service-layout.ts';

it('gives each call room for its words, and keeps the order of all events', () => {
  for (const film of [staleRead(), appendedTwice(), neverAnswered(true)].map(serviceFilmOf)) {
    for (const selection of [selectEvents(film, ''), selectCalls(film, '')]) {
      const layout = serviceLayoutOf(selection);
      const places = layout.columns.map(({ x }) => x);
      expect(places).toEqual([...new Set(places)].sort((one, other) => one - other));
      expect(selection.calls).not.toEqual([]);
      for (const call of selection.calls) {
        const room = positionOf(layout, endOf(call)) - positionOf(layout, call.calledAt);
        expect(room).toBeGreaterThan(textWidth(barText(call)));
      }
    }
  }
});

it('moves the label of a packet off the label of another one', () => {
  const layout = serviceLayoutOf(selectEvents(serviceFilmOf(staleRead()), ''));
  // The same packet arrives twice in one column.
  const twin = layout.columns
    .filter(({ moment }) => packetOf(moment.event) !== undefined && moment.event.kind === 'service')
    .slice(0, 1)
    .map((column) => ({ ...column, moment: { ...column.moment, isDuplicate: true } }));
  const arrows = packetArrows({ ...layout, columns: [...twin, ...twin] }, 0, layout.width);
  const boxes = arrows.map(({ textAt, text }) => boxAround(textAt, text));
  expect(boxes.map((box, at) => overlapArea(box, boxes.slice(0, at)))).toEqual([0, 0]);
});

it('ends a lost packet nearer to its receiver than to any other lane', () => {
  const layout = serviceLayoutOf(selectEvents(serviceFilmOf(staleRead()), ''));
  const column = layout.columns[0] ?? expect.fail();
  const nodes = [...layout.lanes.keys()];
  for (const from of nodes) {
    for (const to of nodes.filter((node) => node !== from)) {
      const event = { kind: 'lost', n: 1, at: 0, packet: { from, to, body: null } } as never;
      const columns = [{ ...column, moment: { ...column.moment, event } }];
      const [{ end } = expect.fail()] = packetArrows({ ...layout, columns }, 0, layout.width);
      const distance = (node: string) => Math.abs((markY(layout, node) ?? 0) - end.y);
      expect(nodes.toSorted((one, other) => distance(one) - distance(other))[0]).toBe(to);
    }
  }
});

withBrowser('the flight recorder of lab 3', () => {
  describe('the flight recorder of lab 3, without a network', () => {
    let browser: Browser;
    let page: Page;
    const errors: string[] = [];
    beforeAll(async () => {
      browser = await openBrowser();
      page = await openPage(browser, { bypassCSP: true, offline: true });
      page.on('pageerror', (error) => errors.push(error.message));
    });
    afterAll(() => browser.close());

    async function open(run: ServiceRecording): Promise<void> {
      const [file, trace] = [join(temporaryFolder(), 'run.html'), serviceTraceText(run)];
      const about = { title: '3B.1', story: 'A story.', specification: [], replay: null };
      writeFileSync(
        file,
        await recorderPage({ ...about, traces: { shortest: trace, whole: trace } }),
      );
      await page.goto(pathToFileURL(file).href);
      await page.getByRole('heading', { level: 1 }).waitFor();
    }
    const textsOf = (selector: string): Promise<string[]> =>
      page.locator(selector).allTextContents();
    const step = (text: string): Promise<void> =>
      page.locator('.step h2', { hasText: text }).waitFor();

    it('marks the impossible reply, and leads back to its cause by keyboard', async () => {
      await open(staleRead());
      expect(await textsOf('.names b')).toEqual(['c1', 'c2', 's1', 's2', 's3']);
      await page.locator('.call.failed').waitFor();
      expect(await textsOf('.call.failed text')).toEqual([
        'get("x") → null',
        'impossible: it must return "a"',
      ]);
      expect(await textsOf('.call.suspect text')).toEqual(['put("x", "a") → null', 'missed?']);
      await page.keyboard.press('c');
      await step("s1 (leader, term 1) gets c1's packet");
      expect(await textsOf('tbody tr')).toEqual([
        's1leader10',
        's2leader21put("x", "a")2',
        's3follower20put("x", "a")2',
      ]);
      await page.getByRole('searchbox').fill('applies');
      await page.keyboard.press('Enter');
      await step('applies entry 1');
      await page.getByRole('button', { name: 'Cause' }).click();
      await step("gets c2's packet");
      expect(await brokenRulesInLightAndDark(page)).toEqual([]);
      await page.keyboard.press('2');
      await step('4 of 4');
      expect([await textsOf('.packet'), errors]).toEqual([[], []]);
    });

    it('shows the lanes of the failure among many clients, and follows the cursor', async () => {
      const lane = (name: string) => page.getByTitle(name, { exact: true });
      await open(staleRead(30));
      await expect.poll(() => isInView(...['c1', 'c2', 's1', 's2', 's3'].map(lane))).toBe(true);
      await page.getByRole('searchbox').fill('"reads-once-11"');
      await page.keyboard.press('Enter');
      await expect.poll(() => isInView(lane('"reads-once-11"'))).toBe(true);
      const [long, short] = await Promise.all(
        ['"reads-once-11"', 'c1'].map((name) => lane(name).boundingBox()),
      );
      expect(long?.height).toBe(short?.height);
    });

    it('fits a phone, and shows values as text', async () => {
      await page.setViewportSize({ width: 360, height: 700 });
      await open(appendedTwice('<img src=x>'));
      await page.locator('.call.failed', { hasText: 'append("x", "<img src=x>") → 22' }).waitFor();
      expect(await page.locator('img').count()).toBe(0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
      expect(errors).toEqual([]);
    });
  });
});
