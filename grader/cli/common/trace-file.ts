/** Reads a trace file named on the command line. A sandboxed process checks it, because it may come from a student. */

import { gunzipSync } from 'node:zlib';
import { decodeText } from '../../base/decode.ts';
import { plainly } from '../../base/text/visible.ts';
import { buildPrograms } from '../../grade/build.ts';
import type { Task } from '../../grade/reader-messages.ts';
import { Reader, ReaderEnded } from '../../grade/reader-process.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { UsageError } from '../command-line.ts';
import { read } from './files.ts';

/** The maximum size of a trace, in megabytes. The reference's longest trace is under 10 MB. */
const SIZE_MB = 100;
/** The processor time limit per trace, in milliseconds. */
const PROCESSOR_MS = 120_000;

/** Returns the text of a trace file. It refuses a schedule, which has the inputs of a run but not its events. */
export async function readTraceText(path: string): Promise<string> {
  const text = await readRunText(path);
  if (!isSchedule(text)) return text;
  const file = shellWord(path);
  throw new UsageError(
    `${path} is a schedule, and not a trace: it has the actions of a run, but not what the servers did.\n` +
      `To watch it: npx raft-lab play ${file}\nTo run it in a debugger: npx raft-lab debug ${file}`,
  );
}

/** True for a text that has the two fields which every schedule needs, and not the header of a trace. */
function isSchedule(text: string): boolean {
  return !startsWithHeader(text) && /"servers"\s*:/.test(text) && /"steps"\s*:/.test(text);
}

/** True if the first line is the header of a trace. */
export function startsWithHeader(text: string): boolean {
  return /^.*"kind"\s*:\s*"header"/.test(text);
}

/** Returns the text of a trace or a schedule. Unpacks gzip files, such as the traces that `class grade` writes. */
export async function readRunText(path: string): Promise<string> {
  const content = await read(path, ' To record a run: npx raft-lab grade <folder> --trace <file>');
  const maxOutputLength = SIZE_MB * 1_000_000;
  if (content.length > maxOutputLength) throw tooLarge(path);
  // Every gzip file begins with these two bytes.
  const isCompressed = content[0] === 0x1f && content[1] === 0x8b;
  try {
    return decodeText(isCompressed ? gunzipSync(content, { maxOutputLength }) : content);
  } catch (error) {
    if (error instanceof RangeError) throw tooLarge(path);
    throw new UsageError(`${path} is damaged and cannot be unpacked. Record the run again.`);
  }
}

/** Runs a task from `grade/trace-file.ts` in a sandboxed process. Error messages include the trace's `path`. */
export async function inReader<Input, Output>(
  path: string,
  task: Task<Input, Output>,
  input: Input,
): Promise<Output> {
  const { reader: program } = await buildPrograms();
  const reader = new Reader({ program, sandbox: 'process', reads: [], processorMs: PROCESSOR_MS });
  try {
    return await reader.do(task, input);
  } catch (error) {
    if (error instanceof ReaderEnded) throw tooLarge(path);
    if (error instanceof SubmissionError)
      throw new UsageError(`${path}: ${plainly(error.message)}`);
    throw error;
  } finally {
    reader.close();
  }
}

function tooLarge(path: string): UsageError {
  return new UsageError(`${path} takes too much time or memory to read. Record a shorter run.`);
}
