/**
 * The order in which committed entries reach the state machine.
 *
 * Paper §5.3, Figure 2 "All servers". A server that applies an index twice pays a bill twice. A server that skips an
 * index has a wrong balance from then on.
 */
import type {
  Apply,
  Json,
  LogEntry,
  ServerId,
  Snapshot,
} from '../../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { canonical } from '../../trace/json.ts';
import { changesNoState, entryAt, snapshotIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameEntry, showEntry } from '../entry.ts';
import { needs } from '../event-mask.ts';
import { type Fault, harmless, type Property } from '../property.ts';
import { perServer } from '../servers.ts';

/** The commands that clients have proposed so far. */
interface Proposals {
  see(event: TraceEvent): void;
  /** True for a command from a client or from a puppet leader, and for every entry that is not a command. */
  include(entry: LogEntry): boolean;
}

/**
 * Collects the proposed commands. A server usually applies the very object that was proposed, so a look-up by identity
 * finds it. Only if that fails are the commands turned into JSON texts, and compared by value.
 */
function watchProposals(): Proposals {
  const values = new Set<Json>();
  const unserialized: Json[] = [];
  const texts = new Set<string>();
  const add = (command: Json): void => {
    values.add(command);
    unserialized.push(command);
  };
  return {
    see(event) {
      if (event.kind === 'step') {
        if (event.input.type === 'clientRequest') add(event.input.command);
      } else if (event.kind === 'puppet' && event.message.type === 'AppendEntriesRequest') {
        if (event.direction === 'hears') return;
        for (const { payload } of event.message.entries) {
          if (payload.kind === 'command') add(payload.command);
        }
      }
    },
    include({ payload }) {
      if (payload.kind !== 'command' || values.has(payload.command)) return true;
      for (const command of unserialized) texts.add(canonical(command));
      unserialized.length = 0;
      return texts.has(canonical(payload.command));
    },
  };
}

/** The state machine of a server since the last restart. */
interface StateMachineNow {
  /** The last index that was applied or restored. */
  last: number;
  /** The number of the event that applied or restored it. */
  since: number;
}

/**
 * The expected index resets at each restart. An entry may be applied in a later step than the one that committed it.
 */
export const applyOrder: Property = {
  id: 'apply-order',
  sentence:
    'A server applies every committed entry once and in the order of the log, and only commands that a client proposed.',
  paper: '§5.3, Figure 2 "All servers"',
  caps: true,
  reason:
    'The state machine runs a command twice, never, or without a commit, and gives wrong results from then on.',
  harmless: {
    id: 'applies-every-kind',
    sentence:
      'A server emits `apply` for every committed entry, also for a no-op or a configuration.',
    paper: 'Figure 2 "All servers", §8',
    caps: false,
    reason:
      'The labs demand it because a service counts indexes, and waits for the no-op of a term.',
  },
  needs: needs.restart | needs.proposal | needs.puppet | needs.apply | needs.restore,
  watch() {
    const proposals = watchProposals();
    const machineOf = perServer<StateMachineNow>(() => ({ last: 0, since: 0 }));
    /** By index, the entry that is already known to be proposed. Most servers apply the same object there. */
    const checkedEntries: (LogEntry | undefined)[] = [];

    /** Finds an applied command that no client has proposed. */
    function unproposed(server: ServerId, { index, entry }: Apply): string | null {
      if (checkedEntries[index] === entry) return null;
      if (!proposals.include(entry)) {
        return `${nameOf(server)} applied ${showEntry(entry)} at index ${index}, but no client proposed it`;
      }
      checkedEntries[index] = entry;
      return null;
    }

    return (event) => {
      proposals.see(event);
      if (event.kind !== 'step') return null;
      const { n, effects, server } = event;
      const isRestart = event.before === null;
      if (isRestart) machineOf(server).last = 0;
      /** A harmless fault, which counts only if the step has no worse one. */
      let skipped: Fault | null = null;
      for (let at = 0; at < effects.length; at += 1) {
        const effect = effects[at];
        let wrong: Fault | null = null;
        if (effect?.type === 'apply') {
          const machine = machineOf(server);
          if (skipsOnlyNonCommands(event, effect, machine)) {
            skipped ??= harmless(
              `${nameOf(server)} did not apply the entry at index ${machine.last + 1}`,
            );
            // Go on as if the skipped entries had been applied.
            machine.last = effect.index - 1;
          }
          wrong = outOfOrder(event, effect, machine) ?? unproposed(server, effect);
          machine.last = effect.index;
          machine.since = n;
        } else if (effect?.type === 'restore') {
          const machine = machineOf(server);
          wrong = restoredBack(event, effect.snapshot, machine);
          machine.last = effect.snapshot.lastIncludedIndex;
          machine.since = n;
        }
        if (wrong !== null) return wrong;
      }
      const wrongStart = isRestart ? startsAhead(event, machineOf(server)) : null;
      return wrongStart ?? skipped;
    };
  },
};

/** True if an `apply` skips some entries, and all of them are no-ops or configurations. */
function skipsOnlyNonCommands(
  { state }: StepEvent,
  { index }: Apply,
  { last }: StateMachineNow,
): boolean {
  let next = last + 1;
  while (next < index && changesNoState(entryAt(state, next))) next += 1;
  const skipsAny = next > last + 1;
  return skipsAny && next === index;
}

/** Finds a restart whose lastApplied counts entries that only an earlier start has applied. */
function startsAhead(event: StepEvent, { last }: StateMachineNow): string | null {
  const { server, state, crashed } = event;
  if (crashed || state.lastApplied <= Math.max(last, snapshotIndex(state))) return null;
  const has = last === 0 ? 'is empty' : `has entries only up to index ${last}`;
  return (
    `${nameOf(server)} restarted with lastApplied ${state.lastApplied}, but its state machine ${has}. ` +
    'A crash empties the state machine, so it needs every entry again.'
  );
}

/** Finds an `apply` whose index is not the next one or is not committed, or whose entry is not the one in the log. */
function outOfOrder(
  event: StepEvent,
  { index, entry }: Apply,
  { last, since }: StateMachineNow,
): Fault | null {
  const { server, state, before } = event;
  const wrong = (why: string) =>
    `${nameOf(server)} applied ${showEntry(entry)} at index ${index}, but ${why}`;
  const covered = snapshotIndex(state);
  if (index === covered + 1 && last < covered) {
    return wrong(
      `its state machine does not have the snapshot up to index ${covered} yet. Return \`restore\` before any later \`apply\`.`,
    );
  }
  if (index !== last + 1) {
    const next = `the next index to apply is ${last + 1}`;
    return last === 0 ? wrong(`its state machine is empty: ${next}`) : { text: wrong(next), since };
  }
  if (index > state.commitIndex) return wrong(`its commitIndex is ${state.commitIndex}`);
  let inLog = entryAt(state, index);
  // A snapshot of the same step may have replaced the entry.
  if (inLog === undefined && before !== null) inLog = entryAt(before, index);
  if (inLog === undefined || sameEntry(inLog, entry)) return null;
  return wrong(`its log has ${showEntry(inLog)} there`);
}

/** Finds a `restore` that takes the state machine back to an earlier index. */
function restoredBack(
  event: StepEvent,
  snapshot: Snapshot,
  { last, since }: StateMachineNow,
): Fault | null {
  const { lastIncludedIndex } = snapshot;
  if (lastIncludedIndex >= last) return null;
  const text =
    `${nameOf(event.server)} restored a snapshot up to index ${lastIncludedIndex} in term ${event.state.currentTerm}, ` +
    `but it had already applied up to index ${last}`;
  return { text, since };
}
