/**
 * The table below the lanes. It has a row for each server, with its role, term, vote, timers and log after the current
 * event.
 */
import type { ReadonlySignal } from '@preact/signals';
import { type ComponentChildren, Fragment } from 'preact';
import { useMemo } from 'preact/hooks';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { indexLine } from '../../run/report/server-table.ts';
import { type Log, lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { DiskRow } from './disk-row.tsx';
import { disksAt } from './disks.ts';
import { Entry } from './entry.tsx';
import { firstDifference, firstDifferenceAmong } from './log-difference.ts';
import {
  isAdministrator,
  leaderOf,
  type Picture,
  type ServerAtEvent,
  serverAt,
} from './picture.ts';
import type { RunView } from './run-view.ts';
import { termColour } from './terms.ts';
import { TimerBars } from './timer-bars.tsx';

interface ShownServer extends ServerAtEvent {
  readonly server: ServerId;
}

/** The servers after the current event. */
export function Servers({
  runView,
  now,
  isFollowing = false,
  entriesMax = 8,
  diskOf,
  machineOf = null,
  actions,
}: {
  readonly runView: RunView;
  /** The virtual time in milliseconds, if the run has times. */
  readonly now?: ReadonlySignal<number> | undefined;
  /** True if the page always shows the newest event. That event's server is then not highlighted. */
  readonly isFollowing?: boolean;
  /** The maximum number of entries to show per log. */
  readonly entriesMax?: number;
  /** The server whose disk gets rows of its own. Those rows have no cell for `actions`, so do not pass both. */
  readonly diskOf?: ServerId | null | undefined;
  /** A column with the state machines, after the logs. */
  readonly machineOf?: ((server: ServerId) => ComponentChildren) | null;
  /** A column with buttons. It comes before the logs, so that it does not move as they grow. */
  actions?(server: ServerId): ComponentChildren;
}) {
  const { picture } = runView.selection.value;
  const current = runView.current.value;
  const n = current?.event.n ?? picture.moments.length;
  const servers = picture.lanes
    .filter(({ isPuppet }) => !isPuppet)
    .map((lane): ShownServer => ({ server: lane.server, ...serverAt(lane, n) }));
  const diskLane = picture.lanes.find(({ server }) => server === diskOf);
  const disks = diskLane === undefined || current === null ? [] : disksAt(diskLane, current);
  const indexes = indexesOf(
    [...servers.map(({ state, disk }) => state ?? disk), ...disks.map(({ disk }) => disk)],
    entriesMax,
  );
  const leader = leaderOf(servers);
  // Next to a disk, the log matters more than the timers, and a phone has room for only one of them.
  const hasTimers = disks.length === 0 && involvesTimers(picture, servers);
  const hasPuppets = picture.lanes.some((lane) => lane.isPuppet && !isAdministrator(lane));
  // The band knows whether a follower is a learner. The server's state does not say so.
  const roleOf = (server: ServerId): string | undefined =>
    picture.lanes.find((lane) => lane.server === server)?.bands.findLast(({ from }) => from <= n)
      ?.role;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it can be scrolled by keys
    <section class="servers" aria-label="Servers" tabIndex={0}>
      <table>
        <caption>The servers after this step</caption>
        <thead>
          <tr>
            <th scope="col">server</th>
            <th scope="col">role</th>
            <th scope="col">term</th>
            <th scope="col">vote</th>
            {hasTimers && <th scope="col">timers</th>}
            {actions !== undefined && <td />}
            {indexes.map((index) => (
              <th key={index} scope="col" class="index">
                {index}
              </th>
            ))}
            {machineOf !== null && <th scope="col">state machine</th>}
          </tr>
        </thead>
        <tbody>
          {servers.map(({ server, ...atEvent }) => (
            <Fragment key={server}>
              <tr class={!isFollowing && server === current?.server ? 'current' : undefined}>
                <th scope="row">{nameOf(server)}</th>
                <td class={atEvent.state?.role ?? 'down'}>
                  {atEvent.state === null ? 'down' : roleOf(server)}
                </td>
                <Persistent now={atEvent} field="currentTerm" hasRow={server === diskOf} />
                <Persistent now={atEvent} field="votedFor" hasRow={server === diskOf} />
                {hasTimers && (
                  <td>
                    <TimerBars
                      server={atEvent}
                      longest={picture.longestTimers}
                      now={now}
                      onShow={(event) => runView.showEvent(event)}
                    />
                  </td>
                )}
                {actions !== undefined && <td>{actions(server)}</td>}
                <Entries
                  first={indexes[0] ?? 0}
                  count={indexes.length}
                  now={atEvent}
                  matchIndex={leader?.state.matchIndex[server] ?? null}
                />
                {machineOf !== null && <td>{machineOf(server)}</td>}
              </tr>
              {server === diskOf &&
                disks.map((one) => (
                  <DiskRow key={one.label} version={one} state={atEvent.state} indexes={indexes} />
                ))}
            </Fragment>
          ))}
        </tbody>
      </table>
      <Legend servers={servers} hasMarks={leader !== null && !hasPuppets} />
      {/* Puppets have no row in which to mark matchIndex, so it is shown as text. */}
      {hasPuppets && leader !== null && (
        <p class="legend">{indexLine(leader.server, leader.state)}</p>
      )}
    </section>
  );
}

