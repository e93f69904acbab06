/**
 * The hash of a run.
 *
 * Two runs with the same hash had exactly the same events. So a test can check that the same seed gives the same run,
 * and a reader can check that a trace file is complete. The hash depends only on the data: not on shared objects, the
 * order of fields, or the machine.
 *
 * For each event, only the change of the log is hashed, so an event costs the same for a long log as for a short one.
 * Earlier changes are already in the hash.
 *
 * @module
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Effect, LogEntry, ServerState } from '../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from './event.ts';
import { canonical, sameJson } from './json.ts';
import { entriesBetween, snapshotIndex } from './log.ts';

/** The hash is updated after this many characters, because small updates are slow. */
const BATCH_LENGTH = 65_536;

/** Computes the hash of a run incrementally. */
export class RunHash {
  readonly #hash = sha256.create();
  readonly #snapshots = new WeakMap<object, string>();
  #batch = '';

  /** Adds the next event of the run. */
  add(event: TraceEvent): void {
    const content = event.kind === 'step' ? withChanges(event) : event;
    this.#batch += `${canonical(content, this.#snapshots)}\n`;
    if (this.#batch.length >= BATCH_LENGTH) this.#flush();
  }

  /** The SHA-256 of the events so far, in hexadecimal. More events may follow. */
  digest(): string {
    this.#flush();
    return bytesToHex(this.#hash.clone().digest());
  }

  #flush(): void {
    this.#hash.update(utf8ToBytes(this.#batch));
    this.#batch = '';
  }
}

/** The part of a step that is hashed: without `before`, and with logs as changes. */
export function withChanges(event: StepEvent): object {
  return {
    ...event,
    before: undefined,
    state: { ...event.state, log: logChange(event) },
    effects: event.effects.map((effect) => effectChange(effect, event.state)),
  };
}

/** The entries from the first changed one on, or `null`. */
function logChange({ state, changedFrom }: StepEvent): object | null {
  if (changedFrom === null) return null;
  return { from: changedFrom, entries: entriesBetween(state, changedFrom) };
}

/** Encodes the log in a `persist` as its difference from the state's log, because the two are usually equal. */
function effectChange(effect: Effect, state: ServerState): object {
  if (effect.type !== 'persist') return effect;
  const { state: disk } = effect;
  if (snapshotIndex(disk) !== snapshotIndex(state)) return effect;
  const keep = commonLength(disk.log, state.log);
  return { ...effect, state: { ...disk, log: { keep, append: disk.log.slice(keep) } } };
}

/** The length of the longest common prefix of two logs. */
function commonLength(one: readonly LogEntry[], other: readonly LogEntry[]): number {
  if (one === other) return one.length;
  const different = one.findIndex((entry, place) => !sameJson(entry, other[place]));
  return different < 0 ? one.length : different;
}
