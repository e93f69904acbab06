/**
 * Makes the pictures of this folder, except for the diagrams of the handouts, whose SVG is their source, and
 * `editor.png`. That is a screenshot of VS Code with the extension Vitest, which must show no line of a solution.
 *
 * Usage: npx tsx docs/images/make.ts [demo] [lab ...] (needs Chromium and ffmpeg)
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { wrongRaftLines } from '../../grader/cli/submission/demo-run.ts';
import { failedRun } from '../../grader/mutants/failed-run.ts';
import { mutants } from '../../grader/mutants/mutants.ts';
import { shortestRun } from '../../grader/run/search/shortest-run.ts';
import { recordingOf } from '../../grader/run/search/shrink.ts';
import { openBrowser } from '../../grader/testing/chromium.test-helper.ts';
import { traceText } from '../../grader/trace/file.ts';
import { recorderPage } from '../../grader/viewer/bundles/viewer-files.ts';

/** The wrong Raft whose failed run each lab's handout shows. */
const RAFTS = {
  '2A': 'append-frees-the-vote',
  '2B': 'commits-older-terms-by-counting',
  '2C': 'votes-before-it-persists',
  '2D': 'installs-old-snapshots',
  '2E': 'first-servers-commit',
  '2F': 'target-is-behind',
  '2G': 'commit-counts-only-new-voters',
  '2H': 'acks-before-its-write',
};
const WIDTH = 1280;
/** A filter of ffmpeg. With 256 colours, a picture has less than half the size, and every students' folder has them. */
const PALETTE = 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none';

async function pageFor(id: string): Promise<string> {
  const mutant = mutants.find((one) => one.id === id);
  const failed = mutant === undefined ? null : await failedRun(mutant);
  const shortest = failed === null ? null : shortestRun(failed.result, failed);
  if (failed === null || shortest === null) throw new Error(`${id} breaks no rule in a short run`);
  const { scenario, seed } = failed.result;
  return recorderPage({
    title: `${scenario}, seed ${seed}`,
    story: '',
    specification: [],
    replay: null,
    traces: { shortest: traceText(recordingOf(shortest)), whole: null },
  });
}

/** The path of the page that the demo writes. The README shows it. */
async function demoPage(): Promise<string> {
  const [, path] = /(\S+\.html)$/.exec((await wrongRaftLines())?.at(-1) ?? '') ?? [];
  if (path === undefined) throw new Error('the demo has no picture');
  return path;
}

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-pictures-'));
const browser = await openBrowser();
const chosen = process.argv.slice(2);
const pages = new Map<string, string>();
if (chosen.length === 0 || chosen.includes('demo')) pages.set('demo', await demoPage());
for (const [lab, id] of Object.entries(RAFTS)) {
  if (chosen.length > 0 && !chosen.includes(lab)) continue;
  const file = join(folder, `${lab}.html`);
  writeFileSync(file, await pageFor(id));
  pages.set(lab, file);
}
for (const [name, file] of pages) {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 720 } });
  await page.goto(pathToFileURL(file).href);
  await page.getByRole('heading', { level: 1 }).waitFor();
  // Only the demo has code. Its picture goes only where the reference is too.
  const bottom = await page.locator('.below, .event-code').last().boundingBox();
  const height = Math.ceil((bottom?.y ?? 0) + (bottom?.height ?? 0));
  const clip = { x: 0, y: 0, width: WIDTH, height };
  const input = await page.screenshot({ fullPage: true, clip });
  const picture = fileURLToPath(new URL(`${name}.png`, import.meta.url));
  await execa({ input })`ffmpeg -y -i - -vf ${PALETTE} ${picture}`;
}
await browser.close();
rmSync(folder, { recursive: true });

if (chosen.length === 0) {
  await import('./film.ts');
  const cwd = fileURLToPath(new URL('.', import.meta.url));
  await execa({ cwd, preferLocal: true })`tsx ../examples/figure16.mts ../../reference`;
}
