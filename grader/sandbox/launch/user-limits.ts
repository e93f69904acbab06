/** The limits that `ulimit` or a batch system has set for this process and its children. Only Linux lists them. */
import { existsSync, readFileSync } from 'node:fs';
import { denialIn, MachineError, machineError } from './machine-fault.ts';

const LIST = '/proc/self/limits';

/** Under a lower limit, a process can end before it reaches the kit's own limits. */
const NEEDED = {
  'address space': { least: 4 * 2 ** 30, text: '4 GB', flag: '-v' },
  'data size': { least: 2 * 2 ** 30, text: '2 GB', flag: '-d' },
  // V8 assumes a stack of 1 MB. With less, an endless recursion ends the process instead of throwing.
  'stack size': { least: 2 * 2 ** 20, text: '2 MB', flag: '-s' },
  'cpu time': { least: 120, text: '120 s', flag: '-t' },
  processes: { least: 256, text: '256', flag: '-u' },
  'open files': { least: 256, text: '256', flag: '-n' },
  'file size': { least: 100e6, text: '100 MB', flag: '-f' },
} as const;

export type UserLimit = keyof typeof NEEDED;

/** The limits that can end a process which writes no files. */
export const OF_A_PROCESS: readonly UserLimit[] = [
  'address space',
  'data size',
  'stack size',
  'cpu time',
  'processes',
  'open files',
];
export const OF_A_BUILD: readonly UserLimit[] = [...OF_A_PROCESS, 'file size'];

/** The text of {@link LIST}, once it has been read. */
let listed: string | undefined;

/** Returns infinity if there is no limit. Sizes are in bytes, and times in seconds. */
export function userLimit(name: UserLimit): number {
  listed ??= existsSync(LIST) ? readFileSync(LIST, 'utf8') : '';
  // A line such as `Max open files  1024  4096  files` has the soft limit first. `unlimited` does not match.
  const [, soft] = new RegExp(`^Max ${name} +(\\d+)`, 'm').exec(listed) ?? [];
  return Number(soft ?? Number.POSITIVE_INFINITY);
}

/** Describes each of these limits that is too low. */
export function lowLimits(names: readonly UserLimit[]): readonly string[] {
  return names.flatMap((name) => {
    const { least, text, flag } = NEEDED[name];
    const advice = `the limit of ${name} is below ${text}. Raise it with \`ulimit ${flag}\`.`;
    return userLimit(name) < least ? [advice] : [];
  });
}

/**
 * Blames a failure on the machine if one of these limits is too low. The grader's test of the machine cannot show that:
 * it runs a small Raft, for which a low limit can be enough.
 *
 * @param cause - The failure, as the start of the error message.
 * @throws {@link MachineError} if one of these limits is too low.
 */
export function checkUserLimits(names: readonly UserLimit[], cause = 'a process failed'): void {
  const [low] = lowLimits(names);
  if (low !== undefined) throw new MachineError(`${cause}, and ${low}`);
}

/** Returns the error for a program that cannot start, if the machine is a likelier cause than the installation. */
export function startDenied(failure: string): MachineError | null {
  const [low] = lowLimits(OF_A_PROCESS);
  if (low !== undefined) return new MachineError(`${failure}. Note that ${low}`);
  return denialIn(failure) === undefined ? null : machineError(failure);
}
