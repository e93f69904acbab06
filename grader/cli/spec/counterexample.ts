/** Describes a counterexample from the model checker like a failed run, and saves it as a trace file. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import {
  flightOfCounterexample,
  recordCounterexample,
  type SpecCounterexample,
} from '../../site/counterexample.ts';
import { savePicture } from '../common/picture.ts';

/** True if the variables belong to a Raft model, whose states record the last step. */
export function isOfRaft(variables: readonly string[]): boolean {
  return variables.includes('lastStep') && variables.includes('messages');
}

/** Writes the trace to a file, with a picture beside it, and returns the steps in words. */
export async function describeCounterexample(
  found: SpecCounterexample,
  file: string,
): Promise<readonly string[]> {
  const told = recordCounterexample(found);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `${told.trace}\n`);
  const picture = await savePicture(
    await flightOfCounterexample(found.name, told),
    file.replace(/\.jsonl$/, '.html'),
  );
  return [...told.steps, `The trace is in ${file}. To see it in your browser: ${picture}`];
}
