/**
 * Calls the servers in one instance of a WebAssembly module.
 *
 * The module keeps each server's state in a numbered slot. The kit can neither read nor set that state, but a search
 * must go back to earlier states. So each call remembers the calls before it. If a slot does not hold the state that a
 * call needs, we rebuild that state: we repeat the earlier calls, with the same random numbers.
 */
import { type InstanceOptions, WasmInstance } from './instance.ts';

/** The slot of a call that is for no server. */
export const NO_SLOT = -1;

/** A call, and through `before` all earlier ones since the server's start. */
export interface PastCall {
  readonly line: string;
  /** The random numbers that it drew. */
  readonly drawn: number[];
  before: PastCall | null;
}

export class Slots {
  readonly #options: InstanceOptions;
  readonly #printsOutput: boolean;
  #instance: WasmInstance | null = null;
  /** The last call of each slot. */
  #held: (PastCall | null)[] = [];

  /** @param printsOutput - Passes on the module's output to `console`. */
  constructor(options: InstanceOptions, printsOutput: boolean) {
    this.#options = options;
    this.#printsOutput = printsOutput;
  }

  /**
   * Makes a call, and returns the reply. First it rebuilds the slot's state, if that is needed.
   *
   * @param random - Gives the random numbers of a new call. Without it, the call gets the numbers that it drew before.
   * @throws Abort. The next call then gets a new instance.
   */
  ask(slot: number, call: PastCall, random?: () => number): string {
    this.#instance ??= new WasmInstance(this.#options);
    const instance = this.#instance;
    try {
      // A start has no earlier call, and needs no state.
      if (call.before !== null && this.#held[slot] !== call.before) {
        for (const earlier of callsUpTo(call.before))
          instance.ask(slot, earlier.line, replayingRandom(earlier));
      }
      const reply = instance.ask(
        slot,
        call.line,
        random ? recordingRandom(call, random) : replayingRandom(call),
      );
      this.#held[slot] = call;
      return reply;
    } catch (error) {
      this.#instance = null;
      this.#held = [];
      throw error;
    } finally {
      // `console.log` adds a line break of its own.
      if (this.#printsOutput && instance.printed !== '')
        console.log('%s', instance.printed.replace(/\n$/, ''));
    }
  }
}

/** All calls since the server's start, oldest first. */
export function callsUpTo(last: PastCall): readonly PastCall[] {
  const calls: PastCall[] = [];
  for (let call: PastCall | null = last; call !== null; call = call.before) calls.push(call);
  return calls.reverse();
}

function recordingRandom({ drawn }: PastCall, random: () => number): () => number {
  return () => {
    const number = random();
    drawn.push(number);
    return number;
  };
}

function replayingRandom({ drawn }: PastCall): () => number {
  let at = 0;
  return () => drawn[at++] ?? 0;
}
