/**
 * The helpers that `puppets.ts` and `stage.ts` had in version 0.1.0, so that scenarios from that time still run. New
 * scenarios use `Puppet` and `RealServer`, whose comments explain each step.
 */
import type { ScriptedServer, World } from '../grader/index.ts';
import type {
  AppendEntriesRequest,
  LogEntry,
  Message,
  Payload,
  RequestVoteRequest,
  ServerId,
  ServerState,
} from '../skeleton/contract/index.ts';
import { type Append, entryOf, type MessageOf, Puppet, type Replies, sameLog } from './puppet.ts';

export type Abilities = Omit<Replies, 'hints'>;

/** A {@link Puppet} that names the receiver of each request. At first it replies to all requests. */
export class VotingPuppet {
  readonly id: ServerId;
  readonly puppet: ScriptedServer;
  readonly #peer: Puppet;

  constructor(world: World, id: ServerId) {
    this.id = id;
    this.puppet = world.puppet(id);
    this.#peer = new Puppet(world, id, id, []);
    this.able({ votes: true, acks: true });
  }

  get currentTerm(): number {
    return this.#peer.currentTerm;
  }

  get votedFor(): ServerId | null {
    return this.#peer.votedFor;
  }

  get role(): Puppet['role'] {
    return this.#peer.role;
  }

  get log(): readonly LogEntry[] {
    return this.#peer.log;
  }

  get lastIndex(): number {
    return this.#peer.lastIndex;
  }

  get lastTerm(): number {
    return this.#peer.lastTerm;
  }

  termAt(index: number): number {
    return this.#peer.termAt(index);
  }

  able(change: Partial<Abilities>): void {
    this.#peer.replyTo(change);
  }

  heard<T extends Message['type']>(type: T): MessageOf<T>[] {
    return this.#peer.heard(type);
  }

  enterTerm(term: number): void {
    this.#peer.enterTerm(term);
  }

  voteFor(candidate: ServerId, term: number): void {
    this.#peer.voteFor(candidate, term);
  }

  stand(term: number): void {
    this.#peer.becomeCandidate(term);
  }

  askVote(to: ServerId): void {
    this.#peer.sendRequestVote(to);
  }

