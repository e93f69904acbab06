import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { sample } from '../../grade/formats/samples.test-helper.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { replayHint } from '../../run/report/replay-hint.ts';
import { openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { newFolder } from '../samples.test-helper.ts';
import { failuresPage, WHERE_TO_REPLAY } from './failures-page.tsx';

async function checkReplay(): Promise<void> {
  const code = 'submissions/Ada L/code';
  const failures = failuresOf(sample().labs.flatMap(({ scenarios }) => scenarios)).map(
    ({ scenario, result: run }) => ({
      scenario,
      run,
      replay: replayHint(code, run),
      recording: null,
    }),
  );
  const results = join(newFolder(), "it's $& 100%");
  const file = join(results, code, '../failures.html');
  mkdirSync(join(results, code), { recursive: true });
  writeFileSync(file, failuresPage({ id: 'Ada L', problem: null, labs: sample().labs, failures }));
  const browser = await openBrowser();
  try {
    const page = await openPage(browser);
    await page.goto(pathToFileURL(file).href);
    expect(await page.getByText(WHERE_TO_REPLAY).isHidden()).toBe(true);
    const text = (await page.locator('main').textContent()) ?? '';
    const [, word] = /npx raft-lab grade (.*) --scenario/.exec(text) ?? [];
    expect((await execa('sh', ['-c', `printf %s ${word}`])).stdout).toBe(join(results, code));
  } finally {
    await browser.close();
  }
}

withBrowser('the page with all failures', () => {
  it('puts the path of the results folder into the replay commands', checkReplay);

  it('gives the focus to the scenario that a link names, also if it has no run', async () => {
    const { labs } = sample();
    const { id = '' } = labs[0]?.scenarios.find(({ verdict }) => verdict !== 'passed') ?? {};
    const file = join(newFolder(), 'failures.html');
    writeFileSync(file, failuresPage({ id: 'ada', problem: null, labs, failures: [] }));
    const browser = await openBrowser();
    try {
      const page = await openPage(browser);
      await page.goto(`${pathToFileURL(file).href}#${id}`);
      expect(await page.locator('span:focus').getAttribute('id')).toBe(id);
    } finally {
      await browser.close();
    }
  });
});
