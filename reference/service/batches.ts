/**
 * Chapter 8: how requests get into the log, and who replies (§8; dissertation §10.2.2).
 *
 * Each command is a batch: a list of requests. A leader has one batch on its way through Raft, and collects the next
 * one meanwhile. A single client is not delayed, and many clients share one write to the disk.
 *
 * @module
 */
import type { LogEntry } from '../../skeleton/contract/index.ts';
import type { ServiceEffect, ServiceEnvironment } from '../../skeleton/contract/service.ts';
import { propose, sendPacket } from './effects.ts';
import type { Request } from './packets.ts';
import { needsEntry } from './reads.ts';
import { execute } from './sessions.ts';
import type { ServerStep, State } from './state.ts';

/**
 * Proposes the next batch, if there is a reason and the previous one is applied. A batch for reads may be empty.
 *
 * Why nobody gets a reply yet: a partitioned leader accepts an entry too. The next leader replaces it, and a write that
 * was reported as done would be gone.
 */
export function proposeBatch(s: State, env: ServiceEnvironment): ServerStep {
  const isWanted = s.nextBatch.length > 0 || needsEntry(s, env);
  if (s.isProposing || !isWanted) return { state: s, effects: [] };
  return { state: { ...s, isProposing: true, nextBatch: [] }, effects: [propose(s.nextBatch)] };
}

/**
 * Executes the requests of a committed entry. The leader that proposed it replies.
 *
 * Paper   Figure 2 "If command received from client: append entry to local log, respond after entry applied to state
 *         machine"
 *
 * Why the entry says who gets a reply, and not its index: `s1` accepts a request at index 5 and is deposed. The next
 * leader commits another client's request there. If `s1` replied to "the client that waits for index 5", that client
 * would get the other one's output.
 *
 * Why only the entries of its own term: a reply from any server would be true, because the entry is committed. But a
 * server applies its log again after each restart, and would answer all those requests again. If the proposer is gone,
 * the client retries, and its session has the output.
 */
export function applyBatch(
  s: State,
  { term, payload }: LogEntry,
  env: ServiceEnvironment,
): ServerStep {
  if (payload.kind !== 'command') return { state: s, effects: [] };

  const isOwn = env.raft.role === 'leader' && term === env.raft.currentTerm;
  const effects: ServiceEffect[] = [];
  let { replicated } = s;
  for (const request of payload.command as readonly Request[]) {
    const outcome = execute(replicated, request, env.limits.sessions);
    replicated = outcome.replicated;
    if (isOwn && outcome.reply !== null) {
      effects.push(sendPacket(request.client, outcome.reply, env));
    }
  }
  return { state: { ...s, replicated, isProposing: s.isProposing && !isOwn }, effects };
}
