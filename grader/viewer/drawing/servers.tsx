/** All servers at one moment: what they know, what is on their disks, and their logs side by side. */
import type { ReadonlySignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { LogEntry, ServerId } from '../../../skeleton/contract/index.ts';
import { indexLine } from '../../report/server-table.ts';
import { payloadText } from '../../report/words.ts';
import { emptyDisk, entryAt, type Log, lastIndex, snapshotIndex, termAt } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { firstDifference } from './log-difference.ts';
import { leaderOf, type ServerThen, serverAt } from './picture.ts';
import type { RunView } from './run-view.ts';
import { termColour } from './terms.ts';
import { TimerBars } from './timer-bars.tsx';

const PAYLOAD_LENGTH_MAX = 6;

interface ShownServer extends ServerThen {
  readonly server: ServerId;
}

/** The servers after the current event. */
export function Servers({
  runView,
  now,
  isFollowing = false,
  entriesMax = 8,
  actions,
}: {
  readonly runView: RunView;
  /** The virtual time in milliseconds, if the run has times. */
  readonly now?: ReadonlySignal<number> | undefined;
  /** True if the page always shows the newest event. That event's server is then not highlighted. */
  readonly isFollowing?: boolean;
  /** The maximum number of entries to show per log. */
  readonly entriesMax?: number;
  /** A column with buttons. It comes before the logs, so that it does not move as they grow. */
  actions?(server: ServerId): ComponentChildren;
}) {
  const { picture } = runView.selection.value;
  const current = runView.current.value;
  const n = current?.event.n ?? picture.moments.length;
  const servers = picture.lanes
    .filter(({ isPuppet }) => !isPuppet)
    .map((lane): ShownServer => ({ server: lane.server, ...serverAt(lane, n) }));
  const indexes = indexesOf(
    servers.map(({ state, disk }) => state ?? disk),
    entriesMax,
  );
  const leader = leaderOf(servers);
  const hasTimers = Object.keys(picture.longestTimers).length > 0;
  const hasPuppets = servers.length < picture.lanes.length;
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
          </tr>
        </thead>
        <tbody>
          {servers.map(({ server, ...then }) => (
            <tr
              key={server}
              class={!isFollowing && server === current?.server ? 'current' : undefined}
            >
              <th scope="row">{nameOf(server)}</th>
              <td class={then.state?.role ?? 'down'}>{then.state?.role ?? 'down'}</td>
              <Persistent now={then} field="currentTerm" />
              <Persistent now={then} field="votedFor" />
              {hasTimers && (
                <td>
                  <TimerBars
                    server={then}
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
                now={then}
                matchIndex={leader?.state.matchIndex[server] ?? null}
              />
            </tr>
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

/** A field that must survive a crash. If the disk has a different value, both are shown. */
function Persistent({
  now: { state, disk },
  field,
}: {
  readonly now: ServerThen;
  readonly field: 'currentTerm' | 'votedFor';
}) {
  const value = (state ?? disk)[field];
  const isTerm = field === 'currentTerm';
  return (
    <td
      class="field"
      style={isTerm ? { backgroundColor: termColour((state ?? disk).currentTerm) } : undefined}
    >
      {value ?? '–'}
      {state !== null && disk[field] !== value && (
        <small class="differs">disk: {disk[field] ?? '–'}</small>
      )}
    </td>
  );
}

/** A part of a log. A step changes few servers, so the others are not drawn again. */
function Entries({
  first,
  count,
  now,
  matchIndex,
}: {
  readonly first: number;
  readonly count: number;
  readonly now: ServerThen;
  readonly matchIndex: number | null;
}) {
  const entries = useMemo(
    () =>
      Array.from({ length: count }, (_, at) => (
        <Entry key={first + at} index={first + at} now={now} matchIndex={matchIndex} />
      )),
    [first, count, now.state, now.disk, matchIndex],
  );
  return <>{entries}</>;
}

function Entry({
  index,
  now: { state, disk },
  matchIndex,
}: {
  readonly index: number;
  readonly now: ServerThen;
  readonly matchIndex: number | null;
}) {
  const log = state ?? disk;
  const mark =
    matchIndex === index ? (
      <i class="match" title="the leader’s matchIndex">
        ▲
      </i>
    ) : null;
  if (index <= snapshotIndex(log)) {
    return (
      <td class="entry snapshot" title="in the snapshot">
        ▦{index === snapshotIndex(log) && <sub>{log.snapshot?.lastIncludedTerm}</sub>}
        {mark}
      </td>
    );
  }
  const entry = entryAt(log, index);
  if (entry === undefined) return <td class="entry none">{mark}</td>;
  const isCommitted = state !== null && index <= state.commitIndex;
  const isStored = termAt(disk, index) === entry.term;
  const facts = [
    `index ${index}, term ${entry.term}: ${payloadText(entry)}`,
    ...(isCommitted ? ['committed'] : []),
    ...(isStored ? [] : ['not on disk']),
  ].join(', ');
  return (
    <td
      class={`entry${isCommitted ? ' committed' : ''}${isStored ? '' : ' unstored'}`}
      title={facts}
    >
      <span style={{ background: termColour(entry.term) }}>
        {payloadOf(entry)}
        <sub>{entry.term}</sub>
      </span>
      {mark}
    </td>
  );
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

function isUnstored({ state, disk }: ServerThen): boolean {
  return state !== null && firstDifference(state, disk) <= lastIndex(state);
}

/** The part of the logs to show: the end, or the place where they start to differ. */
function indexesOf(logs: readonly Log[], entriesMax: number): readonly number[] {
  const last = Math.max(0, ...logs.map(lastIndex));
  // Compares each log with the least compacted one, whose snapshot hides none of the others' entries.
  const [whole = emptyDisk] = logs.toSorted(
    (one, other) => snapshotIndex(one) - snapshotIndex(other),
  );
  const differs = Math.min(...logs.map((log) => firstDifference(log, whole)));
  const first = Math.max(1, Math.min(differs - 2, last - entriesMax + 1));
  const count = Math.min(entriesMax, Math.max(last - first + 1, 0));
  return Array.from({ length: count }, (_, at) => first + at);
}

function payloadOf({ payload }: LogEntry): string {
  if (payload.kind !== 'command') return payload.kind;
  const text =
    typeof payload.command === 'string' ? payload.command : JSON.stringify(payload.command);
  return text.length <= PAYLOAD_LENGTH_MAX ? text : `${text.slice(0, PAYLOAD_LENGTH_MAX - 1)}…`;
}
