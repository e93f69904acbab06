import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { openBrowser } from '../../cli/common/browser.ts';
import { describeFailure, playScenario } from '../../grade/local/in-process.ts';
import { ROOT } from '../../grade/root.ts';
import { bundle } from '../../grade/sandbox/bundle.ts';
import { load } from '../../grade/sandbox/load.ts';
import { editsOf } from '../../mutants/mutant.ts';
import { labWith, scenarioIn } from '../../run/lab.ts';
import { failuresOf } from '../../run/report/failures.ts';
import {
  brokenRulesInLightAndDark,
  openPage,
  withBrowser,
} from '../../testing/browser.test-helper.ts';
import { recorderPage } from '../bundles/viewer-files.ts';
import { flightOf } from './flight.ts';

const MARKUP = '</script><img src=x>';

/** The picture of a Raft that grants every vote. */
async function picture(isLong = false): Promise<string> {
  const edits = [editsOf('election.ts')('const grant = ', `const grant = '${MARKUP}' !== '' || `)];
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

withBrowser('the code in a picture', () => {
  it('follows the selected event, stays text, and fits a phone', async ({ onTestFinished }) => {
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await openPage(browser, { bypassCSP: true, offline: true });
    await page.goto(await picture());
    const code = page.getByRole('region', { name: /^Your code in event/ });
    const open = code.locator('details[open]');
    await expect
      .poll(() => open.first().textContent())
      .toMatch(/^handleRequestVoteRequest election/);
    expect(await code.locator('li.ran', { hasText: MARKUP }).count()).toBe(1);
    expect(await code.locator('img').count()).toBe(0);
    expect(await code.locator('details:not([open])').count()).toBeGreaterThan(0);
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);

    await page.setViewportSize({ width: 360, height: 640 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

    const heading = await code.getByRole('heading').textContent();
    await page.keyboard.press('Home');
    await expect.poll(() => code.getByRole('heading').textContent()).not.toBe(heading);
    await page.keyboard.press('2');
    await page.getByText('To see your code, choose the shortest run.').waitFor();

    // A run that is too long to draw still has the events of its report.
    await page.goto(await picture(true));
    expect(await code.getByRole('heading').textContent()).toBe(heading);
    await page.getByRole('button').first().press('Enter');
    await expect.poll(() => code.getByRole('heading').textContent()).not.toBe(heading);
    expect(await brokenRulesInLightAndDark(page)).toEqual([]);
  });
});
