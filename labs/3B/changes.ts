/** Lab 3B: requests and replies across a change of leader (dissertation §6.3). */
import { take } from '../clusters.ts';
import { mustLeadAgain } from '../shared/service/again.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, cas, get, MOMENT_MS, put, type ServiceStage } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'safety',
  points: 6,
  seeds: 3,
  setup: serviceCluster([3]),
};

/** The next leader executes a retry, and the client then hears only from the old one. */
function executeRetryElsewhere(stage: ServiceStage): void {
  const [client, other] = [stage.regular(), stage.regular()];
  const old = stage.leader();
  stage.isolate(old);
  client.asks(old, append('x', 'a'));
  client.reaches([]);
  other.reaches(stage.others(old));
  other.does(put('y', 'a'));
  client.retriesAt(stage.leader());
  client.reaches([old]);
  stage.rejoin();
}

/** The run of "Re-appearing indices" in the Students' Guide to Raft. */
function bringEntryBack(stage: ServiceStage): void {
  const { world } = stage;
  const [early, client, rival, late] = take(4, stage.regulars(4));
  const [first, keeper, second] = take(3, stage.byRank());
  const voters = stage.others(first, keeper, second);
  world.autopilot(false);
  early.asks(first, put('y', 'b'));
  client.asks(first, append('x', 'b'));
  client.waits();
  world.take({ does: 'copy', leader: first, follower: keeper });
  early.reaches([]);
  // The second leader's entry replaces both entries of the first one.
  stage.elect(second, voters);
  rival.asks(second, put('y', 'c'));
  rival.waits();
  rival.reaches([]);
  world.take({ does: 'copy', leader: second, follower: first });
  // The first leader returns, and gives the client's index to another request.
  client.reaches([]);
  client.replies('open');
  stage.elect(first, voters);
  late.asks(first, put('y', 'd'));
  late.waits();
  stage.elect(keeper, voters);
}

