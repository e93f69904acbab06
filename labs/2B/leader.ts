/**
 * One real leader, and puppets that follow it. It must commit an entry as soon as a majority has it, and not before.
 *
 * A puppet acknowledges only entries that it has. `Limits` keeps later entries from reaching it.
 */
import { nameOf, type World } from '../../grader/index.ts';
import { accepts, awkwardCluster, firstIsReal, oneAmongPuppets } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { amongPuppets, comes, Limits, type RealServer } from '../stage.ts';
import { majorityCommits } from './rules.ts';

/** Rule: for 60 ms the real server does not commit the entry at this index, since too few servers can have it. */
function mustNotCommit(server: RealServer, index: number, because: string): void {
  server.world.watch(60, majorityCommits, () => {
    const { commitIndex } = server.state;
    return commitIndex >= index
      ? `${nameOf(server.id)} has commitIndex ${commitIndex}, but ${because} the entry at index ${index}`
      : null;
  });
}

/**
 * The real server leads and sends entries to one follower. Another server wins and replaces them, on the follower and
 * on the old leader. The old leader wins again, and one other server acknowledges its new entry at one of these
 * indexes.
 *
 * @param isLate - True if the follower's acknowledgement of the old entries arrives only after all this.
 */
function leadsTwice(isLate: boolean): (world: World) => void {
  return amongPuppets((world, server, first, second, third, fourth) => {
    const end = server.leadsWithEqualLogs();
    const limits = new Limits(world);
    limits.set(end, second, third, fourth);
    const { currentTerm } = server;
    const held = world.network.hold(
      (message) =>
        isLate &&
        message.type === 'AppendEntriesResponse' &&
        message.from === first.id &&
        message.matchIndex > end + 3,
    );
    for (const command of ['a', 'b', 'c', 'd']) world.propose(server.id, command);
    world.reach(`${first.id} has the entries`, () => first.lastIndex > end + 3);
    world.run(12);

    second.lead({ term: server.newTerm(), voters: [third, fourth] });
    second.add({ kind: 'command', command: 'instead' });
    second.sendAppendEntries({ prevLogIndex: end, count: 1 });
    const isReplaced = () => server.lastIndex === end + 1;
    world.reach(`${server.id} has the entry of ${second.id}`, isReplaced, 100);
    first.adoptLog(second.log);
    for (const silent of [first, second]) silent.replyTo({ votes: false, acks: false });

    const leadsAgain = () => server.role === 'leader' && server.currentTerm > currentTerm + 1;
    world.reach(`${server.id} becomes leader again`, leadsAgain);
    limits.clear();
    limits.set(end + 1, fourth, first, second);
    const again = world.propose(server.id, 'again');
    if (again !== null) comes(world, 200, () => third.lastIndex >= again.index);
    held.release();
    mustNotCommit(server, end + 1, `besides it only ${third.id} can have`);
    server.mustRecover(limits);
  });
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 2,
  seeds: 4,
  sometimes: ['elected', 'committed', 'applied', 'lost'],
  setup: oneAmongPuppets(3, 5),
};

