/** Draws one index of a server's log as a table cell: an entry, a sign for the snapshot, or an empty cell. */

import type { LogEntry } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { payloadText } from '../../run/report/words.ts';
import { entryAt, snapshotIndex, termAt } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { configurationLabel } from './labels.ts';
import type { ServerAtEvent } from './picture.ts';
import { termColour } from './terms.ts';

const PAYLOAD_LENGTH_MAX = 6;

export function Entry({
  index,
  now: { state, disk, usesDisk },
  matchIndex,
  isBehind = false,
}: {
  readonly index: number;
  /** The server at the current event. While it is down, the log on its disk is shown. */
  readonly now: Pick<ServerAtEvent, 'state' | 'disk' | 'usesDisk'>;
  /** The leader's `matchIndex` for this server. The cell with that index gets a mark. */
  readonly matchIndex: number | null;
  /** True for an entry on a disk that the server's memory does not have. */
  readonly isBehind?: boolean;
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
  const isStored = !usesDisk || termAt(disk, index) === entry.term;
  const facts = [
    `index ${index}, term ${entry.term}: ${payloadText(entry)}`,
    ...(isCommitted ? ['committed'] : []),
    ...(isStored ? [] : ['not on disk']),
  ].join(', ');
  const classes = [
    'entry',
    isCommitted && 'committed',
    !isStored && 'unstored',
    isBehind && 'behind',
  ];
  return (
    <td class={classes.filter(Boolean).join(' ')} title={facts}>
      <span
        class={entry.payload.kind === 'config' ? 'config' : undefined}
        style={{ background: termColour(entry.term) }}
      >
        {payloadOf(entry)}
        <sub>{entry.term}</sub>
      </span>
      {mark}
    </td>
  );
}

/** A command in a few characters, or the members of a configuration: `{s1, s2}`. */
function payloadOf({ payload }: LogEntry): string {
  if (payload.kind === 'config') {
    const setOf = (servers: readonly string[]): string => `{${servers.map(nameOf).join(', ')}}`;
    return configurationLabel(payload, setOf);
  }
  if (payload.kind === 'noop') return payload.kind;
  const text =
    typeof payload.command === 'string' ? payload.command : JSON.stringify(payload.command);
  return shortened(text, PAYLOAD_LENGTH_MAX);
}
