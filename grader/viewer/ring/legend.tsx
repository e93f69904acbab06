/** The legend below the ring's table of logs. It explains only the symbols that are on the screen and have no label. */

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
  // When the user steps, the legend explains heartbeats if one is drawn as a dot without a label. While time runs, they
  // come and go too quickly for that, so it explains them whenever there is a leader.
  const hasHeartbeats =
    frame.motion === 'steps'
      ? transitsOf(frame, timetable, script).some(
          ({ journey, isStill }) => journey.isIdle && !isStill,
        )
      : leaderOf(servers) !== null && servers.length > 1;
  const hasUncommitted = states.some((state) => state.commitIndex < lastIndex(state));
  const hasCommitted = states.some((state) => state.commitIndex > snapshotIndex(state));
  const signs = [
    ['timer', hasTimers && servers.some(({ countdown }) => countdown !== null)],
    ['heartbeat', hasTimers && hasHeartbeats],
    ['reply', hasTimers && hasHeartbeats],
    ['committed', hasUncommitted || hasCommitted],
    ['uncommitted', hasUncommitted],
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
