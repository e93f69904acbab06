/**
 * Correct snapshots.
 *
 * Paper §7, Figure 13. A snapshot replaces entries for good. If it covers an entry that is not applied yet, or has a
 * wrong lastIncludedTerm, no leader can repair that.
 */

import type { Json, ServerId, ServerState, Snapshot } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import { snapshotIndex, termAt, unknownTerm } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { sameServers } from '../entry.ts';
import { needs } from '../event-mask.ts';
import { HARMLESS } from '../harmless.ts';
import { type Fault, harmless, type Property, type Rule } from '../property.ts';
import { configurationAt, perServer } from '../servers.ts';

/** A violation is harmless, because the snapshot of any leader has only committed entries. */
export const oldLeaderInstallsNothing: Rule = {
  id: 'old-leader-installs-nothing',
  sentence:
    'A server rejects a snapshot from a leader of an older term, and replies with its own term.',
  paper: '§5.1, Figure 13, receiver 1',
  ...HARMLESS.misleads,
};

/**
 * A server must ignore a `takeSnapshot` for an index that it has not applied. A correct state machine never asks for
 * that, so only a scenario that asks on purpose can show a violation.
 */
export const onlyAppliedIsTaken: Property = {
  id: 'only-applied-is-taken',
  sentence:
    'A snapshot covers only entries that the server has applied. Later entries stay in its log.',
  paper: '§7',
  caps: false,
  reason:
    'The labs demand it because a bug in a service would otherwise make uncommitted entries permanent.',
  isFinal: true,
  needs: needs.takeSnapshot,
  watch: () => (event) => {
    if (event.kind !== 'step' || event.input.type !== 'takeSnapshot') return null;
    const { server, before, state, input } = event;
    if (before === null || before.snapshot === state.snapshot) return null;
    if (input.index <= before.lastApplied || input.index !== snapshotIndex(state)) return null;
    return `${nameOf(server)} took a snapshot up to index ${input.index}, but it has applied only up to index ${before.lastApplied}`;
  },
};

/** A server may take the snapshot in a later step than the one in which the state machine handed it over. */
export const snapshots: Property = {
  id: 'snapshots',
  sentence:
    'A server stores only snapshots from its state machine or from the leader. A snapshot covers applied entries, has the right term and configuration, and never replaces a newer one.',
  paper: '§7, Figure 13',
  caps: true,
  reason:
    'A snapshot replaces entries for good. With wrong data, an older index, a wrong term or wrong servers, the server has a wrong state or counts wrong majorities.',
  harmless: oldLeaderInstallsNothing,
  needs: needs.restart | needs.takeSnapshot | needs.snapshot,
  watch({ initial }) {
    const handedOver = perServer(() => new Map<number, HandedOver>());
    return (event) => {
      if (event.kind !== 'step') return null;
      const { input, before, state, server } = event;
      if (input.type === 'takeSnapshot') {
        handedOver(server).set(input.index, { data: input.data, since: event.n });
      } else if (before === null) handedOver(server).clear();
      if (before === null || before.snapshot === state.snapshot) return null;
      return wrongSnapshot(event, before, { handedOver: handedOver(server), initial });
    };
  },
};

/** A snapshot that the state machine handed over. */
interface HandedOver {
  readonly data: Json;
  /** The number of the event. */
  readonly since: number;
}

/** Facts from before the step. */
interface KnownSnapshots {
  /** The snapshots that the state machine handed over, by index. */
  readonly handedOver: Map<number, HandedOver>;
  /** The first configuration. */
  readonly initial: readonly ServerId[];
}

/** Judges a step that has replaced the snapshot, with one from the leader or one from its own state machine. */
function wrongSnapshot(event: StepEvent, before: ServerState, known: KnownSnapshots): Fault | null {
  const { server, input, state } = event;
  const old = snapshotIndex(before);
  const { snapshot } = state;
  if (snapshot === null || snapshot.lastIncludedIndex < old) {
    const next = snapshot === null ? 'none' : `one up to index ${snapshot.lastIncludedIndex}`;
    return `${nameOf(server)} replaced its snapshot up to index ${old} with ${next}`;
  }
  if (snapshot.lastIncludedIndex === old) return null;
  if (input.type === 'deliver' && input.message.type === 'InstallSnapshotRequest') {
    const sent = input.message.snapshot;
    if (sent.lastIncludedIndex === snapshot.lastIncludedIndex) {
      return wrongInstall(event, before, sent);
    }
  }
  return wrongOwn(event, before, known);
}

/**
 * Finds an installed snapshot that differs from the one that was sent, or that comes from a leader of an older term.
 */
function wrongInstall(event: StepEvent, before: ServerState, sent: Snapshot): Fault | null {
  const { server, input, state } = event;
  if (state.snapshot === null || input.type !== 'deliver') return null;
  const { term } = input.message;
  const wrong = (why: string) =>
    `${nameOf(server)} installed a snapshot up to index ${sent.lastIncludedIndex} ${why}`;
  const { lastIncludedTerm, data } = state.snapshot;
  if (lastIncludedTerm !== sent.lastIncludedTerm) {
    return wrong(
      `with lastIncludedTerm ${lastIncludedTerm}, but the request has ${sent.lastIncludedTerm}`,
    );
  }
  if (!sameJson(data, sent.data))
    return wrong(`in term ${term}, but its data differs from the request`);
  if (term >= before.currentTerm) return null;
  return harmless(
    wrong(`from a request of term ${term}, but its own term is ${before.currentTerm}`),
  );
}

/** Finds a snapshot that differs from what the state machine handed over, or from the log that it replaces. */
function wrongOwn(
  event: StepEvent,
  before: ServerState,
  { handedOver, initial }: KnownSnapshots,
): Fault | null {
  const { server, state } = event;
  if (state.snapshot === null) return null;
  const { lastIncludedIndex: index, lastIncludedTerm: term, data } = state.snapshot;
  const wrong = (why: string) =>
    `${nameOf(server)} took a snapshot up to index ${index} in term ${state.currentTerm}, but ${why}`;
  const given = handedOver.get(index);
  if (given === undefined) return wrong('its state machine did not hand one over for that index');
  if (!sameJson(given.data, data)) {
    const text = wrong('its data differs from what the state machine handed over');
    return { text, since: given.since };
  }
  // A step can apply an entry and then cover it.
  if (index > state.lastApplied) {
    return wrong(`it has applied only up to index ${state.lastApplied}`);
  }
  const found = termAt(before, index);
  if (found !== unknownTerm && found !== term) {
    return wrong(`lastIncludedTerm is ${term} and the entry there is of term ${found}`);
  }
  const servers = serversToName(event, before, initial);
  if (servers !== null && !sameServers(servers, state.snapshot.servers)) {
    const named = namesOf(state.snapshot.servers);
    return wrong(`its servers are ${named} and the configuration there is ${namesOf(servers)}`);
  }
  // The snapshot is correct, so the offers up to its index are no longer needed.
  for (const earlier of handedOver.keys()) if (earlier <= index) handedOver.delete(earlier);
  return null;
}

/**
 * Returns the servers that a new snapshot must name: the configuration at its last index. Returns `null` if they are
 * not judged: the log has no configuration entry, or the server was added later and may not know the first one.
 */
function serversToName(
  { server, state }: StepEvent,
  before: ServerState,
  initial: readonly ServerId[],
): readonly ServerId[] | null {
  if (!before.log.some(({ payload }) => payload.kind === 'config')) return null;
  if (!initial.includes(server) && before.snapshot === null) return null;
  return configurationAt(before, snapshotIndex(state), initial).servers;
}
