/** The end of a full report on a Raft: the servers after the last step. */
import type { Verdict } from '../verdict.ts';
import type { RunBlock } from './blocks.ts';
import { logFacts, serverTable } from './server-table.ts';
import { clusterSummary } from './stall/cluster-summary.ts';
import type { RunEvents } from './timers.ts';

/** A run without progress also gets its elections, the lengths of its timers, and its last messages. */
export function finalServers(verdict: Verdict, recording: RunEvents): RunBlock[] {
  const { events } = recording;
  if (verdict !== 'no progress') return serverTable(events);
  return [...clusterSummary(recording), ...logFacts(events)];
}
