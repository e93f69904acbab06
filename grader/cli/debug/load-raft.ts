/** Loads a Raft for many runs in which no debugger should stop. */
import { compiledOnce } from '../../conformance/spec-query.ts';
import { readableSpec } from '../../conformance/spec-source.ts';
import { withoutDebuggerStatements } from '../../debug/debuggable.ts';
import type { LoadedSubmission } from '../../grade/local/in-process.ts';
import { quietly } from '../../grade/worker/console.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type Bundle, bundle } from '../../sandbox/bundle.ts';
import { type LoadedRaft, load } from '../../sandbox/load.ts';
import { print } from '../common/terminal.ts';

export interface DebuggedSubmission extends LoadedSubmission {
  readonly subject: LoadedRaft;
  /** The code with the student's `debugger` statements. */
  readonly original: Bundle;
}

/** If the Raft cannot be loaded, prints the reason and returns `null`. */
export async function loadForDebugging(folder: string): Promise<DebuggedSubmission | null> {
  try {
    const original = await bundle(folder);
    const subject = quietly(() => load(withoutDebuggerStatements(original), { copied: true }));
    return { folder, subject, original, specification: compiledOnce(await readableSpec()) };
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    print([`${folder} cannot be loaded. ${error.message}`]);
    return null;
  }
}
