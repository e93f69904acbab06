/** Tells the two arguments of `raft-lab play` apart, a Raft and a run, and reads the run. */
import { statSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { plainly } from '../../base/text/visible.ts';
import { languageIn } from '../../grade/code.ts';
import type { TimedSchedule } from '../../run/timed-schedule.ts';
import { RunRefused, readRunFile, readRunLink } from '../../viewer/playground/run-link.ts';
import { UsageError } from '../command-line.ts';
import { read } from '../common/files.ts';
import { usualRaft } from '../places.ts';

export interface PlayArguments {
  readonly folder: string;
  readonly run: TimedSchedule | null;
}

const LINK = /^https?:\/\//;
const RUN_FILE = /\.json$/i;
const TRACE_FILE = /\.jsonl(\.gz)?$/i;

/** Both arguments are optional, and their order does not matter. */
export async function readPlayArguments(names: readonly string[]): Promise<PlayArguments> {
  const trace = names.find((name) => TRACE_FILE.test(name));
  if (trace !== undefined) {
    throw new UsageError(
      `${trace} is a trace, which the playground does not open. Use npx raft-lab replay or explain.`,
    );
  }
  const isRun = (name: string): boolean => LINK.test(name) || RUN_FILE.test(name);
  const [run, secondRun] = names.filter(isRun);
  const [folder, secondFolder] = names.filter((name) => !isRun(name));
  if (secondRun !== undefined) throw new UsageError('The playground opens one run at a time.');
  if (secondFolder !== undefined) {
    throw new UsageError(
      `${secondFolder} is neither a .json file nor a link. To compare two Rafts, use --beside.`,
    );
  }
  if (run === undefined) return { folder: folder ?? usualRaft(), run: null };
  return { folder: folder ?? ownerOf(run) ?? usualRaft(), run: await readRun(run) };
}

/** The Raft that has a file in its folder `schedules`. */
function ownerOf(run: string): string | undefined {
  const folder = dirname(resolve(run));
  if (LINK.test(run) || basename(folder) !== 'schedules') return undefined;
  const owner = relative('.', dirname(folder)) || '.';
  return languageIn(owner) === undefined ? undefined : owner;
}

async function readRun(name: string): Promise<TimedSchedule> {
  try {
    if (LINK.test(name)) return readRunLink(name);
    const { size = 0 } = statSync(name, { throwIfNoEntry: false }) ?? {};
    return await readRunFile({ name, size }, () => read(name));
  } catch (error) {
    throw error instanceof RunRefused ? new UsageError(plainly(error.message)) : error;
  }
}
