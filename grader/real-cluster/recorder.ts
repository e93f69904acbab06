/**
 * The recording of a real server: its inputs, in the order in which it got them.
 *
 * Handlers are pure, so the inputs are enough to repeat everything that the server did.
 */
import { openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { Input } from '../trace/event.ts';

/** A line of a recording. */
export interface RecordedInput {
  /** The time in microseconds, on a clock that all processes of a machine share. It is unique on its server. */
  readonly at: number;
  readonly server: ServerId;
  readonly input: Input;
  /** For a message: the time of the step that sent it. */
  readonly sentAt?: number | undefined;
  /** For a restart: the number of states that the server had persisted by then. */
  readonly persists?: number;
}

/** The size limit of a recording. */
const BYTES_MAX = 32_000_000;
/** The end of a recording that has no room for the next input. */
const FULL = '\nfull\n';

/** The current time; see {@link RecordedInput.at}. */
export function clock(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

export class Recorder {
  /** The number of restarts in the recording so far. */
  readonly restarts: number;
  readonly #server: ServerId;
  readonly #file: number;
  #bytes: number;
  #isFull: boolean;
  /** The time of the last input. The next one gets a later time, even within the same microsecond. */
  #at = 0;

  constructor(folder: string, server: ServerId) {
    this.#server = server;
    this.#file = openSync(pathIn(folder), 'a+', 0o600);
    const text = readFileSync(this.#file, 'utf8');
    this.#bytes = Buffer.byteLength(text);
    this.#isFull = text.endsWith(FULL);
    // This cannot match inside a JSON string, where the quotation marks would be escaped.
    this.restarts = text.split('"input":{"type":"restart"}').length - 1;
  }

  /** Records an input before the server handles it. Returns its time. */
  add(input: Input, more: Pick<RecordedInput, 'sentAt' | 'persists'> = {}): number {
    const at = Math.max(clock(), this.#at + 1);
    this.#at = at;
    if (!this.#isFull) {
      const line: RecordedInput = { at, server: this.#server, input, ...more };
      // A crash can leave the last line incomplete, so a restart begins a new one.
      const text = `${input.type === 'restart' ? '\n' : ''}${JSON.stringify(line)}\n`;
      this.#isFull = this.#bytes + Buffer.byteLength(text) > BYTES_MAX;
      this.#bytes += writeSync(this.#file, this.#isFull ? FULL : text);
    }
    return at;
  }
}

/** Reads the recording of a server. */
export function readInputs(folder: string): {
  readonly inputs: readonly RecordedInput[];
  /** True if the recording reached its size limit, so that later inputs are missing. */
  readonly isFull: boolean;
} {
  const text = readFileSync(pathIn(folder), 'utf8');
  const inputs = text.split('\n').flatMap((line) => {
    try {
      return [JSON.parse(line) as RecordedInput];
    } catch {
      return []; // The line is `FULL`, or the server crashed while writing it, and never handled the input.
    }
  });
  return { inputs, isFull: text.endsWith(FULL) };
}

function pathIn(folder: string): string {
  return join(folder, 'inputs.jsonl');
}
