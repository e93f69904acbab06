import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import type { Page } from '../../../.ci/tools/playwright.ts';
import { labs } from '../../../labs/index.ts';
import { editsOf } from '../../mutants/mutant.ts';
import { labWith, scenarioIn } from '../../run/lab.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { ROOT } from '../../sandbox/root.ts';
import {
  brokenRulesInLightAndDark,
  isInView,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { describeFailure, playScenario } from '../../worker/local/in-process.ts';
import { recorderPage } from '../bundles/viewer-files.ts';
import { flightOf } from './flight.ts';

const MARKUP = '</script><img src=x>';

const GRANTS_ALL = `const grant = '${MARKUP}' !== '' || `;
/** Its named line is far down in its function. */
const GRANTS_NONE = `${'// No call of lastIndex.\n'.repeat(60)}const grant = m.term < 0 && `;

/** The picture of a Raft that decides its votes in this way. */
async function picture(grant: string, isLong = false): Promise<string> {
  const edits = [editsOf('election.ts')('const grant = ', grant)];
  const subject = load(await bundle(join(ROOT, 'reference'), { edits, isQuoted: true }));
  const [lab, submission] = [
    labWith(labs, '2A.11'),
    { folder: '.', subject, specification: () => null },
  ];
  const [failure] = failuresOf([playScenario(lab, scenarioIn(labs, '2A.11'), submission, 1)]);
  const { details, traces } = describeFailure(failure ?? expect.fail('it passes'), lab, submission);
  const file = join(mkdtempSync(join(tmpdir(), 'raft-lab-code-')), 'run.html');
  writeFileSync(
    file,
    await recorderPage(flightOf(details, isLong ? { shortest: null, whole: null } : traces)),
  );
  return pathToFileURL(file).href;
}

async function onLaptop(address: string): Promise<Page> {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const viewport = { width: 1366, height: 768 };
  const page = await openPage(browser, { bypassCSP: true, offline: true, viewport });
  await page.goto(address);
  return page;
}

withBrowser('the code in a picture', () => {
  it('opens at the named line, beside the run and below the cause of a stall', async () => {
    const page = await onLaptop(await picture(GRANTS_NONE));
    expect(await page.locator('h1').textContent()).toMatch(
      /^✗ In #\d+, s\d did not give its free vote/,
    );
    for (const sentence of [
      'did not give its free vote',
      /^Expected /,
      'Look at',
      'only to the course staff',
    ])
      expect(await page.getByText(sentence).count(), `${sentence}`).toBe(1);
    const named = page.locator('li.named', { hasText: 'const grant' });
    const cursor = page.locator('.lanes .ring');
    await expect.poll(() => isInView(named, cursor, page.locator('.step h2'))).toBe(true);
    expect(await page.locator('li:has-text("No call of") a').count()).toBe(0);

    await page.locator('.event-code summary').last().scrollIntoViewIfNeeded();
    expect([await isInView(named), await isInView(cursor)]).toEqual([false, true]);
    await page.keyboard.press('ArrowLeft');
    await page.locator('.step .fault').waitFor({ state: 'detached' });
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => isInView(named, cursor)).toBe(true);

    await page.setViewportSize({ width: 360, height: 640 });
    await page.reload();
    await page.getByRole('button', { name: 'Your code' }).click();
    expect(await isInView(named, page.getByRole('button', { name: 'Next event' }))).toBe(true);
  });

  it('quotes the named line on the first screen of a phone, and links to its submission', async () => {
    const page = await onLaptop(
      `${await picture(GRANTS_NONE)}?submission=<ada>&scenario=2A.11&report=%23find%3Da`,
    );
    await page.setViewportSize({ width: 390, height: 750 });
    expect(await isInView(page.locator('.faulty-line', { hasText: 'const grant' }))).toBe(true);
    const back = page.getByRole('link', { name: '← <ada>' });
    expect(await back.getAttribute('href')).toBe('../failures.html?report=%23find%3Da#2A.11');
  });

  it('shows both named lines above the footer of a low window', async () => {
    const page = await onLaptop(await picture(GRANTS_NONE));
    await page.setViewportSize({ width: 1366, height: 640 });
    await page.reload();
    const named = page.locator('li.named');
    expect(await isInView(named.nth(0), named.nth(1))).toBe(true);
  });

  it('shows the cluster of a stall as a table, also on a phone', async () => {
    const page = await onLaptop(await picture(GRANTS_NONE));
    const cluster = page.locator('.stalled-cluster');
    await cluster.getByRole('columnheader', { name: 'timers' }).waitFor();
    expect(await cluster.innerText()).toMatch(/^The cluster .*election \d+ ms.*Messages .* sent /s);
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);
    await page.setViewportSize({ width: 360, height: 640 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  });

  it('begins with the handler in each event that the report does not blame', async () => {
    const page = await onLaptop(await picture(GRANTS_NONE));
    const first = page.locator('.event-code summary b').first();
    const handlers = new Set<string | null>();
    await first.waitFor();
    await page.keyboard.press('Home');
    for (let step = 0; step < 12; step++) {
      const isBlamed = (await page.locator('.event-code > p').count()) > 0;
      if (!isBlamed && (await first.count()) > 0) {
        handlers.add(await first.textContent());
        expect(await isInView(first)).toBe(true);
      }
      await page.keyboard.press('ArrowRight');
    }
    expect(handlers).toContain('electionTimeout');
    for (const name of handlers)
      expect(name).toMatch(/^(handle[A-Z]\w+|\w+Timeout|restart|clientRequest)$/);
  });

  it('leads to a called function and back, by keyboard', async () => {
    const page = await onLaptop(await picture(GRANTS_ALL));
    const call = page.locator('li.ran a').first();
    const name = await call.textContent();
    const called = page.locator(`details:has(b:text-is("${name}"))`);
    await called.evaluate((one) => one.removeAttribute('open'));
    await call.press('Enter');
    expect(await isInView(called.locator('li:focus'))).toBe(true);
    await called.getByRole('link', { name: 'handleRequestVoteRequest' }).press('Enter');
    expect(await isInView(call, page.locator(`li:focus a:text-is("${name}")`))).toBe(true);
  });

  it('follows the selected event, stays text, and fits a phone', async () => {
    const page = await onLaptop(await picture(GRANTS_ALL));
    const code = page.getByRole('region', { name: /^Your code in event/ });
    const open = code.locator('details[open]');
    await expect
      .poll(() => open.first().textContent())
      .toMatch(/^handleRequestVoteRequest election/);
    expect(await code.locator('li.ran', { hasText: MARKUP }).count()).toBe(1);
    expect(await code.locator('img').count()).toBe(0);
    expect(await open.count()).toBeGreaterThan(5);
    expect(await code.locator('details:not([open])').count()).toBe(0);
    await code.locator('summary').last().press('Enter');
    expect(await code.locator('details:not([open])').count()).toBe(1);
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);

    await page.setViewportSize({ width: 360, height: 640 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

    const heading = await code.getByRole('heading').textContent();
    await page.keyboard.press('Home');
    await expect.poll(() => code.getByRole('heading').textContent()).not.toBe(heading);
    await page.keyboard.press('2');
    await page.getByText('To see your code, choose the shortest run.').waitFor();

    // A run that is too long to draw still has the events of its report.
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.goto(await picture(GRANTS_ALL, true));
    expect(
      await isInView(code.locator('.named').first(), page.getByRole('button', { pressed: true })),
    ).toBe(true);
    expect(await code.getByRole('heading').textContent()).toBe(heading);
    await page.getByRole('button').first().press('Enter');
    await expect.poll(() => code.getByRole('heading').textContent()).not.toBe(heading);
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);
  });
});
