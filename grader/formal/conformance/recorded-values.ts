/**
 * Converts a recorded run to values of the specification.
 *
 * In the specification, the data of a snapshot is the list of its entries. In a run, it is arbitrary service data. Each
 * distinct snapshot therefore gets its own placeholder entries, one per index that it covers.
 */
import type {
  Json,
  LogEntry,
  Message,
  PersistentState,
  ServerState,
  Snapshot,
} from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Func, Value } from '../tla/values/value.ts';
import {
  commandValue,
  entriesValue,
  messageValue,
  NIL,
  type Origin,
  serversValue,
  snapshotValue,
} from './messages.ts';
import { FIELDS, type ServerIdentity, serverValue } from './server.ts';
import { field, record } from './values.ts';

/** The values of one run. */
export class RecordedValues {
  readonly #known = new Map<string, readonly LogEntry[]>();
  readonly #named = new WeakMap<Snapshot, Snapshot>();
  readonly #run: Origin;

  constructor(run: Origin) {
    this.#run = run;
  }

  /** The placeholder entries for a snapshot's data. */
  entries(index: number, data: Json): readonly LogEntry[] {
    const key = `${index} ${JSON.stringify(data)}`;
    let entries = this.#known.get(key);
    if (entries === undefined) {
      const name = `snapshot ${this.#known.size + 1}`;
      const all: LogEntry[] = Array.from({ length: index }, (_, place) => ({
        term: 0,
        payload: { kind: 'command', command: `${name}, ${place + 1}` },
      }));
      entries = Object.freeze(all);
      this.#known.set(key, entries);
    }
    return entries;
  }

  /** Returns the snapshot with its data replaced by placeholder entries. */
  named(snapshot: Snapshot): Snapshot {
    let named = this.#named.get(snapshot);
    if (named === undefined) {
      const data = this.entries(snapshot.lastIncludedIndex, snapshot.data) as unknown as Json;
      named = { ...snapshot, data };
      this.#named.set(snapshot, named);
    }
    return named;
  }

  state(state: ServerState, applied: Value, identity: ServerIdentity): Func {
    const { snapshot } = state;
    const named = snapshot === null ? null : this.named(snapshot);
    return serverValue({ ...state, snapshot: named }, applied, identity, this.#run);
  }

  disk({ currentTerm, votedFor, log, snapshot }: PersistentState, identity: ServerIdentity): Func {
    return record({
      currentTerm,
      votedFor: votedFor === null ? NIL : modelValueOf(votedFor),
      log: entriesValue(log, this.#run),
      snapshot: snapshotValue(
        snapshot === null ? null : this.named(snapshot),
        identity.firstServers,
        this.#run,
      ),
    });
  }

  /** Converts a message. A custom message keeps only its header, because the specification does not model its body. */
  message(message: Message): Value {
    if (message.type === 'InstallSnapshotRequest') {
      return messageValue({ ...message, snapshot: this.named(message.snapshot) }, this.#run);
    }
    if (message.type !== 'Custom') return messageValue(message, this.#run);
    const [from, to] = [modelValueOf(message.from), modelValueOf(message.to)];
    return record({ type: internText('Custom'), from, to, term: message.term });
  }

  /** The input of a step, and the data if it takes a snapshot. */
  input({ input }: StepEvent): { readonly input: Value; readonly data: Value } {
    switch (input.type) {
      case 'deliver':
        return { input: this.message(input.message), data: NIL };
      case 'clientRequest':
        return { input: commandValue(input.command), data: NIL };
      case 'takeSnapshot':
        return {
          input: input.index,
          data: entriesValue(this.entries(Math.max(0, input.index), input.data)),
        };
      case 'changeServers':
        return { input: serversValue(input.servers), data: NIL };
      default:
        return { input: NIL, data: NIL };
    }
  }

  /**
   * The entries that the state machine has received by the end of a step.
   *
   * @param committed - The server's committed entries before the step. A snapshot that ends within them stands for
   *   these entries, unless the state machine goes back.
   */
  applied(
    before: readonly LogEntry[],
    committed: readonly LogEntry[],
    { effects }: StepEvent,
  ): readonly LogEntry[] {
    let applied: LogEntry[] | null = null;
    for (const effect of effects) {
      if (effect.type === 'apply') {
        applied ??= [...before];
        applied.push(effect.entry);
      }
      if (effect.type === 'restore') {
        const { lastIncludedIndex: index, data } = effect.snapshot;
        const isKnown: boolean = (applied ?? before).length <= index && index <= committed.length;
        applied = isKnown ? committed.slice(0, index) : [...this.entries(index, data)];
      }
    }
    return applied === null ? before : Object.freeze(applied);
  }
}

/** True for the term and the command of an entry from {@link RecordedValues.entries}. */
export function isPlaceholder(term: number, command: string): boolean {
  return term === 0 && command.startsWith('snapshot ');
}

/** Returns the server with one field replaced. */
export function changed(server: Func, name: (typeof FIELDS)[number], value: Value): Func {
  if (field(server, name) === value) return server;
  const fields = FIELDS.map((each) => [each, field(server, each)] as const);
  return record({ ...Object.fromEntries(fields), [name]: value });
}

/** The action of a step's handler; `null` for a custom message. */
export function actionOf({ input }: StepEvent): string | null {
  if (input.type !== 'deliver')
    return `${input.type.charAt(0).toUpperCase()}${input.type.slice(1)}`;
  return input.message.type === 'Custom' ? null : `Handle${input.message.type}`;
}
