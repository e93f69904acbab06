import type { Server } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { addressOf } from '../cli/servers/page-server.ts';
import { startSiteServer } from '../cli/servers/site-server.ts';
import { readAnswers } from '../formal/exercises/answers.ts';
import { judgeExercise } from '../formal/exercises/judge.ts';
import { moduleWith, parse, source } from '../formal/exercises/judged.test-helper.ts';
import type { JobReport } from '../grade/jobs.ts';
import { zipped } from '../publish/handout/files.ts';
import { homeFor } from '../publish/site/home.tsx';
import { buildLabPage } from '../publish/site/labs.ts';
import { buildSite } from '../publish/site/site.ts';
import { storiesFor } from '../publish/site/stories.tsx';
import { fileOf } from '../run/lab.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { loadService } from '../sandbox/load/load-service.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { ROOT } from '../sandbox/root.ts';
import { readServiceTrace } from '../service/trace/file.ts';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import {
  type BrowserTab,
  OTHER_BROWSERS,
  type OtherBrowser,
  provideBrowser,
  STEP_MS,
} from '../testing/other-browsers.test-helper.ts';
import { describeExercise } from '../worker/describe-exercise.ts';
import { loaderOf } from '../worker/job-handler.ts';
import { doQuietly } from '../worker/local/do-quietly.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { raftRuns } from '../worker/raft-runs.ts';
import { serviceJobs } from '../worker/service-jobs.ts';
import { LAB_FILES, type SourceFiles } from './lab-site.ts';
import { filesIn } from './site.test-helper.ts';
import type { TlaJobs } from './tla/protocol.ts';
import { hashJob, outputsOfWorker } from './whole-lab.test-helper.ts';

const REFERENCE = join(ROOT, 'reference');
const FILES = await filesIn(REFERENCE);
const HEADLINE = '[aria-label=Result] h2';
const PATIENT = { timeout: STEP_MS, interval: 250 };

/** A statement at the start of a function of the reference, and the headline before its place. */
const MISTAKES = [
  ['a crash', '2A', 'quorum.ts', 'isQuorum', '(servers as any).nothing.here;', 'throws TypeError'],
  ['an endless loop', '2A', 'election.ts', 'electionTimeout', 'for (;;) {}', 'never returns'],
  [
    'a write to the state',
    '2A',
    'election.ts',
    'electionTimeout',
    '(state as any).currentTerm += 1;',
    'changes read-only data',
  ],
  [
    'a crash of a service',
    '3A',
    'service/client.ts',
    'startClient',
    '(null as any).here;',
    'throws TypeError',
  ],
] as const;

/**
 * The description of a service's run has its hash only in the trace. The trace of a scenario in `tooLong` exceeds
 * `TRACE_MAX`, so its runs are compared by their results and steps alone.
 */
const KINDS = [
  {
    lab: '2A',
    main: 'raft.ts',
    loader: loaderOf(load, raftRuns),
    program: LAB_FILES.reportWorker,
    traceUpTo: 0,
    tooLong: [],
  },
  {
    lab: '3A',
    main: 'kv.ts',
    loader: loaderOf(loadService, serviceJobs),
    program: LAB_FILES.kvWorker,
    traceUpTo: 100_000,
    tooLong: ['3A.13'],
  },
] as const;

function hashIn(report: JobReport): string {
  if (report.kind !== 'described') return expect.fail();
  return report.hash || (report.trace === null ? '' : readServiceTrace(report.trace).hash);
}

/** Every fourth scenario of a lab. A search that finds nothing has no run to hash. */
function someScenarios(lab: string) {
  const { scenarios } = allLabs.find(({ id }) => id === lab) ?? expect.fail();
  return scenarios.filter(({ search }, at) => search === undefined && at % 4 === 0);
}

/** Serves the students' home page, stories and lab page below a path, as GitHub Pages does. */
async function serveSite(): Promise<Server> {
  const folder = temporaryFolder();
  const out = join(folder, 'course');
  const [home, parts] = [await homeFor('students'), [await storiesFor('students', out)]];
  await buildSite(out, { home, parts, hasApi: false });
  await buildLabPage(out);
  return startSiteServer(folder);
}

