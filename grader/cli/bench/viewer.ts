/** Measures the pages of the viewer in Chromium: how large they are, and how fast they open and respond. */
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { temporaryFolder } from '../../grade/process/cleanup.ts';
import { failedRun } from '../../mutants/failed-run.ts';
import { mutants } from '../../mutants/mutants.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { Cluster } from '../../sim/cluster.ts';
import { CALM } from '../../sim/network.ts';
import type { RunInfo, TraceEvent } from '../../trace/event.ts';
import { traceText } from '../../trace/file.ts';
import { recorderPage, viewerFile } from '../../viewer/bundles/viewer-files.ts';
import type { FlightTraces } from '../../viewer/recorder/flight.ts';
import { openBrowser } from '../common/browser.ts';
import { inKit } from '../places.ts';
import { addressOf } from '../servers/page-server.ts';
import { startPlayServer } from '../servers/play-server.ts';
import { type Measured, SPREAD_HEADING, spreadLine } from './spread.ts';

/** The lengths of the runs that are opened, in events. */
const LENGTHS = [5_000, 50_000];
/** The time between two commands of a client in these runs, in virtual microseconds. */
const PAUSE = 20_000;
/** The number of times that the cursor moves, for each run. */
const MOVES = 100;
/** The number of frames of the ring that are measured. */
const FRAMES = 600;
/** The number of times that a bug is introduced and fixed. */
const SAVES = 10;

export async function* measureViewer(): AsyncGenerator<string> {
  const empty = gzipSync(await viewerFile('grader/viewer/recorder/recorder.tsx')).length;
  yield `${(empty / 1000).toFixed(0)} KB for a page without data, compressed`;
  const folder = temporaryFolder();
  yield SPREAD_HEADING;
  yield spreadLine('KB for the page of a failure, over all mutants', await sizesOfPages());
  const browser = await openBrowser();
  try {
    for (const length of LENGTHS)
      yield* openLongRun(browser, join(folder, `${length}.html`), length);
    yield await ringCost(browser);
    yield spreadLine('ms from a saved file to the new picture', await savesOf(browser, folder));
  } finally {
    await browser.close();
  }
}

async function sizesOfPages(): Promise<readonly Measured[]> {
  const sizes: Measured[] = [];
  for (const mutant of mutants) {
    const failed = await failedRun(mutant);
    if (failed === null) continue;
    const { result, recording } = failed;
    const shortest = shortestRun(result, failed);
    const page = await pageOf({
      shortest: shortest && traceText(recordingOf(shortest)),
      whole: traceText({ ...recording, ended: result }),
    });
    sizes.push({ name: mutant.id, value: page.length / 1000 });
  }
  return sizes;
}

function pageOf(traces: FlightTraces): Promise<string> {
  return recorderPage({ title: 'A run', story: '', specification: [], replay: null, traces });
}

async function* openLongRun(
  browser: Browser,
  file: string,
  length: number,
): AsyncGenerator<string> {
  await writeFile(file, await pageOf({ shortest: null, whole: await longRun(length) }));
  const page = await browser.newPage();
  const processorTime = await processorTimeOf(page);
  await page.goto(pathToFileURL(file).href);
  await page.getByRole('heading', { level: 1 }).waitFor();
  const opened = await processorTime();
  yield `${opened.toFixed(0).padStart(9)} ms of processor time to open ${length} events`;
  const moves: Measured[] = [];
  let before = opened;
  for (let move = 1; move <= MOVES; move++) {
    await page.keyboard.press('ArrowLeft');
    const now = await processorTime();
    moves.push({ name: `${move}`, value: now - before });
    before = now;
  }
  yield spreadLine(`ms of processor time for a step of the cursor, ${length} events`, moves, 1);
  await page.close();
}

/** The processor time for a frame of the playground's ring, while a leader of five servers sends heartbeats. */
async function ringCost(browser: Browser): Promise<string> {
  const server = await startPlayServer(inKit('reference'));
  const page = await browser.newPage();
  try {
    await page.goto(addressOf(server));
    await page.getByRole('button', { name: 'More' }).click();
    await page.getByRole('combobox').selectOption('5');
    await page.getByRole('button', { name: 'Let time run' }).click();
    await page.locator('[data-role=leader]').first().waitFor();
    const processorTime = await processorTimeOf(page);
    const before = await processorTime();
    await page.evaluate(
      `(async () => { for (let n = 0; n < ${FRAMES}; n++) await new Promise(requestAnimationFrame); })()`,
    );
    const each = ((await processorTime()) - before) / FRAMES;
    return `${each.toFixed(1).padStart(9)} ms of processor time for a frame of the ring`;
  } finally {
    await page.close();
    server.closeAllConnections();
    server.close();
  }
}

/** Returns a function that returns the processor time of the page's main thread so far, in milliseconds. */
async function processorTimeOf(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN) * 1000;
  };
}

/** A run of the reference with five servers and a busy client. */
async function longRun(length: number): Promise<string> {
  const servers = ['s1', 's2', 's3', 's4', 's5'];
  const run: RunInfo = {
    scenario: 'bench',
    seed: 1,
    attempt: 1,
    servers,
    puppets: [],
    initial: servers,
  };
  const reference = load(await bundle(inKit('reference')));
  const events: TraceEvent[] = [];
  const cluster = new Cluster({
    run,
    weather: CALM,
    service: null,
    boot: () => reference.boot(),
    observe: (event) => events.push(event),
  });
  cluster.start();
  while (events.length < length) {
    const leader = cluster.machines.find(({ state }) => state?.role === 'leader');
    if (leader !== undefined)
      cluster.input(leader, { type: 'clientRequest', command: events.length });
    const until = cluster.now + PAUSE;
    while (cluster.advance(until)); // Each call processes one event.
  }
  return traceText({ run, events, ended: null });
}

/** The times until the playground shows a bug that was just saved, and until it shows the fix. */
async function savesOf(browser: Browser, folder: string): Promise<readonly Measured[]> {
  for (const part of ['reference', 'skeleton/contract']) {
    await cp(inKit(part), join(folder, part), { recursive: true });
  }
  const server = await startPlayServer(join(folder, 'reference'));
  try {
    const page = await browser.newPage();
    await page.goto(addressOf(server));
    await page.getByRole('button', { name: 'Lanes' }).click();
    for (const name of ['Time out: s1', 's1 → s2 vote?', 's2 → s1 vote']) {
      await page.getByRole('button', { name, exact: true }).click();
    }
    const file = join(folder, 'reference/election.ts');
    const right = await readFile(file, 'utf8');
    const wrong = right.replace('votedFor: env.id', 'votedFor: null');
    const times: Measured[] = [];
    for (let save = 1; save <= SAVES; save++) {
      for (const [code, heading] of [
        [wrong, /^✗/],
        [right, 'Your Raft, step by step'],
      ] as const) {
        const from = performance.now();
        await writeFile(file, code);
        await page.getByRole('heading', { name: heading }).waitFor();
        times.push({ name: `${save}`, value: performance.now() - from });
      }
    }
    return times;
  } finally {
    server.closeAllConnections();
    server.close();
  }
}
