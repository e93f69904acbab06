/**
 * The actions from which the story of a hazard is made, such as "s1 wins an election". Each action drives real servers,
 * checks that it has happened, and adds its sentence to the story. So a story tells only what its run shows.
 *
 * A message arrives only if an action delivers it. All others are lost.
 */
import type { Message, ServerId } from '../../../../skeleton/contract/index.ts';
import type { SentMessage } from '../../../run/in-flight.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { entryAt, lastIndex, lastTerm, snapshotIndex, termAt } from '../../../trace/log.ts';
import { need, type ScriptedRun } from '../scripted-run.ts';
import { commandOf, listed } from '../words.ts';

/** Says what a step has done in the one respect that matters, such as "denies the vote". */
export type Aspect = (step: StepEvent) => string;

/** The step at which the changed code goes wrong. */
export interface SpoiledStep {
  /** The position of its sentence in the story. */
  readonly sentence: number;
  readonly step: StepEvent;
  readonly aspect: Aspect;
}

/** A leader gets this many heartbeats to bring a follower up to date. */
const ROUNDS_MAX = 4;

export class Stage {
  readonly run: ScriptedRun;
  readonly story: string[] = [];
  turn: SpoiledStep | null = null;
  /** The vote requests of each server's latest election. */
  readonly #voteRequests = new Map<ServerId, readonly SentMessage[]>();
  readonly #skipsSnapshots: boolean;

  /** @param skipsSnapshots - Plays the story without the action `takeSnapshot`. */
  constructor(run: ScriptedRun, skipsSnapshots = false) {
    this.run = run;
    this.#skipsSnapshots = skipsSnapshots;
  }

  tell(sentence: string): void {
    this.story.push(sentence);
  }

  /**
   * Tells the latest step of a server as the one that goes wrong. The script ends unless it has.
   *
   * @param sentence - Tells the input of the step. The aspect tells its result.
   */
  goesWrong(
    server: ServerId,
    sentence: string,
    { aspect, when }: { readonly aspect: Aspect; when(step: StepEvent): boolean },
  ): void {
    const step = this.run.stepOf(server);
    need(when(step));
    this.turn = { sentence: this.story.length, step, aspect };
    this.tell(sentence);
  }

  /** Lets a server time out until it is a candidate in this term, and returns the number of timeouts. */
  campaign(candidate: ServerId, term: number): number {
    const { run } = this;
    // A former leader has no election timer until it learns of a newer term.
    if (run.stateOf(candidate).role === 'leader') this.#depose(candidate);
    let timeouts = 0;
    for (; run.stateOf(candidate).currentTerm < term; timeouts++) {
      const termBefore = run.stateOf(candidate).currentTerm;
      const sent = run.take({ does: 'electionTimeout', server: candidate });
      const hasBegun = run.stateOf(candidate).currentTerm > termBefore;
      this.#voteRequests.set(candidate, hasBegun ? sent : this.#winPreVote(sent));
      need(run.stateOf(candidate).currentTerm > termBefore);
    }
    need(run.stateOf(candidate).currentTerm === term);
    return timeouts;
  }

  /** Delivers a candidate's latest request to a server, and returns what that server sends. It tells nothing. */
  reach(candidate: ServerId, server: ServerId): readonly SentMessage[] {
    const requests = this.#voteRequests.get(candidate) ?? [];
    return this.run.deliver(messageTo(server, 'RequestVoteRequest', requests));
  }

  /** Delivers a candidate's latest request to a voter, and returns the reply, which has not arrived. It tells nothing. */
  ask(candidate: ServerId, voter: ServerId): SentMessage {
    return messageTo(candidate, 'RequestVoteResponse', this.reach(candidate, voter));
  }

  /** Delivers a granted vote, with which the candidate wins. */
  win(vote: SentMessage): void {
    const { from, to, term } = vote.message;
    need(isGranted(vote));
    this.run.deliver(vote);
    this.#needLeader(to, term);
    this.tell(`${to} wins term ${term} with the vote of ${from}.`);
  }

  elect(candidate: ServerId, term: number, voters: readonly ServerId[]): void {
    const timeouts = this.campaign(candidate, term);
    for (const voter of voters) {
      const vote = this.ask(candidate, voter);
      need(isGranted(vote));
      this.run.deliver(vote);
    }
    this.#needLeader(candidate, term);
    const votes = voters.length === 1 ? 'vote' : 'votes';
    // A server that has missed a term needs a timeout for that one, too.
    const wins =
      timeouts > 1
        ? `times out ${timeouts === 2 ? 'twice' : `${timeouts} times`}, and wins`
        : 'wins';
    this.tell(`${candidate} ${wins} term ${term} with the ${votes} of ${listed(voters)}.`);
  }

  /** Gives a server a client's command, and returns its index. It tells nothing. */
  propose(server: ServerId, command: string): number {
    this.run.take({ does: 'clientRequest', server, command });
    const state = this.run.stateOf(server);
    const entry = entryAt(state, lastIndex(state));
    need(entry !== undefined && commandOf(entry) === command);
    return lastIndex(state);
  }

  /** A leader appends commands, and no follower gets them. */
  appendAlone(leader: ServerId, ...commands: readonly string[]): void {
    const entries = commands.map((one) => `\`${one}\` at index ${this.propose(leader, one)}`);
    const pronoun = commands.length === 1 ? 'it' : 'them';
    this.tell(`${leader} appends ${listed(entries)}, but no other server gets ${pronoun}.`);
  }