/** The texts of the matching elements, in the page and in its frames of the same site. */
function textsOf(tab: BrowserTab, selector: string): Promise<string[]> {
  return tab.evaluate((selector) => {
    const frames = [...document.querySelectorAll('iframe')].map((one) => one.contentDocument);
    return [document, ...frames]
      .flatMap((one) => [...(one?.querySelectorAll(selector) ?? [])])
      .map(({ textContent }) => textContent);
  }, selector);
}

function waitForText(tab: BrowserTab, selector: string, text: string | RegExp): Promise<void> {
  return vi.waitFor(async () => expect(`${await textsOf(tab, selector)}`).toMatch(text), PATIENT);
}

/** Loads files as a zip, which starts a round. */
function loadZip(tab: BrowserTab, files: SourceFiles): Promise<boolean> {
  return tab.evaluate(
    (bytes) => {
      const picked = new DataTransfer();
      picked.items.add(new File([new Uint8Array(bytes)], 'raft.zip'));
      const input = document.querySelector('input[type=file]') as HTMLInputElement;
      input.files = picked.files;
      return input.dispatchEvent(new Event('change', { bubbles: true }));
    },
    [...zipped(new Map(Object.entries(files)))],
  );
}

/** Runs in the primer's page: presses the main button, or skips an animation, until the progress bar is full. */
async function readPrimer(): Promise<number> {
  const frame = document.querySelector('iframe')?.contentDocument as Document;
  const scenes = new Set<unknown>();
  while (frame.querySelector('progress')?.position !== 1) {
    const buttons = [...frame.querySelectorAll('button')];
    buttons.find((one) => one.matches('.main') || one.textContent === 'Skip')?.click();
    await new Promise((drawn) => setTimeout(drawn));
    scenes.add(frame.querySelector('.story-text')?.textContent);
  }
  return scenes.size;
}

/** Runs in the lab page: gives exercises to its judge of TLA+. */
async function judgeInPage([addresses, inputs]: readonly [
  typeof LAB_FILES,
  TlaJobs['judge'][0][],
]) {
  const worker = new Worker(addresses.tlaWorker, { type: 'module' });
  const ask = async (kind: keyof TlaJobs, input: unknown): Promise<unknown> => {
    worker.postMessage({ kind, input });
    const answer = new Promise<MessageEvent>((onmessage, onerror) =>
      Object.assign(worker, { onmessage, onerror }),
    );
    return (await answer).data;
  };
  const [grammar, runtime] = await Promise.all(
    [addresses.grammar, addresses.parserRuntime].map(async (address) => {
      const bytes = (await fetch(address)).body?.pipeThrough(new DecompressionStream('gzip'));
      return new Uint8Array(await new Response(bytes).arrayBuffer());
    }),
  );
  const source = await (await fetch(addresses.judgeSource)).json();
  await ask('start', { source, grammar, runtime });
  const answers: unknown[] = [];
  for (const input of inputs) answers.push(await ask('judge', input));
  worker.terminate();
  return JSON.stringify(answers);
}

const browsers: OtherBrowser[] = [];
for (const browser of shard(OTHER_BROWSERS, [])) {
  if (await provideBrowser(browser)) browsers.push(browser);
}

let serving: Promise<Server> | undefined;
afterAll(async () => (await serving)?.close().closeAllConnections());