  voteRequest(to: ServerId): Omit<RequestVoteRequest, 'from'> {
    return { ...this.#peer.voteRequest(), to };
  }

  lead(): void {
    this.#peer.becomeLeader();
  }

  write(...payloads: readonly Payload[]): void {
    for (const payload of payloads) this.#peer.add(payload);
  }

  adoptLog(log: readonly LogEntry[]): void {
    this.#peer.adoptLog(log);
  }

  append(to: ServerId, what: Append = {}): void {
    this.puppet.send(this.appendRequest(to, what));
  }

  appendRequest(to: ServerId, what: Append = {}): Omit<AppendEntriesRequest, 'from'> {
    return { ...this.#peer.appendRequest(what), to };
  }
}

/** All puppets of a run. */
export class VotingPuppets {
  readonly all: readonly VotingPuppet[];
  readonly #world: World;

  constructor(world: World, puppets: readonly ServerId[]) {
    this.#world = world;
    this.all = puppets.map((id) => new VotingPuppet(world, id));
  }

  one(id: ServerId): VotingPuppet {
    const found = this.all.find((puppet) => puppet.id === id);
    if (found === undefined) throw new Error(`scenario: ${id} is not a puppet`);
    return found;
  }

  at(place: number): VotingPuppet {
    const found = this.all[place];
    if (found === undefined) throw new Error(`scenario: there is no puppet number ${place}`);
    return found;
  }

  able(change: Partial<Abilities>): void {
    for (const puppet of this.all) puppet.able(change);
  }

  termAbove(...terms: readonly number[]): number {
    return Math.max(0, ...terms, ...this.all.map((puppet) => puppet.currentTerm)) + 1;
  }

  /** Makes a puppet the leader of a term by the votes of puppets alone. */
  crown(leader: VotingPuppet, term: number): VotingPuppet {
    leader.stand(term);
    const others = this.all.filter((puppet) => puppet !== leader && puppet.currentTerm < term);
    const idle = others.filter(({ role }) => role === 'follower');
    const busy = others.filter(({ role }) => role !== 'follower');
    const needed = Math.floor(this.#world.servers.length / 2);
    const voters = [...idle, ...busy].slice(0, needed);
    if (voters.length < needed)
      this.#world.notReached(`${leader.id} has a majority in term ${term}`);
    for (const voter of voters) voter.voteFor(leader.id, term);
    leader.lead();
    return leader;
  }
}

export function votingPuppets(world: World, puppets: readonly ServerId[]): VotingPuppets {
  return new VotingPuppets(world, puppets);
}

/** Now `RealServer.becomesLeader`. */
export function electSubject(
  world: World,
  subject: ServerId,
  cast: VotingPuppets,
  voters: readonly VotingPuppet[] = cast.all,
): number {
  for (const voter of voters) voter.able({ votes: true, rival: false, acks: true });
  return world.reach(`${subject} leads by the votes of the others`, () => {
    const state = world.state(subject);
    return state.role === 'leader' && state.currentTerm;
  });
}

/** Now `RealServer`. */
export interface Stage {
  readonly world: World;
  readonly subject: ServerId;
  readonly cast: VotingPuppets;
  state(): ServerState;
}

/** Now `amongPuppets`. */
export function stage(world: World): Stage {
  const [subject, ...puppets] = world.servers;
  if (subject === undefined) throw new Error('scenario: an empty cluster');
  const cast = votingPuppets(world, puppets);
  cast.able({ votes: false, acks: false });
  return { world, subject, cast, state: () => world.state(subject) };
}

/** Now `Puppet.lead`. */
export function reign(
  { cast }: Stage,
  leader: VotingPuppet,
  what: { readonly term: number; readonly log?: readonly LogEntry[] },
): VotingPuppet {
  if (what.log !== undefined) leader.adoptLog(what.log);
  return cast.crown(leader, what.term);
}

/** Now `Puppet.addEntries`. */
export function writeEntries(leader: VotingPuppet, count: number): void {
  for (let added = 0; added < count; added += 1) {
    leader.write(entryOf(leader.currentTerm, leader.lastIndex + 1).payload);
  }
}

/** Now `Puppet.appendEntries`. */
export function tell(
  { world, subject }: Stage,
  leader: VotingPuppet,
  what: Parameters<VotingPuppet['append']>[1],
): void {
  leader.append(subject, what);
  world.run(2);
}

/** Now `Puppet.deliver`. */
export function arrivesLate(
  { world }: Stage,
  sender: VotingPuppet,
  message: Parameters<VotingPuppet['puppet']['send']>[0],
): void {
  sender.puppet.send(message);
  world.run(2);
}

/** Now `RealServer.mustHaveLogOf`. */
export function hasWholeLog({ world, subject }: Stage, leader: VotingPuppet): void {
  const whole = leader.log;
  const what = `${subject} has applied all ${whole.length} entries of ${leader.id}'s log`;
  world.expect(what, () => world.applied(subject).length >= whole.length);
  world.expect(`${subject} has the log of ${leader.id}`, () =>
    sameLog(world.state(subject).log, whole),
  );
}

/** Now `RealServer.leadsWithEqualLogs`. */
export function leadsInPeace({ world, subject, cast }: Stage): number {
  electSubject(world, subject, cast);
  world.agree('in peace', { count: 1 });
  return world.reach('everybody has the whole log', () => {
    const end = world.lastIndex(subject);
    return cast.all.every((puppet) => puppet.lastIndex === end) && end;
  });
}

/** Now `RealServer.mustRecover`. */
export function allIsWell({ world, subject, cast }: Stage, limits?: { clear(): void }): void {
  limits?.clear();
  world.network.heal();
  cast.able({ votes: true, acks: true, rival: false });
  world.agree('all is well', { count: 1 });
  const log = () => world.state(subject).log;
  world.expect('everybody has the log of the leader', () =>
    cast.all.every((puppet) => sameLog(puppet.log, log())),
  );
}
