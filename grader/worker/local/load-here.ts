/**
 * Loads a Raft into the command's own process, where no watchdog can kill an endless loop.
 *
 * The kit adds a loop counter to code in TypeScript and Go. But a WebAssembly module that a student has built has none,
 * so each call of a module gets a time limit here. The limit costs more time than the call itself, which is why workers
 * rely on their watchdog instead.
 */
import { createContext, Script } from 'node:vm';
import type { Raft } from '../../../skeleton/contract/index.ts';
import type { Subject } from '../../run/subject.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type CompiledCode, isWasm } from '../../sandbox/compiled-code.ts';
import type { LoadOptions } from '../../sandbox/load/load.ts';
import { loadRaft } from '../load-raft.ts';

/**
 * The time limit of one call, in milliseconds. `first` holds until a call has timed out. A report repeats an endless
 * call often, so after that the limit is `later`, or `short` if a search asks for short limits.
 */
const CALL_MS = { first: 5_000, later: 250, short: 50 } as const;

/** @throws SubmissionError if the code cannot be loaded. */
export function loadHere(code: CompiledCode, options: LoadOptions = {}): Subject {
  if (!isWasm(code)) return loadRaft(code, options);
  const limit = new CallLimit();
  try {
    return withCallLimit(
      limit.call(() => loadRaft(code, options)),
      limit,
    );
  } catch (error) {
    if (!isTimeout(error)) throw error;
    throw new SubmissionError('the start of the module never ends.');
  }
}

/** Calls functions under a time limit. It uses `node:vm`, whose timeout can interrupt code that never returns. */
class CallLimit {
  readonly #script = new Script('action()');
  readonly #context = createContext();
  /** The number of calls that were ended. */
  ended = 0;
  /** True if the current call has asked for short limits. Each `beginCall` sets it. */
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

/** Returns the same Raft, with the time limit on each call of a handler. */
function withCallLimit(first: Subject, limit: CallLimit): Subject {
  let subject = first;
  let knownTimeouts = limit.ended;
  return {
    boot(server, name) {
      // An interrupted call leaves the module's instance broken. So after a new timeout, take a fresh instance.
      if (knownTimeouts < limit.ended) {
        subject = subject.forRun?.() ?? subject;
        knownTimeouts = limit.ended;
      }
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
    forRun: () => withCallLimit(first.forRun?.() ?? first, limit),
  };
}

/** Node.js makes this error in the script's context, so it is no `Error` of ours. */
function isTimeout(error: unknown): boolean {
  return Object(error).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
}