  /** A leader appends a command, copies its log to some followers, and commits it. */
  commit(leader: ServerId, command: string, followers: readonly ServerId[]): void {
    const index = this.propose(leader, command);
    for (const follower of followers) this.replicate(leader, follower);
    need(this.run.stateOf(leader).commitIndex === index);
    this.tell(
      `${leader} appends \`${command}\` at index ${index}, copies it to ${listed(followers)}, and commits it.`,
    );
  }

  /** Copies a leader's log to a follower, and delivers the acknowledgement. It tells nothing. */
  replicate(leader: ServerId, follower: ServerId): void {
    this.run.deliver(this.copy(leader, follower));
  }

  /** Copies a leader's log to a follower, and returns the acknowledgement, which has not arrived. It tells nothing. */
  copy(leader: ServerId, follower: ServerId): SentMessage {
    const { run } = this;
    const state = run.stateOf(leader);
    const isComplete = ({ message }: SentMessage): boolean =>
      'matchIndex' in message && message.matchIndex === lastIndex(state);
    let request = this.request(leader, follower);
    for (let round = 0; round < ROUNDS_MAX; round++) {
      const reply = run.deliver(request).find(({ message }) => message.to === leader);
      need(reply);
      if (isComplete(reply)) {
        need(termAt(run.stateOf(follower), lastIndex(state)) === lastTerm(state));
        return reply;
      }
      run.deliver(reply);
      request = this.request(leader, follower);
    }
    need(false);
  }

  /** The request to a follower that a leader has just sent, or else that of its next heartbeat. It tells nothing. */
  request(leader: ServerId, follower: ServerId): SentMessage {
    const { player } = this.run;
    const isRequest = ({ message }: SentMessage): boolean =>
      message.from === leader && message.to === follower;
    const sentLast = this.run.stepOf(leader).n;
    const waiting = player.inFlight.waiting.findLast(
      (sent) => sent.sentAt === sentLast && isRequest(sent),
    );
    const request =
      waiting ?? this.run.take({ does: 'heartbeatTimeout', server: leader }).findLast(isRequest);
    need(request);
    return request;
  }

  /** Sends a follower a heartbeat, from which it learns the leader's `commitIndex`. */
  announceCommit(leader: ServerId, follower: ServerId): void {
    this.run.deliver(this.request(leader, follower));
    need(this.run.stateOf(follower).commitIndex === this.run.stateOf(leader).commitIndex);
    this.tell(`${follower} hears of the commit, and applies its entry at that index.`);
  }

  /** A server takes a snapshot of all that it has applied. */
  takeSnapshot(server: ServerId): void {
    if (this.#skipsSnapshots) return;
    const { lastApplied } = this.run.stateOf(server);
    this.run.take({ does: 'takeSnapshot', server, behind: 0 });
    need(snapshotIndex(this.run.stateOf(server)) === lastApplied);
    this.tell(`${server} takes a snapshot up to index ${lastApplied}.`);
  }

  /** Only some servers stay connected, on a network without losses, and time passes. */
  leaveAlone(servers: readonly ServerId[], until: 'elected' | 'applied'): void {
    this.run.heal({ servers, until });
    const others = this.run.schedule.servers.filter((one) => !servers.includes(one));
    const client = until === 'applied' ? ', and a client sends a new command' : '';
    this.tell(
      `From now on, ${listed(others)} cannot be reached. ${listed(servers)} lose no more messages${client}.`,
    );
  }

  /** Delivers the messages of a Raft with a pre-vote, until they lead to real vote requests. Returns those. */
  #winPreVote(requests: readonly SentMessage[]): readonly SentMessage[] {
    const { run } = this;
    for (const request of requests.filter(({ message }) => message.type === 'Custom')) {
      const voter = request.message.to;
      const { role, leaderId } = run.stateOf(voter);
      if (role === 'leader') continue;
      // A follower grants no pre-vote until it has missed its leader, too.
      if (leaderId !== null) run.take({ does: 'electionTimeout', server: voter });
      const sent = run.deliver(request).flatMap((reply) => run.deliver(reply));
      if (sent.some(({ message }) => message.type === 'RequestVoteRequest')) return sent;
    }
    return [];
  }

  /** Delivers the vote request of a newer term to a leader, and loses its reply. */
  #depose(leader: ServerId): void {
    const { currentTerm } = this.run.stateOf(leader);
    const request = [...this.#voteRequests.values()]
      .flat()
      .findLast(({ message }) => message.to === leader && message.term > currentTerm);
    need(request);
    this.run.deliver(request);
    const { from, term } = request.message;
    need(this.run.stateOf(leader).role === 'follower');
    this.tell(`${leader} learns of term ${term} from ${from}, and steps down.`);
  }

  #needLeader(server: ServerId, term: number): void {
    const { role, currentTerm } = this.run.stateOf(server);
    need(role === 'leader' && currentTerm === term);
  }
}

export function isGranted({ message }: SentMessage): boolean {
  return message.type === 'RequestVoteResponse' && message.voteGranted;
}

function messageTo(to: ServerId, type: Message['type'], sent: readonly SentMessage[]): SentMessage {
  const found = sent.find(({ message }) => message.to === to && message.type === type);
  need(found);
  return found;
}
