/** The logs of all servers side by side, each with its state machine and its disk. */
import { useMemo } from 'preact/hooks';
import { shortened } from '../../base/text/shortened.ts';
import { payloadText, spanText } from '../../run/report/words.ts';
import { entryAt, lastIndex, snapshotIndex, termAt } from '../../trace/log.ts';
import { partsOf } from '../../trace/voters.ts';
import { firstDifference } from '../drawing/log-difference.ts';
import type { Picture } from '../drawing/picture.ts';
import { termColour } from '../drawing/terms.ts';
import type { RingServer } from './cluster-at.ts';
import type { RingDetail } from './details.ts';
import { type LogNeeds, logLayout } from './log-columns.ts';
import { remOf, useSize } from './size.ts';
import { COMMIT_WORDS, diskText, entryText, machineText, roleText, voteText } from './texts.ts';

interface LogRowProps {
  /** The server to which the row belongs. */
  readonly one: RingServer;
  readonly columns: readonly number[];
  readonly shows: readonly RingDetail[];
}

export function LogTable({
  servers,
  picture,
  ...needs
}: LogNeeds & { readonly servers: readonly RingServer[]; readonly picture: Picture }) {
  const { shows: wanted } = needs;
  const [box, width] = useSize<HTMLDivElement>();
  const logs = servers.map(({ state, disk }) => state ?? disk);
  const { indexes: columns, isDense, ...widths } = logLayout(logs, width, needs);
  const [hasMachines, hasDisks] = [widths.machine > 0, widths.disk > 0];
  const shows = wanted.filter((detail) => {
    if (detail === 'disks') return hasDisks;
    return detail === 'state machines' ? hasMachines : true;
  });
  /** True if the table skips some indexes just before this column. */
  const followsGap = (index: number, place: number): boolean =>
    index > (columns[place - 1] ?? index) + 1;
  // If the disks have no column, a sentence below the table reports each disk that is behind its server's memory.
  const unsaved = wanted.includes('disks') && !hasDisks ? servers.filter(isUnsaved) : [];
  return (
    <div ref={box} class={isDense ? 'log-table is-dense' : 'log-table'}>
      <table aria-label="Logs">
        <thead>
          <tr>
            <th scope="col" style={{ width: remOf(widths.name) }}>
              log
            </th>
            {columns.map((index, place) => (
              <th key={index} scope="col">
                {followsGap(index, place) ? `… ${index}` : index}
              </th>
            ))}
            {hasMachines && (
              <th scope="col" class="log-beside" style={{ width: remOf(widths.machine) }}>
                state machine
              </th>
            )}
            {hasDisks && (
              <th scope="col" class="log-beside" style={{ width: remOf(widths.disk) }}>
                disk
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {servers.map((one) => (
            <LogRow
              key={one.server}
              machine={machineText(one, picture)}
              one={one}
              columns={columns}
              shows={shows}
            />
          ))}
        </tbody>
      </table>
      {unsaved.map(({ server, disk }) => (
        <p key={server} class="log-unsaved">
          The disk of {server} has {diskText(disk)}.
        </p>
      ))}
    </div>
  );
}

/** The row of one server. It is memoized, because an event changes only one server. */
function LogRow({ one, columns, shows, machine }: LogRowProps & { readonly machine: string }) {
  const { server, state, disk } = one;
  return useMemo(() => {
    const colour = shows.includes('terms') ? termColour((state ?? disk).currentTerm) : undefined;
    return (
      <tr data-role={roleText(one, shows)}>
        <th scope="row">
          <span style={{ '--term': colour }}>{shortened(server, 4)}</span>
        </th>
        <LogCells one={one} columns={columns} shows={shows} />
        {shows.includes('state machines') && (
          <td class="log-beside">
            <div key={machine} class="log-machine" title={machine}>
              {machine}
            </div>
          </td>
        )}
        {shows.includes('disks') && (
          <td
            class={`log-beside log-disk${isUnsaved(one) ? ' log-unsaved' : ''}`}
            title={diskText(disk)}
          >
            <span>
              term {disk.currentTerm}, {voteText(disk)}
            </span>{' '}
            <span>log {spanText(disk)}</span>
          </td>
        )}
      </tr>
    );
  }, [state, disk, machine, one.isPaused, one.usesDisk, columns.join(), shows.join()]);
}

/** The cells of one log. All indexes that the snapshot covers share one cell. */
function LogCells({ one, columns, shows }: LogRowProps) {
  const { snapshot } = one.state ?? one.disk;
  const compacted = snapshotIndex(one.state ?? one.disk);
  const covered = columns.filter((index) => index <= compacted).length;
  return (
    <>
      {snapshot !== null && covered > 0 && (
        <td colSpan={covered}>
          <div
            class="log-entry is-snapshot"
            title={`snapshot up to ${compacted} of term ${snapshot.lastIncludedTerm}`}
          >
            <span>{covered > 1 ? `snapshot 1–${compacted}` : `1–${compacted}`}</span>
          </div>
        </td>
      )}
      {columns.slice(covered).map((index) => (
        <td key={index}>
          <LogCell one={one} index={index} shows={shows} />
        </td>
      ))}
    </>
  );
}

function LogCell({ one, index, shows }: Omit<LogRowProps, 'columns'> & { readonly index: number }) {
  const { state, disk } = one;
  const entry = entryAt(state ?? disk, index);
  if (entry === undefined) return <div class="log-slot" />;
  const { term, payload } = entry;
  const hasTerms = shows.includes('terms');
  const commit = index <= (state?.commitIndex ?? 0) ? 'committed' : 'uncommitted';
  // A server that is down does not know which entries are committed.
  const status = state !== null && shows.includes('commits') ? commit : undefined;
  const isOnDisk = index < snapshotIndex(disk) || termAt(disk, index) === term;
  const isStored = isOnDisk || !one.usesDisk;
  return (
    <div
      key={term}
      class={`log-entry is-${payload.kind}${isStored ? '' : ' log-unsaved'}`}
      data-status={status}
      style={{ '--term': hasTerms ? termColour(term) : undefined }}
      title={[
        payloadText(entry),
        status && COMMIT_WORDS[status],
        isStored ? undefined : 'not on disk',
      ]
        .filter(Boolean)
        .join(', ')}
    >
      <span
        class={payload.kind === 'config' && partsOf(payload).length > 0 ? 'log-parts' : undefined}
      >
        {shortened(entryText(entry), 40)}
      </span>
      {hasTerms && payload.kind !== 'config' && <small>{term}</small>}
    </div>
  );
}

/** True if a crash would lose something that must survive it. */
function isUnsaved({ state, disk, usesDisk }: RingServer): boolean {
  if (state === null || !usesDisk) return false;
  if (state.currentTerm !== disk.currentTerm || state.votedFor !== disk.votedFor) return true;
  return firstDifference(state, disk) <= Math.max(lastIndex(state), lastIndex(disk));
}
