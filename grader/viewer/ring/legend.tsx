/** Explains those signs on the screen that have no words beside them. */

import { showVoters } from '../../checkers/entry.ts';
import { lastIndex, snapshotIndex } from '../../trace/log.ts';
import { leaderOf } from '../drawing/picture.ts';
import { isUnstored } from '../drawing/servers.tsx';
import type { RingContext } from './context.ts';
import { COMMIT_WORDS } from './texts.ts';
import { transitsOf } from './traffic.ts';

export function RingLegend({
  context: { frame, shows, timetable, script },
}: {
  readonly context: RingContext;
}) {
  const { servers, members, voters } = frame.cluster;
  const configuration = showVoters({ servers: members, voters });
  const states = shows.includes('commits') ? servers.flatMap(({ state }) => state ?? []) : [];
  const hasTimers = shows.includes('timers');
  // While time runs, heartbeats come and go too quickly for a legend.
  const hasHeartbeats =
    frame.motion === 'steps'
      ? transitsOf(frame, timetable, script).some(
          ({ journey, isStill }) => journey.isIdle && !isStill,
        )
      : leaderOf(servers) !== null && servers.length > 1;
  const hasDashed = states.some((state) => state.commitIndex < lastIndex(state));
  const signs = [
    ['timer', hasTimers && servers.some(({ countdown }) => countdown !== null)],
    ['heartbeat', hasTimers && hasHeartbeats],
    ['reply', hasTimers && hasHeartbeats],
    ['committed', hasDashed || states.some((state) => state.commitIndex > snapshotIndex(state))],
    ['uncommitted', hasDashed],
    ['not on disk', servers.some(isUnstored)],
  ] as const;
  return (
    <p class="ring-key">
      {signs.map(
        ([sign, isShown]) =>
          isShown && (
            <span key={sign} data-sign={sign}>
              {sign === 'committed' || sign === 'uncommitted' ? COMMIT_WORDS[sign] : sign}
            </span>
          ),
      )}
      {configuration !== null && <b>{configuration}</b>}
    </p>
  );
}
