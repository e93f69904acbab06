/** Draws a server's disk as a row in the table of the servers, below the row of its memory. */
import type { ServerState } from '../../../skeleton/contract/index.ts';
import { sameJson } from '../../trace/json.ts';
import { entryAt, snapshotIndex } from '../../trace/log.ts';
import type { DiskAtEvent } from './disks.ts';
import { Entry } from './entry.tsx';

/** Shows one version of the disk. Values that differ from the server's memory are red. */
export function DiskRow({
  version: { label, disk },
  state,
  indexes,
}: {
  readonly version: DiskAtEvent;
  /** The memory; `null` while the server is down. */
  readonly state: ServerState | null;
  readonly indexes: readonly number[];
}) {
  // The disk from before the step is expected to differ. It is compared with itself, so that nothing is red.
  const memory = label === 'disk before' ? disk : (state ?? disk);
  const field = (name: 'currentTerm' | 'votedFor') => (
    <td class={disk[name] === memory[name] ? undefined : 'behind'}>{disk[name] ?? '–'}</td>
  );
  /** True if the memory has this index, in its log or its snapshot, and the disk does not. */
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
