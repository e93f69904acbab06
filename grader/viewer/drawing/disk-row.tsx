/** A disk as a row in the table of the servers. */
import type { ServerState } from '../../../skeleton/contract/index.ts';
import { sameJson } from '../../trace/json.ts';
import { entryAt, snapshotIndex } from '../../trace/log.ts';
import type { DiskAtEvent } from './disks.ts';
import { Entry } from './entry.tsx';

/** Values that differ from the server's memory are red, except those from before the step. */
export function DiskRow({
  then: { label, disk },
  state,
  indexes,
}: {
  readonly then: DiskAtEvent;
  /** The memory; `null` while the server is down. */
  readonly state: ServerState | null;
  readonly indexes: readonly number[];
}) {
  const memory = label === 'disk before' ? disk : (state ?? disk);
  const field = (name: 'currentTerm' | 'votedFor') => (
    <td class={disk[name] === memory[name] ? undefined : 'behind'}>{disk[name] ?? '–'}</td>
  );
  const isMissing = (index: number): boolean =>
    index > snapshotIndex(disk) &&
    entryAt(disk, index) === undefined &&
    (index <= snapshotIndex(memory) || entryAt(memory, index) !== undefined);
  const differs = (index: number): boolean =>
    !sameJson(entryAt(disk, index), entryAt(memory, index));
  return (
    <tr class="disk-row">
      <th scope="row" colSpan={2}>
        {label}
      </th>
      {field('currentTerm')}
      {field('votedFor')}
      {indexes.map((index) =>
        isMissing(index) ? (
          <td key={index} class="entry behind">
            missing
          </td>
        ) : (
          <Entry
            key={index}
            index={index}
            now={{ state: null, disk, usesDisk: true }}
            matchIndex={null}
            isBehind={differs(index)}
          />
        ),
      )}
    </tr>
  );
}