export const leader = scenarios(defaults, {
  '2B.31': {
    name: 'exactly-a-majority',
    title: 'A leader commits an entry once a majority, counting the leader, has it, and not before',
    story: `In a cluster of 3 to 7 servers (even sizes included), an entry is one copy short of a majority, and all
      acknowledgements arrive twice. The leader must not commit it. Then one more server gets it, and the leader must
      commit it without waiting for the others. This finds counts that are off by one, that leave out the leader or that
      count replies instead of servers, and majorities of n/2.`,
    seeds: 8,
    sometimes: [...defaults.sometimes, 'duplicated'],
    setup: oneAmongPuppets(3, 4, 4, 5, 6, 7),
    play: amongPuppets((world, server) => {
      for (const { id } of server.peers) world.network.linkWeather(id, server.id, { duplicate: 1 });
      const end = server.leadsWithEqualLogs();
      const limits = new Limits(world);
      const half = Math.floor(world.servers.length / 2);
      limits.set(end, ...server.peers.slice(half - 1));
      const { index } = accepts(world, server.id, 'one less');
      const holders = server.peers.slice(0, half - 1);
      comes(world, 300, () => holders.every(({ lastIndex }) => lastIndex >= index));
      mustNotCommit(server, index, `only ${half} of ${world.servers.length} servers have`);
      limits.clear();
      limits.set(end, ...server.peers.slice(half));
      world.agree('by a majority', { count: 1 });
      server.mustRecover(limits);
    }),
  },
  '2B.60': {
    name: 'awkward-names',
    title: 'A leader keeps a matchIndex for each server, whatever the servers are called',
    story: `Server "10" leads "0", "2", "n2" and "null". Each follower in turn is the only one that gets an entry. The
      leader must not commit it. Code that extracts a number from each name uses one matchIndex for "2" and "n2", so an
      acknowledgement from one server counts for two.`,
    points: 1,
    seeds: 3,
    setup: () => firstIsReal(awkwardCluster()),
    play: amongPuppets((world, server) => {
      const limits = new Limits(world);
      for (const follower of server.peers) {
        const end = server.leadsWithEqualLogs();
        limits.set(end, ...server.peers.filter((peer) => peer !== follower));
        const { index } = accepts(world, server.id, `for ${follower.id}`);
        comes(world, 300, () => follower.lastIndex >= index);
        mustNotCommit(server, index, `only ${nameOf(server.id)} and ${nameOf(follower.id)} have`);
        server.mustRecover(limits);
      }
    }),
  },
  '2B.32': {
    name: 'match-index-as-sent',
    title: 'A late acknowledgement does not count for entries appended after the request',
    story: `The leader sends entry a, and the acknowledgements are delayed. Meanwhile it appends b, which reaches
      nobody. When the acknowledgements of a arrive, the leader must commit a, but not b. A leader that sets matchIndex
      to its own last index commits b, which no other server has (Students’ Guide to Raft). One that waits until a
      majority has its whole log commits nothing as long as new commands arrive.`,
    play: amongPuppets((world, server) => {
      const end = server.leadsWithEqualLogs();
      const limits = new Limits(world);
      const held = world.network.hold(
        (message) => message.type === 'AppendEntriesResponse' && message.matchIndex > end,
      );
      const { index } = accepts(world, server.id, 'a');
      const allHaveA = () => server.peers.every(({ lastIndex }) => lastIndex >= index);
      comes(world, 300, allHaveA);
      limits.set(index, ...server.peers);
      world.propose(server.id, 'b');
      world.run(30);
      held.release();
      if (allHaveA()) {
        const { currentTerm } = server;
        world.expect(
          `${server.id} commits index ${index}, which all servers have, although the next entry reaches nobody`,
          () => server.state.commitIndex >= index || server.currentTerm > currentTerm,
          1_000,
        );
      }
      mustNotCommit(server, index + 1, 'no other server has');
      server.mustRecover(limits);
    }),
  },
  '2B.33': {
    name: 'acknowledgement-of-an-older-term',
    title: 'An acknowledgement from an older term does not count in a newer one',
    story: `The leader sends four entries to one follower, whose acknowledgement is delayed. Another leader replaces
      these entries, on the follower and on the old leader. The old leader wins again, and has one new entry at these
      indexes. One server acknowledges it, and then the old acknowledgement arrives. Only two of five servers have the
      new entry, not three. openraft had this bug twice; random tests do not find it.`,
    sometimes: ['elected', 'reelected', 'truncated', 'lost'],
    setup: oneAmongPuppets(5),
    play: leadsTwice(true),
  },
  '2B.34': {
    name: 'match-index-starts-at-zero',
    title: 'A leader that is elected again starts with matchIndex 0 for every follower',
    story: `The same history as in 2B.33, but the acknowledgement arrives in time. The matchIndex of that follower was
      correct until another leader replaced the entries. Figure 2 sets matchIndex to 0 after each election. A leader
      that keeps the old value counts entries that the follower no longer has (a bug of akka-raft).`,
    sometimes: ['elected', 'reelected', 'truncated', 'lost'],
    setup: oneAmongPuppets(5),
    play: leadsTwice(false),
  },
  '2B.35': {
    name: 'match-indexes-above-nine',
    title:
      'A leader computes the right commitIndex when its followers’ logs end at indexes 8 to 11',
    story: `The followers’ logs end at different indexes between 8 and 11, and their acknowledgements arrive in any
      order. The leader must commit the entries that a majority has. In TypeScript, \`[12, 10, 9].sort()\` compares text:
      the result is 10, 12, 9, and the middle one is 12, an entry that only the leader has.`,
    seeds: 8,
    setup: oneAmongPuppets(3, 3, 5),
    play: amongPuppets((world, server) => {
      server.leadsWithEqualLogs();
      const limits = new Limits(world);
      const nextCommand = () => `up to ${server.lastIndex + 1}`;
      while (server.lastIndex < 8) world.agree(nextCommand(), { count: 1 });
      world.reach('all peers have eight entries', () =>
        server.peers.every(({ lastIndex }) => lastIndex === server.lastIndex),
      );
      const ends = world.random.shuffle(server.peers.length === 2 ? [9, 10] : [8, 9, 10, 11]);
      const followers = server.peers.map((peer, place) => ({ peer, end: ends[place] ?? 0 }));
      for (const { peer, end } of followers) limits.set(end, peer);
      const { currentTerm: term } = server.state;
      const held = world.random
        .shuffle(server.peers)
        .map(({ id }) =>
          world.network.hold(
            (message) =>
              message.from === id &&
              message.type === 'AppendEntriesResponse' &&
              message.matchIndex > 8,
          ),
        );
      while (server.lastIndex < 12 && server.role === 'leader') {
        world.propose(server.id, nextCommand());
        const { lastIndex } = server;
        comes(world, 200, () =>
          followers.every(({ peer, end }) => peer.lastIndex >= Math.min(end, lastIndex)),
        );
        // A leader may step down if it hears from no majority.
        for (const peer of server.peers) {
          peer.send({ type: 'AppendEntriesResponse', term, success: true, matchIndex: 8 });
        }
      }
      for (const replies of held) replies.release();
      if (server.role === 'leader') mustNotCommit(server, 11, 'no majority has');
      server.mustRecover(limits);
    }),
  },
  '2B.36': {
    name: 'acknowledgements-in-any-order',
    title: 'Late, repeated and reordered acknowledgements do not confuse a leader',
    story: `The followers acknowledge correctly, but the network duplicates and delays their replies. An old
      acknowledgement may arrive after a newer one, and an old rejection after the follower has caught up. The leader
      must commit only what a majority has, and in the end all logs must be equal.`,
    points: 1,
    seeds: 6,
    sometimes: [...defaults.sometimes, 'duplicated'],
    setup: oneAmongPuppets(3, 4, 5),
    play: amongPuppets((world, server) => {
      const end = server.leadsWithEqualLogs();
      const limits = new Limits(world);
      const weather = { duplicate: 0.4, late: 0.3, lateDelay: [20, 150] } as const;
      for (const { id } of server.peers) world.network.linkWeather(id, server.id, weather);
      for (let round = 0; round < 24; round += 1) {
        const behind = world.random.pick(server.peers);
        limits.clear();
        limits.set(Math.max(end, behind.lastIndex), behind);
        world.propose(server.id, `round ${round}`);
        world.run(world.random.int(1, 25));
      }
      server.mustRecover(limits);
    }),
  },
  '2B.64': {
    name: 'positions-are-no-acknowledgements',
    title: 'Only an acknowledgement tells a leader which entries a server has',
    story: `A leader has a new entry that nobody else has. Then late requests arrive: one from the leader of an older
      term, and one from a candidate that lost the election. Each reveals the length of its sender’s log, but the
      entries in that log differ from the leader’s. A leader that mistakes this length for an acknowledgement commits an
      entry that only it has (a bug of Aeron).`,
    points: 2,
    sometimes: ['elected'],
    setup: oneAmongPuppets(3),
    play: amongPuppets((world, server, voter, rival) => {
      rival.lead({ term: 1, entries: 4 });
      const late = rival.appendRequest({ prevLogIndex: 4 });
      world.reach(`${server.id} starts elections in vain`, () => server.currentTerm >= 3);
      const term = server.becomesLeader([voter]);
      voter.replyTo({ acks: false });
      rival.becomeCandidate(term);
      const { index } = accepts(world, server.id, 'alone');
      for (const request of world.random.shuffle([late, rival.voteRequest()]))
        rival.deliver(request);
      world.propose(server.id, 'also alone');
      mustNotCommit(server, index, 'no other server has');
    }),
  },
});
