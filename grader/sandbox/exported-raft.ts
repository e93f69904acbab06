/** Checks what `raft.ts` exports. */
import type { Raft } from '../../skeleton/contract/index.ts';
import { RAFT_FILE } from '../run/lab.ts';
import { exportedHandlers } from './exported-handlers.ts';

/** The required handlers. The type makes the compiler complain if the contract gets another one. */
const REQUIRED: Readonly<Record<keyof Omit<Raft, 'handleCustom'>, true>> = {
  restart: true,
  electionTimeout: true,
  heartbeatTimeout: true,
  handleRequestVoteRequest: true,
  handleRequestVoteResponse: true,
  handleAppendEntriesRequest: true,
  handleAppendEntriesResponse: true,
  clientRequest: true,
  handleInstallSnapshotRequest: true,
  handleInstallSnapshotResponse: true,
  takeSnapshot: true,
  changeServers: true,
};

/**
 * Returns the exported Raft, without calling it.
 *
 * @throws SubmissionError if there is none, or if it lacks a handler.
 */
export function checkedRaft(exported: unknown): Raft {
  const wanted = { file: RAFT_FILE, name: 'raft', type: 'Raft', optional: ['handleCustom'] };
  return exportedHandlers(exported, { ...wanted, required: Object.keys(REQUIRED) }) as Raft;
}
