import { compiledOnce } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import type { LabChoice, LabResults } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import { printed } from '../../testing/run.test-helper.ts';
import type { LoadedSubmission } from '../../worker/local/in-process.ts';
import { selectByName } from '../common/selection.ts';
import { inFiles } from './in-files.ts';
import { PlainPrinter } from './play-labs.ts';
import { runnerOn } from './runner.test-helper.ts';

export const specification = compiledOnce(await readableSpec());

interface TestRun extends Omit<LabChoice, 'folder'> {
  readonly submission: LoadedSubmission;
  readonly open?: true;
}

/** A run of a whole lab on the reference, a mutant, or a variant. */
export async function runOf(
  lab: string,
  raft: string,
  change: Partial<TestRun> = {},
): Promise<TestRun> {
  return {
    labs: selectByName(lab),
    earlier: [],
    submission: { folder: 'skeleton', subject: await subjectWith(raft), specification },
    isWhole: true,
    past: [],
    ...change,
  };
}

export function roundOf({ submission, ...choice }: TestRun, before?: LabResults): LabRound {
  const { signal } = new AbortController();
  const workers = { open: async () => runnerOn(submission, signal) };
  return new LabRound(
    { ...choice, folder: submission.folder },
    { workers, keeper: inFiles, signal, before },
  );
}

/** The output, with a line end at both ends. */
export async function outputOf(run: TestRun): Promise<string> {
  const printer = new PlainPrinter(run.open ?? false);
  const { text } = await printed(async () => ((await printer.play(roundOf(run))) ? 0 : 1));
  return `\n${text}`;
}
