/** Measures `lab --watch`: the time from a save to the verdict, and the wall time of a whole lab on all cores. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { selectByName } from '../cli/common/selection.ts';
import { inFiles } from '../cli/lab/in-files.ts';
import { inThisProcess, inWorkers } from '../cli/lab/workers.ts';
import { inKit, usualRaft } from '../cli/places.ts';
import { WatchedRounds } from '../cli/watch/rounds.ts';
import { screenRows } from '../cli/watch/screen.ts';
import type { Mutant } from '../mutants/mutant.ts';
import { mutants } from '../mutants/mutants.ts';
import {
  isPassed,
  type LabChoice,
  type LabResults,
  labsBefore,
} from '../practice/round/results.ts';
import { LabRound } from '../practice/round/round.ts';
import type { Workers } from '../practice/round/runner.ts';
import { unpainted } from '../run/report/terminal.ts';
import { defaultJobs } from '../sandbox/process/capacity.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { median } from './median.ts';

const MUTANT = 'any-log-wins';
const SAVES = 9;
/** The time between a verdict and the next save, in milliseconds. The rest of the lab is still being played then. */
const PAUSE_MS = 500;

export async function* measureWatch(): AsyncGenerator<string> {
  yield* measureSaves(wrongRaft());
  yield* measureCores();
}

function choiceOf(lab: string, folder: string): LabChoice {
  const labs = selectByName(lab);
  return { labs, earlier: labsBefore(labs), folder, isWhole: true, past: [] };
}

/** A folder with a Raft that fails a lab. */
interface FailingFolder {
  readonly folder: string;
  readonly lab: string;
  /** The file to save. */
  readonly file: string;
  readonly name: string;
}

/**
 * Watches a wrong Raft as `lab --watch` does, and saves one of its files several times. Yields the time from a save
 * until the screen has the verdict, and until it has the steps of the shortest failing run.
 */
export async function* measureSaves(wrong: FailingFolder): AsyncGenerator<string> {
  const { folder, lab, name } = wrong;
  const file = join(folder, wrong.file);
  const workers = await inWorkers(defaultJobs());
  // Each call of `whenShown` replaces these two, so that the rounds' next results or error settle its promise.
  let listen = (_results: LabResults): void => {};
  let fail = (_error: unknown): void => {};
  /** Waits for the next results that meet a condition, lays out their screen, and returns the time after that. */
  const whenShown = (isWanted: (results: LabResults) => boolean): Promise<number> =>
    new Promise((resolve, reject) => {
      fail = reject;
      listen = (results) => {
        if (!isWanted(results)) return;
        const state = { results, scroll: 0, hint: null, notice: null, usualFolder: usualRaft() };
        // The rows are not printed. They are laid out only because that work is part of the student's wait.
        screenRows({ ...state, view: 'verdict' }, { columns: 80, rows: 24 }, unpainted);
        listen = () => {};
        resolve(performance.now());
      };
    });
  const rounds = new WatchedRounds(choiceOf(lab, folder), {
    workers,
    play: (round, first) => round.play(first),
    onResults: (results) => listen(results),
    onError: (error) => fail(error),
  });
  try {
    rounds.start();
    await whenShown(({ isPlaying }) => !isPlaying);
    const times: { readonly verdict: number; readonly steps: number }[] = [];
    for (let save = 1; save <= SAVES; save++) {
      await setTimeout(PAUSE_MS);
      const saved = performance.now();
      // A new first line moves all other lines, so the compiled code changes as well.
      writeFileSync(file, `// save ${save}\n${readFileSync(file, 'utf8')}`);
      // Empty results show that the new round has begun.
      await whenShown(({ grades }) => grades.size === 0);
      const verdict = (await whenShown(({ next }) => next?.failure != null)) - saved;
      const steps = (await whenShown(({ next }) => next?.failure?.steps !== undefined)) - saved;
      times.push({ verdict, steps });
    }
    const text = (until: 'verdict' | 'steps'): string => {
      const waits = times.map((time) => time[until]);
      return `${seconds(median(waits, (wait) => wait))} (at most ${seconds(Math.max(...waits))})`;
    };
    yield `Lab ${lab} on ${name}, median of ${SAVES} saves:`;
    yield `  from a save to the verdict of the last failure: ${text('verdict')}`;
    yield `  from a save to its shortest run: ${text('steps')}`;
  } finally {
    rounds.stop();
    workers.close();
  }
}

function wrongRaft(): FailingFolder {
  const mutant = mutants.find(({ id }) => id === MUTANT);
  if (mutant === undefined) throw new Error(`there is no mutant ${MUTANT}`);
  return {
    folder: writeRaft(mutant),
    lab: mutant.lab,
    file: 'raft.ts',
    name: `the mutant ${MUTANT}`,
  };
}

/** Writes the edited reference into a temporary folder, and returns that. */
export function writeRaft({ edits }: Pick<Mutant, 'edits'>): string {
  const root = temporaryFolder();
  for (const part of ['reference', 'skeleton/contract']) {
    cpSync(inKit(part), join(root, part), { recursive: true });
  }
  const folder = join(root, 'reference');
  for (const { file, find, replace } of edits) {
    const text = readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n');
    writeFileSync(join(folder, file), text.split(find).join(replace));
  }
  return folder;
}

/** Compares the time for lab 2D on all cores with that in a single process. */
async function* measureCores(): AsyncGenerator<string> {
  const cores = defaultJobs();
  const [aloneFirst, aloneLater] = await timesOf(async () => inThisProcess);
  const [first, later] = await timesOf(() => inWorkers(cores));
  const line = (all: number, alone: number): string =>
    `${seconds(all)} on all cores, ${seconds(alone)} in one process: ${Math.round((100 * all) / alone)} %`;
  yield `Lab 2D on the reference, with the earlier labs (cores: ${cores}):`;
  yield `  the first run: ${line(first, aloneFirst)}`;
  yield `  after a save: ${line(later, aloneLater)}`;
}

/** The wall times of two rounds, in milliseconds. The first includes the start of the workers. */
async function timesOf(start: () => Promise<Workers>): Promise<readonly [number, number]> {
  const begun = performance.now();
  const workers = await start();
  const play = async (): Promise<number> => {
    const choice = choiceOf('2D', inKit('reference'));
    const round = new LabRound(choice, {
      workers,
      keeper: inFiles,
      signal: new AbortController().signal,
    });
    await round.play();
    if (!choice.labs.every((lab) => isPassed(lab, round.results))) {
      throw new Error('the reference fails lab 2D');
    }
    return performance.now();
  };
  try {
    const first = await play();
    return [first - begun, (await play()) - first];
  } finally {
    workers.close();
  }
}

function seconds(milliseconds: number): string {
  return `${(milliseconds / 1_000).toFixed(2)} s`;
}
