/**
 * The start of a child process. Until the process is ready, it has not touched a submission. So a process that keeps
 * ending before that is a fault of the installation, and never a verdict.
 */
import type { Readable } from 'node:stream';
import { visible } from '../../base/text/visible.ts';
import {
  failureOf,
  InstallationError,
  type ProgramEnd,
  REINSTALL,
} from '../../run/installation-error.ts';
import { startDenied } from '../launch/user-limits.ts';

/** The number of characters that are kept. Node quotes the line of an error, which is long in a minified file. */
const HELD_MAX = 100_000;

/** Holds back the standard error of a starting process, so that a failed start has a reason but no stack trace. */
export class Startup {
  readonly #write: (text: string) => void;
  /** The standard error so far; `null` once the process is ready. */
  #held: string | null = '';

  /** @param write - Gets the standard error once the process is ready. */
  constructor(stderr: Readable | null | undefined, write: (text: string) => void) {
    this.#write = write;
    stderr?.setEncoding('utf8').on('data', (text: string) => {
      if (this.#held === null) write(text);
      else this.#held = (this.#held + text).slice(-HELD_MAX);
    });
  }

  get isReady(): boolean {
    return this.#held === null;
  }

  ready(): void {
    if (this.#held !== null && this.#held !== '') this.#write(this.#held);
    this.#held = null;
  }

  /** Says why the process ended before it was ready. */
  failure(end: ProgramEnd): string {
    return visible(failureOf({ ...end, stderr: this.#held }));
  }
}

/** @param part - Such as "a worker". */
export function cannotStart(part: string, program: string, reason: string): InstallationError {
  return (
    startDenied(`${part} cannot start: ${reason}`) ??
    new InstallationError(
      `${part} cannot start (${program}): ${reason}. ${REINSTALL} \`raft-lab doctor\` checks the result.`,
    )
  );
}