export const changes = serviceScenarios(defaults, {
  '3B.6': {
    name: 'accepted-is-not-committed',
    title: 'A write returns only when its entry is committed',
    story: `A partitioned leader accepts a write. The others elect a new leader, whose entries replace it. If the old
      leader has replied, the client has seen a write that never happened.`,
    play(stage) {
      const [client, other] = [stage.regular(), stage.regular()];
      const old = stage.leader();
      stage.isolate(old);
      client.asks(old, put('x', 'a'));
      client.waits(1_000);
      other.does(get('x'), append('x', 'bb'));
    },
  },
  '3B.7': {
    name: 'lost-entry',
    title: 'A request whose entry was lost is proposed again',
    story: `A leader accepts a write and is replaced, so the entry is lost. Then the same server is elected again, and
      gets the retry. It must not take the write for done, and must not wait for the lost entry.`,
    needsIdealLog: true,
    play(stage) {
      const [client, other] = [stage.regular(), stage.regular()];
      const old = stage.leader();
      stage.isolate(old);
      client.asks(old, append('x', 'a'));
      client.waits();
      client.reaches([]);
      other.does(put('y', 'b'));
      stage.rejoin();
      stage.elect(old);
    },
  },
  '3B.8': {
    name: 'index-is-reused',
    title: 'A client never gets the output of another request',
    story: `A partitioned leader accepts a write at some index. The next leader commits another client's write at the
      same index, and the old leader applies it. The index alone does not say whose output this is.`,
    play(stage) {
      const [client, other] = [stage.regular(), stage.regular()];
      const old = stage.leader();
      stage.isolate(old);
      client.asks(old, append('x', 'a'));
      other.reaches(stage.others(old));
      other.does(append('x', 'bbb'));
      // The old leader learns the new term and the new entry at once.
      stage.rejoin();
    },
  },
  '3B.9': {
    name: 'retry-at-next-leader',
    title: 'The next leader recognizes a retry',
    story: `A write is committed, its reply is lost, and the leader crashes. The retry goes to a server that has never
      heard from this client. It knows the session only if every server updates the sessions in apply, in every term.`,
    play(stage, world) {
      const client = stage.regular();
      client.missesReplyTo(append('x', 'a'));
      world.take({ does: 'crash', node: stage.leader() });
      stage.client().does(append('x', 'b'));
    },
  },
  '3B.10': {
    name: 'twice-in-the-log',
    title: 'A request that is in the log twice is executed once',
    story: `A leader copies an entry to a follower, which becomes the next leader. The retry reaches it before it has
      applied the first copy, so a check on arrival finds nothing. Then both copies are committed.`,
    needsIdealLog: true,
    play(stage, world) {
      const client = stage.regular();
      const [leader, follower] = take(2, stage.byRank());
      world.autopilot(false);
      client.asks(leader, append('x', 'a'));
      client.waits();
      world.take({ does: 'copy', leader, follower });
      stage.elect(follower);
      client.retriesAt(follower);
      client.waits();
    },
  },
  '3B.11': {
    name: 'lost-entry-is-no-failure',
    title: 'A lost entry does not prove that its request has failed',
    story: `A leader sees another request take the index of one that it has accepted. The first request may take effect
      all the same: the next leader has executed a retry, or a follower has kept the entry and is elected later. So
      the client must go on with the same number.`,
    setup: serviceCluster([5]),
    needsIdealLog: true,
    play(stage) {
      executeRetryElsewhere(stage);
      stage.heal();
      bringEntryBack(stage);
    },
  },
  '3B.12': {
    name: 'not-leader-is-no-answer',
    title: '"Not the leader" does not mean "not executed"',
    story: `A write is committed, its reply is lost, and the leader restarts. The retry gets the answer that this
      server is not the leader. That is true of the retry only, so the next attempt needs the same number.`,
    play(stage) {
      const client = stage.regular();
      const old = stage.leader();
      client.missesReplyTo(append('x', 'a'));
      stage.isolate(old);
      stage.restart([old]);
      client.retriesAt(old);
      client.waits();
    },
  },
  '3B.16': {
    name: 'second-time',
    title: 'A server that leads again serves the writes that waited in its earlier term',
    story: `Three writes wait at a leader when its term ends, and the same server leads again. Their entries were
      replaced, or committed by another leader, or are still uncommitted. Once, the service lags so much that it never
      sees its server as a follower. Each retry must return, and each write must be executed once.`,
    points: 2,
    needsIdealLog: true,
    play(stage) {
      const clients = stage.regulars(3);
      const writer = stage.regular();
      mustLeadAgain(stage, { callers: () => clients, operation: append('x', 'a'), writer });
    },
  },
  '3B.13': {
    name: 'old-leader-has-old-data',
    title: 'No server answers from a store that may be out of date',
    story: `The leader is partitioned, and the others overwrite a value. Then a get and a cas reach the old leader.
      Neither would change its store, but both must go through the log: only a commit shows that a server still leads.`,
    points: 4,
    play(stage) {
      const [reader, swapper, writer] = take(3, stage.regulars(3));
      writer.does(put('x', 'old'));
      const old = stage.leader();
      stage.isolate(old);
      writer.does(put('x', 'new'));
      reader.asks(old, get('x'));
      swapper.asks(old, cas('x', 'new', 'newer'));
      reader.waits(1_000);
    },
  },
  '3B.14': {
    name: 'all-restart',
    title: 'Store and sessions survive a restart of all servers',
    story: `A write is committed, its reply is lost, and all servers restart. A service has no disk: it starts empty,
      and Raft applies the log again. That must rebuild the same store and the same sessions.`,
    points: 3,
    play(stage, world) {
      const client = stage.regular();
      for (const value of 'ab') {
        client.missesReplyTo(append('x', value));
        stage.restart();
        world.run(world.random.int(0, 3 * MOMENT_MS));
        stage.heal();
        client.does(get('x'));
      }
    },
  },
});
