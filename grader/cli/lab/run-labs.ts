/** Plays labs once, or again after each change to the submission. */

import { url } from 'node:inspector';
import { readableSpec } from '../../conformance/spec-source.ts';
import { defaultJobs } from '../../process/capacity.ts';
import type { JobPlayers } from '../../round/player.ts';
import { labsBefore } from '../../round/results.ts';
import { LabRound } from '../../round/round.ts';
import { type Lab, raftLabs } from '../../run/lab.ts';
import { checkCompiler } from '../../sandbox/compiler.ts';
import { typeErrors } from '../../types/type-errors.ts';
import { withoutRules } from '../common/selection.ts';
import { watchLabs } from '../watch/watch-labs.ts';
import { inFiles } from './in-files.ts';
import { withModules } from './module-players.ts';
import { PlainPrinter } from './play-labs.ts';
import { inThisProcess, inWorkers } from './players.ts';

export interface LabOptions {
  /** The folder that contains `raft.ts`. */
  readonly folder: string;
  /** See `LabChoice`. */
  readonly course?: readonly Lab[];
  readonly watch?: true;
  /** The text that selected the scenarios. */
  readonly test?: string;
  /** The rules that are not judged. */
  readonly past?: readonly string[];
  /** Opens the picture of the failure. */
  readonly open?: true;
  /** The number of workers; one per core by default. */
  readonly jobs?: number | undefined;
}

/** Returns whether all scenarios passed. With `watch`, returns `true` when the user quits. */
export async function runLabs(selected: readonly Lab[], options: LabOptions): Promise<boolean> {
  const { folder, course, watch, test, past = [], open = false, jobs = defaultJobs() } = options;
  const labs = withoutRules(selected, past);
  const isWhole = test === undefined && past.length === 0;
  const earlier = isWhole ? labsBefore(labs, course) : [];
  const choice = { labs, earlier, course, folder, past, isWhole };
  const rafts = await raftPlayers(raftLabs([...earlier, ...labs]), jobs);
  // The screen of `--watch` can go on to any later lab of the course.
  const players = withModules(course ?? labs, rafts);
  const running = new AbortController();
  try {
    if (watch) {
      await watchLabs(choice, { players, open });
      return true;
    }
    const printer = new PlainPrinter(open);
    const { onResults } = printer;
    return await printer.play(
      new LabRound(choice, {
        players,
        keeper: inFiles,
        typeErrors,
        signal: running.signal,
        onResults,
      }),
    );
  } finally {
    running.abort();
    players.close();
  }
}

/** Returns `null` if there is no lab. */
async function raftPlayers(labs: readonly Lab[], jobs: number): Promise<JobPlayers | null> {
  const { length } = labs.flatMap(({ scenarios }) => scenarios);
  if (length === 0) return null;
  // No change to the submission would help if one of these is broken.
  await Promise.all([checkCompiler(), readableSpec()]);
  const isDebugged = url() !== undefined;
  return isDebugged ? inThisProcess : inWorkers(Math.min(jobs, length));
}
