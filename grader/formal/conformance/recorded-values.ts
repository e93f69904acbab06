/**
 * Converts the states, disks and inputs of a recorded run to TLA+ values.
 *
 * Snapshots need care. In the specification, the data of a snapshot is the list of the entries that it covers. In a
 * run, it is arbitrary data of the service. So each distinct snapshot gets made-up placeholder entries, one for each
 * index. Two snapshots are then equal in the specification exactly if they are equal in the run.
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
  readonly #placeholders = new Map<string, readonly LogEntry[]>();
  readonly #convertedSnapshots = new WeakMap<Snapshot, Snapshot>();
  readonly #run: Origin;

  constructor(run: Origin) {
    this.#run = run;
  }

  /** The placeholder entries for a snapshot that ends at this index and has this data. */
  entries(index: number, data: Json): readonly LogEntry[] {
    const key = `${index} ${JSON.stringify(data)}`;
    let entries = this.#placeholders.get(key);
    if (entries === undefined) {
      const name = `snapshot ${this.#placeholders.size + 1}`;
      const all: LogEntry[] = Array.from({ length: index }, (_, place) => ({
        term: 0,
        payload: { kind: 'command', command: `${name}, ${place + 1}` },
      }));
      entries = Object.freeze(all);
      this.#placeholders.set(key, entries);
    }
    return entries;
  }

  /** Returns the snapshot with its data replaced by placeholder entries. */
  withPlaceholders(snapshot: Snapshot): Snapshot {
    let converted = this.#convertedSnapshots.get(snapshot);
    if (converted === undefined) {
      const data = this.entries(snapshot.lastIncludedIndex, snapshot.data) as unknown as Json;
      converted = { ...snapshot, data };
      this.#convertedSnapshots.set(snapshot, converted);
    }
    return converted;
  }

  /** Converts a server's state. `applied` has the entries of its state machine. */
  state(state: ServerState, applied: Value, identity: ServerIdentity): Func {
    const { snapshot } = state;
    const converted = snapshot === null ? null : this.withPlaceholders(snapshot);
    return serverValue({ ...state, snapshot: converted }, applied, identity, this.#run);
  }

  disk({ currentTerm, votedFor, log, snapshot }: PersistentState, identity: ServerIdentity): Func {
    return record({
      currentTerm,
      votedFor: votedFor === null ? NIL : modelValueOf(votedFor),
      log: entriesValue(log, this.#run),
      snapshot: snapshotValue(
        snapshot === null ? null : this.withPlaceholders(snapshot),
        identity.firstServers,
        this.#run,
      ),
    });
  }

  /** Converts a message. A custom message keeps only its header, because the specification does not model its body. */
  message(message: Message): Value {
    if (message.type === 'InstallSnapshotRequest') {
      return messageValue(
        { ...message, snapshot: this.withPlaceholders(message.snapshot) },
        this.#run,
      );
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
   * @param before - The entries that it had received before the step.
   * @param committed - The server's committed entries before the step. If the step restores a snapshot that ends within
   *   them, and the state machine does not go back, it counts as having received these real entries. Any other snapshot
   *   gives it placeholders.
   */
  applied(
    before: readonly LogEntry[],
    committed: readonly LogEntry[],
    { effects }: StepEvent,
  ): readonly LogEntry[] {
    // Stays `null` until an effect changes the list, so that most steps need no copy.
    let applied: LogEntry[] | null = null;
    for (const effect of effects) {
      if (effect.type === 'apply') {
        applied ??= [...before];
        applied.push(effect.entry);
      }
      if (effect.type === 'restore') {
        const { lastIncludedIndex: index, data } = effect.snapshot;
        const lastApplied: number = (applied ?? before).length;
        const isKnown: boolean = lastApplied <= index && index <= committed.length;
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
