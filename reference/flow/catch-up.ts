/**
 * Chapter 16.3: how a follower catches up under load (§7).
 *
 * `s1` sends `s3` its snapshot at index 2,000. That takes six seconds, and after four, `s1` takes a snapshot at index
 * 4,000. `s3` installs the first one, and needs entry 2,001, which is gone. So it gets the second snapshot, and the
 * same happens again. One transfer is enough only if `s1` keeps its log until it has sent `s3` the entries too.
 *
 * @module
 */
import type {
  Custom,
  InstallSnapshotResponse,
  Json,
  Raft,
  ServerId,
} from '../../skeleton/contract/index.ts';
import type { ChunkResponse } from './chunks.ts';
import { estimateLength } from './json-text.ts';
import { firstUnsent, type PipelineState } from './pipelining.ts';

/**
 * A leader begins to keep its log when a follower responds to a first chunk. If that is also the last one, the response
 * is an InstallSnapshotResponse.
 *
 * Why not when it sends that chunk: it also sends one to a server that is down, and would keep its log for nothing.
 */
export function keepLogFor(s: CatchUpState, m: Custom | InstallSnapshotResponse): CatchUpState {
  const isFirst = m.type !== 'Custom' || (m.body as ChunkResponse).offset === 0;
  const begins = s.role === 'leader' && m.term === s.currentTerm && isFirst;
  if (!begins) return s;
  if (s.catchingUp?.length) return { ...s, catchingUp: [...s.catchingUp, m.from] };
  return { ...s, catchingUp: [m.from], keptLength: 0 };
}

/** A server that, as leader, knows the followers for which it keeps its log. */
export interface CatchUpState extends PipelineState {
  readonly catchingUp?: readonly ServerId[];
  /** The number of characters in the commands since it began to keep the log. */
  readonly keptLength?: number;
}

/**
 * A leader skips a snapshot that would discard entries which such a follower still needs.
 *
 * Paper   §7 "Once a server completes writing a snapshot, it may delete all log entries up through the last included
 *         index"
 * Spec    TakeSnapshot(i, index)
 *
 * Why this is safe: the log has all that the snapshot has. The state machine offers a newer snapshot later.
 *
 * Why a limit: `s3` crashes during the transfer, and never returns. The log would grow until `s1` has no memory left.
 * So `s1` takes the first snapshot after the limit, and no longer waits for `s3`.
 */
export function takeSnapshotUnlessNeeded(core: Raft): Raft<CatchUpState>['takeSnapshot'] {
  return (s, index, data, env) => {
    const isNeeded = s.catchingUp?.some((id) => firstUnsent(s, id) <= index);
    if (!isNeeded) return core.takeSnapshot(s, index, data, env);
    const hasRoom = s.log.length < keptLogMax.entries && (s.keptLength ?? 0) < keptLogMax.length;
    if (hasRoom) return { state: s, effects: [] };
    const givenUp: CatchUpState = { ...s, catchingUp: [] };
    return core.takeSnapshot(givenUp, index, data, env);
  };
}

/**
 * The limit of a log that is kept for a follower, in entries and in characters of new commands.
 *
 * The log must hold all that the clients write until the follower has caught up. At 500 small entries a second, the
 * follower has 40 s. If it needs longer, it stays behind until the load drops.
 */
export const keptLogMax = { entries: 20_000, length: 100_000_000 } as const;

/** A leader measures each command as it arrives. To measure the whole log in one step would delay its heartbeats. */
export function countCommand(s: CatchUpState, command: Json): CatchUpState {
  if (!s.catchingUp?.length) return s;
  return { ...s, keptLength: (s.keptLength ?? 0) + estimateLength(command) };
}
