/**
 * Loads a Raft into a process that no other one watches.
 *
 * A counter ends a loop in TypeScript and Go. A ready module has none, so each call of a module gets a time limit here.
 * That costs more than the call itself, so workers rely on their watchdog instead.
 */
import { createContext, Script } from 'node:vm';
import type { Raft } from '../../../skeleton/contract/index.ts';
import type { Subject } from '../../run/subject.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type CompiledCode, isWasm } from '../../sandbox/compiled-code.ts';
import type { LoadOptions } from '../../sandbox/load/load.ts';
import { loadRaft } from '../load-raft.ts';

/** The time for one call, in milliseconds. A report repeats an endless call often, so later ones get less. */
const CALL_MS = { first: 5_000, later: 250, short: 50 } as const;

/** @throws SubmissionError if the code cannot be loaded. */
export function loadHere(code: CompiledCode, options: LoadOptions = {}): Subject {
  if (!isWasm(code)) return loadRaft(code, options);
  const limit = new CallLimit();
  try {
    return limited(
      limit.call(() => loadRaft(code, options)),
      limit,
    );
  } catch (error) {
    if (!isTimeout(error)) throw error;
    throw new SubmissionError('the start of the module never ends.');
  }
}

class CallLimit {
  readonly #script = new Script('action()');
  readonly #context = createContext();
  /** The number of calls that were ended. */
  ended = 0;
  isShort = false;

  call<Result>(action: () => Result): Result {
    const later = this.isShort ? CALL_MS.short : CALL_MS.later;
    const timeout = this.ended === 0 ? CALL_MS.first : later;
    this.#context['action'] = action;
    try {
      return this.#script.runInContext(this.#context, { timeout, displayErrors: false });
    } catch (error) {
      if (isTimeout(error)) this.ended += 1;
      throw error;
    }
  }
}

function limited(first: Subject, limit: CallLimit): Subject {
  let [subject, ended] = [first, limit.ended];
  return {
    boot(server, name) {
      // An instance is broken after a call that was ended.
      if (ended < limit.ended) [subject, ended] = [subject.forRun?.() ?? subject, limit.ended];
      const booted = subject.boot(server, name);
      const handlers = Object.entries(booted.raft).map(([name, handler]) => [
        name,
        handler && ((...inputs: unknown[]) => limit.call(() => handler(...inputs))),
      ]);
      return {
        ...booted,
        raft: Object.fromEntries(handlers) as Raft,
        beginCall(limits) {
          limit.isShort = limits === 'short';
          return booted.beginCall(limits);
        },
      };
    },
    explain: (thrown) =>
      isTimeout(thrown)
        ? { kind: 'endless-loop', name: '', message: '', where: null }
        : first.explain(thrown),
    forRun: () => limited(first.forRun?.() ?? first, limit),
  };
}

/** Node.js makes this error in the script's context, so it is no `Error` of ours. */
function isTimeout(error: unknown): boolean {
  return Object(error).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
}
