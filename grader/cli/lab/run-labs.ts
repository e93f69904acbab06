/** Plays labs once, or again after each change to the submission. */

import { url } from 'node:inspector';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { labsBefore } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import type { Workers } from '../../practice/round/runner.ts';
import type { Lab } from '../../run/lab.ts';
import { checkCompiler } from '../../sandbox/compile/compiler.ts';
import { defaultJobs } from '../../sandbox/process/capacity.ts';
import { announced, printBuildNotes } from '../common/building.ts';
import { adviceToInit } from '../common/own-work.ts';
import { withoutRules } from '../common/selection.ts';
import { paint, print } from '../common/terminal.ts';
import { watchLabs } from '../watch/watch-labs.ts';
import { courseWorkers } from './course-workers.ts';
import { leftToLearn } from './left-to-learn.ts';
import { rowsOf } from './plain-output.ts';
import { PlainPrinter, terminalSize } from './play-labs.ts';
import { LOCAL_OPTIONS } from './round-options.ts';
import { inThisProcess, inWorkers } from './workers.ts';

export interface LabOptions {
  /** The folder with the student's work. */
  readonly folder: string;
  /** See `LabChoice`. */
  readonly course?: readonly Lab[];
  readonly watch?: true;
  /** The text that selected the scenarios. */
  readonly test?: string;
  /** The rules that are not judged. */
  readonly past?: readonly string[];
  /** See `LabChoice`. */
  readonly onOwnRaft?: boolean;
  /** Opens the picture of the failure. */
  readonly open?: true;
  /** The number of workers; one per core by default. */
  readonly jobs?: number | undefined;
}

/** Returns whether all scenarios passed. With `watch`, returns `true` when the user quits. */
export async function runLabs(selected: readonly Lab[], options: LabOptions): Promise<boolean> {
  const { folder, course, watch, test, past = [], open = false, jobs = defaultJobs() } = options;
  const { onOwnRaft = false } = options;
  const labs = withoutRules(selected, past);
  const isWhole = test === undefined && past.length === 0 && !onOwnRaft;
  const earlier = isWhole ? labsBefore(labs, course) : [];
  const choice = {
    labs,
    earlier,
    course,
    folder,
    past,
    isWhole,
    onOwnRaft,
    showsOutput: test !== undefined,
    isWatched: watch === true,
  };
  const scenarioCount = [...earlier, ...labs].flatMap(({ scenarios }) => scenarios).length;
  // The screen of `--watch` can go on to any later lab of the course.
  const workers = courseWorkers(course ?? labs, () => codeWorkers(Math.min(jobs, scenarioCount)));
  await printBuildNotes(folder);
  const advice = await adviceToInit(folder);
  const running = new AbortController();
  try {
    if (watch) {
      await watchLabs(choice, { workers, open, advice });
      return true;
    }
    const printer = new PlainPrinter(open);
    const { onResults } = printer;
    const round = new LabRound(choice, {
      workers: announced(workers, printer.progress),
      ...LOCAL_OPTIONS,
      signal: running.signal,
      mayStop: true,
      onResults,
    });
    const hasPassed = await printer.play(round);
    print(rowsOf(await leftToLearn(round), { size: terminalSize(), paint }));
    if (advice !== null) print(['', advice]);
    return hasPassed;
  } finally {
    running.abort();
    workers.close();
  }
}

async function codeWorkers(workers: number): Promise<Workers> {
  // No change to the submission would help if one of these is broken.
  await Promise.all([checkCompiler(), readableSpec()]);
  const isDebugged = url() !== undefined;
  return isDebugged ? inThisProcess : inWorkers(workers);
}
