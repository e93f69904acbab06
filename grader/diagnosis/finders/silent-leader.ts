/**
 * Finds a leader that has sent a peer nothing in its whole term. That peer soon starts an election, so the leader never
 * neglects its duty for long, but no leader lasts.
 */
import { configurationAt } from '../../checkers/servers.ts';
import { sentIn } from '../../run/report/stall/duty.ts';
import { byName } from '../../run/report/stall/traffic.ts';
import type { RunInfo, StepEvent } from '../../trace/event.ts';
import { lastIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import type { SuspectStep } from '../suspect-step.ts';

/** The handouts demand a heartbeat to each peer within this time. */
const HEARTBEAT_MAX_MS = 100;

/** Blames a heartbeat timeout of the last such leader; `null` if there is none. */
export function silentLeaderIn(steps: readonly StepEvent[], run: RunInfo): SuspectStep | null {
  // On a slow disk, a leader may hold its requests.
  if (run.slowDisks) return null;
  const terms = Map.groupBy(
    steps.filter(({ state }) => state.role === 'leader'),
    ({ server, state }) => `${state.currentTerm} ${server}`,
  );
  for (const own of [...terms.values()].reverse()) {
    const due = (own[0]?.at ?? 0) + HEARTBEAT_MAX_MS;
    const event = own.findLast(({ input, at }) => input.type === 'heartbeatTimeout' && at > due);
    if (event === undefined) continue;
    const { server, state } = event;
    const { servers } = configurationAt(state, lastIndex(state), run.initial);
    const hasContacted = (peer: string): boolean =>
      own.some(
        (step) =>
          sentIn(step, 'AppendEntriesRequest', peer) ??
          sentIn(step, 'InstallSnapshotRequest', peer),
      );
    const leftOut = servers.filter((peer) => peer !== server && !hasContacted(peer));
    if (leftOut.length === 0) continue;
    const remark = `${nameOf(server)} had a heartbeat timeout, but left out ${namesOf(leftOut.sort(byName))}. As leader of term ${state.currentTerm}, it sent ${leftOut.length === 1 ? 'that server' : 'them'} no request at all`;
    return { event, path: null, remark, skipped: 'send' };
  }
  return null;
}