/** True if the run sets any timer, or a server lacks one that it needs. */
function involvesTimers({ longestTimers }: Picture, servers: readonly ShownServer[]): boolean {
  return (
    Object.keys(longestTimers).length > 0 || servers.some(({ asleepSince }) => asleepSince !== null)
  );
}

/** A field that must survive a crash. If the disk has a different value, both are shown. */
function Persistent({
  now: { state, disk, usesDisk },
  field,
  hasRow,
}: {
  readonly now: ServerAtEvent;
  readonly field: 'currentTerm' | 'votedFor';
  /** True if the disk has a row of its own. */
  readonly hasRow: boolean;
}) {
  const value = (state ?? disk)[field];
  const isTerm = field === 'currentTerm';
  const showsDisk = usesDisk && !hasRow && state !== null && disk[field] !== value;
  return (
    <td
      class="field"
      style={isTerm ? { backgroundColor: termColour((state ?? disk).currentTerm) } : undefined}
    >
      {fieldText(value)}
      {showsDisk && <small class="differs">disk: {fieldText(disk[field])}</small>}
    </td>
  );
}

function fieldText(value: number | ServerId | null): string {
  return typeof value === 'string' ? nameOf(value) : `${value ?? '–'}`;
}

/** The cells of `count` log indexes, from `first`. They are memoized, because a step changes only one server's log. */
function Entries({
  first,
  count,
  now,
  matchIndex,
}: {
  readonly first: number;
  readonly count: number;
  readonly now: ServerAtEvent;
  readonly matchIndex: number | null;
}) {
  const entries = useMemo(
    () =>
      Array.from({ length: count }, (_, at) => (
        <Entry key={first + at} index={first + at} now={now} matchIndex={matchIndex} />
      )),
    [first, count, now.state, now.disk, now.usesDisk, matchIndex],
  );
  return <>{entries}</>;
}

function Legend({
  servers,
  hasMarks,
}: {
  readonly servers: readonly ShownServer[];
  /** True if the logs have marks for the leader's matchIndex. */
  readonly hasMarks: boolean;
}) {
  const logs = servers.map(({ state, disk }) => state ?? disk);
  if (logs.every((log) => lastIndex(log) === 0)) return null;
  return (
    <p class="legend">
      command<sub>term</sub> · <span class="committed">frame</span> committed
      {servers.some(isUnstored) && (
        <>
          {' '}
          · <span class="unstored">red</span> not on disk
        </>
      )}
      {hasMarks && ' · ▲ matchIndex of the leader'}
      {logs.some((log) => log.snapshot !== null) && ' · ▦ in the snapshot, with its last term'}
    </p>
  );
}

/** True if the log has an entry that is not on the disk. */
export function isUnstored({ state, disk, usesDisk }: ServerAtEvent): boolean {
  return usesDisk && state !== null && firstDifference(state, disk) <= lastIndex(state);
}

/** The part of the logs to show: the end, or the place where they start to differ. */
function indexesOf(logs: readonly Log[], entriesMax: number): readonly number[] {
  const last = Math.max(0, ...logs.map(lastIndex));
  const twoBeforeDifference = firstDifferenceAmong(logs) - 2;
  const startOfTail = last - entriesMax + 1;
  const first = Math.max(1, Math.min(twoBeforeDifference, startOfTail));
  const count = Math.min(entriesMax, Math.max(last - first + 1, 0));
  return Array.from({ length: count }, (_, at) => first + at);
}
