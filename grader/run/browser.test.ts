import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { TEST_ALL } from '../all-cases.test-helper.ts';
import { openPage, withBrowser } from '../browser.test-helper.ts';
import { openBrowser } from '../cli/common/browser.ts';
import { hashesOfRuns } from './every-scenario.test-helper.ts';

/** All scenarios with up to three seeds, or one in forty with one. */
const [EVERY, SEEDS] = TEST_ALL ? [1, 3] : [40, 1];

/** The engine with all labs and the reference, as a script for a page. esbuild refuses every import from Node. */
async function pageScript(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('./every-scenario.test-helper.ts', import.meta.url))],
    bundle: true,
    write: false,
    platform: 'browser',
    format: 'iife',
    globalName: 'engine',
    logLevel: 'silent',
  });
  return outputFiles[0]?.text ?? '';
}

it('the engine, the labs and the reference import nothing from Node', async () => {
  expect(await pageScript()).toContain('hashesOfRuns');
});

withBrowser('the engine in a browser', () => {
  it.runIf(TEST_ALL)('every scenario has the same events in a browser as in Node', async () => {
    const browser = await openBrowser();
    try {
      const page = await openPage(browser);
      await page.addScriptTag({ content: await pageScript() });
      const inBrowser = await page.evaluate(`engine.hashesOfRuns(${EVERY}, ${SEEDS})`);
      expect(inBrowser).toEqual(hashesOfRuns(EVERY, SEEDS));
    } finally {
      await browser.close();
    }
  });
});