describe.each(browsers)('$name', ({ name, open }) => {
  let tab: BrowserTab;
  let site: string;
  beforeAll(async () => {
    serving ??= serveSite();
    site = `${addressOf(await serving)}course/`;
    tab = await open();
    console.info(`${name} has the version ${tab.version}.`);
    return () => tab.close();
  }, LONG_MS);

  /** Opens the lab page with the skeleton. */
  async function openLab(lab: string): Promise<void> {
    await tab.goto(`${site}lab/LICENSES.txt`);
    await tab.evaluate(() => localStorage.clear(), null);
    await tab.goto(`${site}${LAB_FILES.page}#${lab}`);
    await waitForText(tab, HEADLINE, /^Next, write/);
  }

  it('draws the cluster of the home page', async () => {
    await tab.goto(site);
    await vi.waitFor(
      async () => expect(await textsOf(tab, '[data-server]')).toHaveLength(5),
      PATIENT,
    );
  });

  it('solves a puzzle of "Break Raft" by its hints', async () => {
    await tab.goto(`${site}break-raft.html#puzzle=late-request&moves=t3.t1`);
    await vi.waitFor(async () => {
      await tab.evaluate(() => {
        const hint = [...document.querySelectorAll('button')].find(
          (one) => one.textContent === 'Hint',
        );
        (document.querySelector<HTMLElement>('.is-suggested') ?? hint)?.click();
      }, null);
      expect(`${await textsOf(tab, '[aria-label=Lesson]')}`).toMatch('Raft’s rule prevents this');
    }, PATIENT);
  });

  it('plays the primer to its end', async () => {
    await tab.goto(`${site}stories/raft-in-ten-minutes.html`);
    await waitForText(tab, '.story-text', /\w/);
    expect(await tab.evaluate(readPrimer, null)).toBeGreaterThan(20);
  });

  it.each(KINDS)('gives the hashes and verdicts of Node.js in lab $lab', async (kind) => {
    await openLab(kind.lab);
    const jobs = someScenarios(kind.lab).map(({ id }) => hashJob(id, kind.traceUpTo));
    const { specification } = await loadSubmission(REFERENCE);
    const code = await bundle(REFERENCE, { main: kind.main, isQuoted: true });
    const work = kind.loader(code, { copied: true });
    const labs = allLabs.filter((lab) => fileOf(lab) === kind.main);
    const doJob = work({ labs, specification });
    const inNode = jobs.map((job) => doQuietly(doJob, job));
    expect(await outputsOfWorker(tab, FILES, jobs, kind.program)).toEqual(inNode);
    const hashes = inNode.map(hashIn);
    const unhashed = jobs.filter((_, at) => hashes[at] === '').map(({ scenario }) => scenario);
    expect(unhashed).toEqual(kind.tooLong);
    expect(new Set(hashes).size).toBe(jobs.length);
  });

  it('gives the hashes and verdicts of Node.js in lab 2S', async () => {
    await openLab('2S');
    const text = moduleWith({
      IsQuorum: '2 * Cardinality(supporters \\cap servers) > Cardinality(servers)',
      VoteFree: 'TRUE',
    });
    const { scenarios } = allLabs.find(({ id }) => id === '2S') ?? expect.fail();
    const inputs = scenarios
      .map(({ id, title, definition = '' }) => ({ id, title, definition }))
      .filter(({ definition }) => ['IsQuorum', 'VoteFree', 'DiffersByOne'].includes(definition))
      .map((scenario) => ({ text, scenario, seed: 1, record: true }));
    const answers = readAnswers(text, parse);
    const inNode = inputs.map((input) => describeExercise(judgeExercise(input, answers, source)));
    const inPage = JSON.parse(await tab.evaluate(judgeInPage, [LAB_FILES, inputs] as const));
    expect(inNode.map(({ result }) => result.verdict)).toEqual([
      'passed',
      'wrong',
      'not written yet',
    ]);
    expect(inNode[1]?.trace).toContain('"hash"');
    expect(inPage).toEqual(inNode.map((output) => ({ kind: 'done', output })));
  });

  it.each(MISTAKES)('names file and line of %s', async (_, lab, file, where, mistake, headline) => {
    const lines = FILES[file]?.split('\n') ?? [];
    const head = lines.findIndex((line) => line.startsWith(`export function ${where}(`));
    await openLab(lab);
    await loadZip(tab, { ...FILES, [file]: lines.toSpliced(head + 1, 0, mistake).join('\n') });
    await waitForText(tab, HEADLINE, /^✗/);
    const [text] = await textsOf(tab, HEADLINE);
    expect(text).toMatch(new RegExp(`${headline} \\(${file}:${head + 2}[,)]`));
  });
});
