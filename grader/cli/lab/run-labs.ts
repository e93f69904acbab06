/** Plays labs once, or again after each change to the submission. */
import { readableSpec } from '../../conformance/spec-source.ts';
import { type LoadedSubmission, loadSubmission } from '../../grade/local/in-process.ts';
import type { Lab } from '../../run/lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { checkCompiler } from '../../sandbox/compiler.ts';
import { withoutRules } from '../common/selection.ts';
import { print } from '../common/terminal.ts';
import { playEarlierLabs } from './earlier-labs.ts';
import { type LabRun, playLabs } from './play-labs.ts';
import { playAfterChanges } from './watch.ts';

export interface LabOptions {
  /** The folder that contains `raft.ts`. */
  readonly folder: string;
  readonly watch?: true;
  /** The text that selected the scenarios. */
  readonly test?: string;
  /** The rules that are not judged. */
  readonly past?: readonly string[];
  /** See {@link LabRun}. */
  readonly open?: true;
}

/** Returns whether all scenarios passed. With `watch`, starts watching and returns `true` immediately. */
export async function runLabs(selected: readonly Lab[], options: LabOptions): Promise<boolean> {
  const { folder, watch, test, past = [], open } = options;
  const labs = withoutRules(selected, past);
  const isWhole = test === undefined && past.length === 0;
  const passedBefore = new Set<string>();

  async function play(signal: AbortSignal, changed?: string): Promise<boolean> {
    const submission = await loadOrExplain(folder);
    if (submission === null) return false;
    const run: LabRun = {
      labs,
      submission,
      isWhole,
      past,
      signal,
      ...(open === undefined ? {} : { open }),
      ...(changed === undefined ? {} : { changed }),
    };
    const passed = await playLabs(run);
    if (isWhole) await playEarlierLabs(run, passedBefore);
    return passed;
  }

  if (!watch) return await play(new AbortController().signal);
  // No change to the submission would help if one of these is broken.
  await checkCompiler();
  await readableSpec();
  playAfterChanges(folder, play);
  return true;
}

/** Loads the submission. If that is impossible, it prints the reason and returns `null`. */
async function loadOrExplain(folder: string): Promise<LoadedSubmission | null> {
  try {
    return await loadSubmission(folder);
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    print([`${folder} cannot be loaded. ${error.message}`]);
    return null;
  }
}
