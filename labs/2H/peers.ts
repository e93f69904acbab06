/**
 * The peers of one real server, which can take any step in any situation, and still obey the rules of Raft.
 *
 * Three puppets are a majority of the five servers. The fourth is silent, and a real leader can remove and add it. A
 * puppet that leads writes in parallel, so it loses its uncommitted entries together with its term.
 */
import type { World } from '../../grader/index.ts';
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import { type Tuple, take, without } from '../clusters.ts';
import type { Puppet, Unaddressed } from '../puppet.ts';
import { latestConfig } from '../shared/raft/changes.ts';
import { expectWhileSending, RealServer } from '../stage.ts';
import { SETTLE_MS } from './stage.ts';

export class Peers {
  readonly world: World;
  readonly server: RealServer;
  readonly #puppets: Tuple<Puppet, 3>;
  readonly #silent: ServerId;
  readonly #sent: { readonly from: Puppet; readonly message: Unaddressed }[] = [];
  /** All servers have stored and committed the log up to this index. */
  #agreed = 0;

  constructor(world: World) {
    this.world = world;
    this.server = new RealServer(world);
    const [a, b, c, silent] = take(4, this.server.peers);
    this.#puppets = [a, b, c];
    this.#silent = silent.id;
  }

  get #latestTerm(): number {
    return this.server.newTerm() - 1;
  }

  /** The puppet that leads the latest term. If there is none, one is elected, in that term if it still can be. */
  leader(): Puppet {
    const term = this.#latestTerm;
    const current = this.#puppets.filter(({ currentTerm }) => currentTerm === term);
    const leader = current.find(({ role }) => role === 'leader');
    if (leader !== undefined) return leader;
    const [only = this.#puppets[0]] = current;
    const isOpen = term > 0 && current.every((one) => one === only && one.role === 'candidate');
    return isOpen ? this.#elect(only, term) : this.newLeader();
  }

  /** Elects a puppet in a new term. It has one new entry, and none of the last puppet's uncommitted ones. */
  newLeader(): Puppet {
    return this.#elect(this.world.random.pick(this.#puppets), this.#latestTerm + 1);
  }

  /** The leader adds entries, and sends its log from the agreed index on, or only `count` entries of that. */
  append(added = 0, count = Number.POSITIVE_INFINITY): void {
    const leader = this.leader();
    leader.addEntries(added);
    const prevLogIndex = this.#agreed;
    this.#say(leader, leader.appendRequest({ prevLogIndex, count, leaderCommit: prevLogIndex }));
  }

  /** The leader commits its log, and says so in a heartbeat. */
  commit(): void {
    const leader = this.#committed();
    this.#say(leader, leader.appendRequest({ leaderCommit: leader.lastIndex }));
  }

  /** The leader adds entries, commits its log, and sends a snapshot of all but the last `omitted` entries. */
  install(added = 0, omitted = 0): void {
    this.leader().addEntries(added);
    const leader = this.#committed();
    const index = Math.max(leader.lastIndex - omitted, 1);
    const payloads = leader.log.slice(0, index).map(({ payload }) => payload);
    const { servers } = payloads.findLast((one) => one.kind === 'config') ?? this.world;
    const snapshot = { ...leader.snapshotAt(index), servers, data: null };
    this.#say(leader, { type: 'InstallSnapshotRequest', term: leader.currentTerm, snapshot });
  }

  /** A puppet asks for a vote: in the latest term if it is a rival and has not heard of that term, or else in a new one. */
  ask({ isRival = false } = {}): void {
    this.#shareLog();
    const term = this.#latestTerm;
    const rival = this.#puppets.find(({ currentTerm }) => isRival && currentTerm < term);
    const candidate = rival ?? this.#puppets[0];
    candidate.becomeCandidate(rival === undefined ? term + 1 : term);
    this.#say(candidate, candidate.voteRequest());
  }

  /** A puppet refuses an old request in a new term. */
  refuse(refusal: (term: number) => Unaddressed): void {
    const [puppet] = this.#puppets;
    puppet.enterTerm(this.#latestTerm + 1);
    this.#say(puppet, refusal(puppet.currentTerm));
  }

  /** The last messages arrive again, the newest first. */
  repeat(count: number): void {
    for (const { from, message } of this.#sent.slice(-count).reverse()) from.deliver(message);
  }

  /** Whether two puppets reply to requests. They are a majority only together with the real server. */
  reply(isOn: boolean): void {
    for (const puppet of take(2, this.#puppets))
      puppet.replyTo({ votes: isOn, acks: isOn, snapshots: isOn });
  }

  /** Set-up: the real server wins an election. */
  electServer(): void {
    this.world.goesOff(this.server.id, 'election');
    this.server.becomesLeader(take(2, this.#puppets));
    this.world.run(SETTLE_MS);
  }

  /** Asks the real server to remove the silent puppet, or to add it again. */
  changeServers(): void {
    const { world, server } = this;
    const { servers } = latestConfig(world, server.id) ?? world;
    const isMember = servers.includes(this.#silent);
    world.changeServers(server.id, isMember ? without(world, this.#silent) : world.servers);
  }

  /** Goal: the real server acknowledges and applies the log of the leader, which adds no entry for that. */
  mustFollow(): void {
    const { world, server } = this;
    this.reply(false);
    let leader = this.leader();
    const heardBefore = this.#puppets.map(({ id }) => world.puppet(id).heard.length);
    const isAck = (m: Message): boolean =>
      m.type === 'AppendEntriesResponse' &&
      m.success &&
      m.term === leader.currentTerm &&
      m.matchIndex >= leader.lastIndex;
    const isDone = (): boolean =>
      server.state.lastApplied >= leader.lastIndex &&
      world.puppet(leader.id).heard.slice(heardBefore[this.#puppets.indexOf(leader)]).some(isAck);
    expectWhileSending(world, `${server.id} acknowledges and applies the log`, isDone, () => {
      leader = this.#committed();
      const [prevLogIndex, end] = [this.#agreed, leader.lastIndex];
      this.#say(leader, leader.appendRequest({ prevLogIndex, count: end, leaderCommit: end }));
    });
    this.#agreed = leader.lastIndex;
  }

  #elect(puppet: Puppet, term: number): Puppet {
    this.#shareLog();
    const voters = this.#puppets.filter((one) => one !== puppet);
    return puppet.lead({ term, voters, entries: 1 });
  }

  /** Gives all puppets the most up-to-date log that one of them has stored. */
  #shareLog(): void {
    const stored = this.#puppets.filter(({ role }) => role !== 'leader');
    const newestFirst = stored.sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
    const [{ log }] = take(1, newestFirst);
    for (const puppet of this.#puppets) puppet.adoptLog(log);
  }

  /** The leader, after the other puppets have stored its log. */
  #committed(): Puppet {
    const leader = this.leader();
    for (const puppet of this.#puppets) puppet.adoptLog(leader.log);
    return leader;
  }

  #say(from: Puppet, message: Unaddressed): void {
    this.#sent.push({ from, message });
    from.deliver(message);
  }
}
