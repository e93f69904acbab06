/** Describes a counterexample from the model checker like a failed run, and saves it as a trace file. */

import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { UnexpectedValue } from '../../formal/conformance/values.ts';
import {
  flightOfCounterexample,
  type RecordedCounterexample,
  recordCounterexample,
  type SpecCounterexample,
} from '../../publish/site/counterexample.ts';
import { savePicture } from '../common/picture.ts';

/** True for a Raft model, whose states record the last step. Its trace would lack `signals`, `chunks` or the writes in flight. */
export function isOfRaft(variables: readonly string[]): boolean {
  if (['signals', 'chunks', 'writing'].some((name) => variables.includes(name))) return false;
  return ['lastStep', 'messages', 'currentTerm', 'log'].every((name) => variables.includes(name));
}

/**
 * Writes the trace to a file, with a picture beside it, and returns the steps in words. Returns `undefined` if the
 * states are no run of Raft, as after a violation of `TypeOK` or a step of `Reconfigure`.
 */
export async function describeCounterexample(
  found: SpecCounterexample,
  file: string,
): Promise<readonly string[] | undefined> {
  const told = recorded(found);
  if (told === undefined) return undefined;
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `${told.trace}\n`);
  const picture = await savePicture(
    await flightOfCounterexample(found.name, told),
    file.replace(/\.jsonl$/, '.html'),
  );
  return [...told.steps, `The trace is in ${file}. To see it in your browser: ${picture}`];
}

function recorded(found: SpecCounterexample): RecordedCounterexample | undefined {
  try {
    return recordCounterexample(found);
  } catch (error) {
    if (error instanceof UnexpectedValue) return undefined;
    throw error;
  }
}
