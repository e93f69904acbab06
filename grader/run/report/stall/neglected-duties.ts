/**
 * Finds the first step that goes wrong in a run without progress.
 *
 * No rule is broken in such a run: some server has neglected a duty. Only a shortfall that lasts until the end of the run
 * counts, because the stall cannot come from one that a later step made up for.
 */

import type { Message, ServerId } from '../../../../skeleton/contract/index.ts';
import { hasName } from '../../../checkers/extensions/bodies.ts';
import { watchMembers } from '../../../checkers/servers.ts';
import { isExtended } from '../../../trace/administrator.ts';
import type { StepEvent } from '../../../trace/event.ts';
import type { VoterLists } from '../../../trace/voters.ts';
import { type RunEvents, sleepers } from '../timers.ts';
import { writeAfter } from '../writes.ts';
import {
  type DutyOutcome,
  type DutyStep,
  type PeerResponse,
  type Shortfall,
  sentIn,
} from './duty.ts';
import { candidateDuties, electionDuties } from './election-duties.ts';
import { followerDuties } from './follower-duties.ts';
import { leaderDuties, replicationDuties } from './leader-duties.ts';

/** A shortfall, and the step with which it began. */
export interface NeglectedDuty extends Shortfall {
  readonly step: StepEvent;
}

interface OpenNeglectedDuty extends NeglectedDuty {
  /** The time of the latest shortfall. */
  until: number;
}

const NEW_TERM: Pick<DutyStep, 'hasAskedAgain' | 'transferAt'> = {
  hasAskedAgain: false,
  transferAt: null,
};
const PEER_DUTIES = [...candidateDuties, ...replicationDuties];
const OWN_DUTIES = [...electionDuties, ...followerDuties, ...leaderDuties];

/** Returns `null` if the run supports no guess. */
export function firstNeglectedDuty(recording: RunEvents): NeglectedDuty | null {
  const asleep = sleepers(recording).map(({ since: step }) => ({
    step,
    isPartial: true as const,
    text: `left the server without the ${step.state.role === 'leader' ? 'heartbeat' : 'election'} timer that it needs`,
    effect: step.effects.find(({ type }) => type === 'cancelTimer'),
  }));
  const open = openNeglectedDuties(recording);
  const lasting = open.filter((neglected) => lasts(neglected, neglected.until));
  // A follower may never get a second request that could show the shortfall again.
  const end = recording.events.at(-1)?.at ?? 0;
  const uncommitted = open.filter(
    (neglected) => neglected.field === 'commitIndex' && lasts(neglected, end),
  );
  return earliest([...lasting, ...asleep]) ?? earliest(uncommitted);
}

function lasts({ step, waitMs = 0 }: NeglectedDuty, until: number): boolean {
  return until - step.at >= waitMs;
}

function earliest(neglectedDuties: NeglectedDuty[]): NeglectedDuty | null {
  return neglectedDuties.sort((one, other) => one.step.n - other.step.n)[0] ?? null;
}

function openNeglectedDuties({ run, events }: RunEvents): readonly OpenNeglectedDuty[] {
  const servers = new Map<ServerId, ServerDuties>();
  const members = watchMembers(run);
  for (const event of events) {
    if (event.kind === 'crash') servers.delete(event.server);
    if (event.kind !== 'step') continue;
    members.see(event);
    const server = servers.get(event.server) ?? new ServerDuties(run, event.at);
    servers.set(event.server, server);
    server.judge(event, members.of(event.state), members.voters(event.state));
  }
  return [...servers.values()].flatMap((server) => server.neglectedDuties());
}

/** The duties of one server, from its start to its crash. */
class ServerDuties {
  readonly #run: RunEvents['run'];
  readonly #votes = new Map<ServerId, boolean>();
  readonly #acks = new Map<ServerId, PeerResponse>();
  /** By duty and peer. */
  readonly #open = new Map<string, OpenNeglectedDuty>();
  #heardAt: number;
  #hasTimedOut = false;
  /** The write in flight, if the disk is slow. */
  #write: number | null = null;
  #extensions = NEW_TERM;

  constructor(run: RunEvents['run'], startedAt: number) {
    this.#run = run;
    this.#heardAt = startedAt;
  }

  judge(event: StepEvent, members: readonly ServerId[], voters: VoterLists): void {
    const { server, input, before, state, at } = event;
    if (this.#run.slowDisks) this.#write = writeAfter(event, this.#write);
    if (before === null) return;
    const got = input.type === 'deliver' ? input.message : null;
    const isRequest =
      got?.type === 'AppendEntriesRequest' || got?.type === 'InstallSnapshotRequest';
    const hearsLeader = isRequest && got.from !== server && got.term >= before.currentTerm;
    if (hearsLeader) this.#heardAt = at;
    this.#hasTimedOut = !hearsLeader && (this.#hasTimedOut || input.type === 'electionTimeout');
    if (state.currentTerm !== before.currentTerm) {
      this.#votes.clear();
      this.#extensions = NEW_TERM;
    }
    if (isExtended(this.#run)) this.#followExtensions(event, got);
    if (got?.term === state.currentTerm) this.#remember(got, at);
    for (const peer of this.#acks.keys()) {
      if (state.role !== 'leader' || !members.includes(peer)) this.#acks.delete(peer);
    }
    const leader = { hearsLeader, heardAt: this.#heardAt, hasTimedOut: this.#hasTimedOut };
    const told = { got, ...leader, ...this.#extensions, votes: this.#votes, acks: this.#acks };
    const step: DutyStep = { ...event, ...told, before, members, voters, run: this.#run };
    for (const peer of new Set([...members, ...Object.keys(before.nextIndex)])) {
      const isPeer = peer !== server && members.includes(peer);
      for (const [place, duty] of PEER_DUTIES.entries()) {
        this.#note(`${place} ${peer}`, isPeer ? duty(step, peer) : 'met', event);
      }
    }
    for (const [place, duty] of OWN_DUTIES.entries()) this.#note(`${place}`, duty(step), event);
  }

  neglectedDuties(): readonly OpenNeglectedDuty[] {
    return [...this.#open.values()];
  }

  #followExtensions(event: StepEvent, got: Message | null): void {
    if (got !== null && hasName(got, 'TransferLeadership'))
      this.#extensions = { ...this.#extensions, transferAt: event.at };
    if (sentIn(event, 'Custom')?.name === 'PreVoteRequest')
      this.#extensions = { ...this.#extensions, hasAskedAgain: true };
  }

  #remember(got: Message, at: number): void {
    if (got.type === 'RequestVoteResponse') this.#votes.set(got.from, got.voteGranted);
    if (got.type !== 'AppendEntriesResponse' && got.type !== 'InstallSnapshotResponse') return;
    const isPositive = got.type === 'AppendEntriesResponse' ? got.success : got.matchIndex > 0;
    const last = this.#acks.get(got.from);
    const latest = isPositive ? got.matchIndex : 0;
    const acknowledged = isPositive ? Math.max(latest, last?.acknowledged ?? 0) : 0;
    const highest = Math.max(acknowledged, last?.highest ?? 0);
    this.#acks.set(got.from, { at, isPositive, latest, acknowledged, highest });
  }

  #note(key: string, outcome: DutyOutcome, step: StepEvent): void {
    // Any duty may wait for a write.
    if (outcome === null || (outcome !== 'met' && this.#write !== null)) return;
    const open = this.#open.get(key);
    if (outcome === 'met') this.#open.delete(key);
    else if (open !== undefined && open.kind === outcome.kind) open.until = step.at;
    else this.#open.set(key, { ...outcome, step, until: step.at });
  }
}
