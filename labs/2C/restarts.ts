/** Servers restart as followers, with an empty state machine and a running election timer. */
import type { World } from '../../grader/index.ts';
import {
  aLeader,
  aLeaderAmong,
  allAgree,
  anyCluster,
  downServers,
  oneAmongPuppets,
  QUIET,
} from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { journal } from '../shared/store/journal.ts';
import { ALL_HEARD, amongPuppets, comes, isAppend, type RealServer } from '../stage.ts';
import { startsAsFollower } from './rules.ts';
import { crashAll, followsWithEqualLogs, powerCycle, restartAll } from './stage.ts';

/** The number of commands that the real server's state machine has received since its last restart. */
function commandsApplied({ world, id }: RealServer): number {
  const commands = world.service(id);
  return Array.isArray(commands) ? commands.length : 0;
}

/** All handlers in which a server can crash. Not every submission has all of them. */
const HANDLERS = [
  'clientRequest',
  'handleAppendEntriesRequest',
  'handleAppendEntriesResponse',
  'heartbeatTimeout',
  'electionTimeout',
  'handleRequestVoteRequest',
  'handleRequestVoteResponse',
  'handleCustom',
] as const;

/**
 * Crashes the first server that gets through `effects` effects of this handler. Meanwhile, the cluster gets commands
 * and elects leaders. Returns false if no server has crashed after four rounds.
 */
function oneCrashesIn(world: World, handler: string, effects: number): boolean {
  const { servers } = world;
  const planCrashes = (after: number): void => {
    for (const server of servers) world.crashAfterEffects(server, after, handler);
  };
  const isDone = (): boolean => downServers(world).length > 0;
  planCrashes(effects);
  for (let round = 0; round < 4 && !isDone(); round += 1) {
    for (const server of servers) {
      if (!isDone()) world.propose(server, `${handler} ${effects} ${round}`);
    }
    const leader = world.leader();
    if (round % 2 === 1 && leader !== undefined) world.network.isolate(leader);
    comes(world, 500, isDone, 5);
    world.network.heal();
  }
  planCrashes(Number.POSITIVE_INFINITY);
  return isDone();
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 4,
  sometimes: ['elected', 'reelected', 'committed', 'applied', 'crashed', 'restarted'],
  setup: oneAmongPuppets(3, 5),
};

export const restarts = scenarios(defaults, {
  '2C.30': {
    name: 'applies-again-in-order',
    title: 'A restarted server applies its entries again from index 1, and only committed ones',
    story: `The state machine is in memory, so it is empty after a crash and must get every committed entry again. The
      log on disk also has entries that are not committed. So a server waits for a leader, or applies entries only up
      to a commitIndex that it has stored. A server that restarts with its old lastApplied never applies the first
      entries again. A server that applies its whole log applies entries that a new leader is about to replace. So
      does a server that stores the leaderCommit of a heartbeat.`,
    sometimes: ['applied', 'crashed', 'restarted', 'truncated'],
    setup: (random) => ({ ...oneAmongPuppets(5)(random), service: { machine: journal } }),
    play: amongPuppets((world, server, old, next) => {
      old.lead({ term: 1, entries: 6 });
      old.appendEntries({ prevLogIndex: 0, count: 6, leaderCommit: 4 });
      powerCycle(world, server.id);
      world.run(QUIET);
      powerCycle(world, server.id);
      next.lead({ term: server.newTerm(3), log: old.log.slice(0, 4), entries: 2 });
      next.appendEntries({ prevLogIndex: 4, leaderCommit: 6 });
      powerCycle(world, server.id);
      for (let leaderCommit = 1; leaderCommit <= 6; leaderCommit += 1) {
        const prevLogIndex = leaderCommit - 1;
        for (let times = 0; times < 2; times += 1) {
          next.appendEntries({ prevLogIndex, count: 6 - prevLogIndex, leaderCommit });
        }
        world.expect(
          `the state machine of ${server.id} has got the first ${leaderCommit} commands`,
          () => commandsApplied(server) >= leaderCommit,
          10_000,
        );
      }
    }),
  },
  '2C.31': {
    name: 'leader-comes-back-as-follower',
    title: 'A leader that restarts immediately is a follower, and no longer leads its term',
    story: `A leader crashes only for a moment. Its disk has its term and its vote for itself, but it has lost nextIndex
      and matchIndex, and the others may already follow another leader. So it must send no AppendEntries until it is
      elected again.`,
    points: 2,
    setup: anyCluster(2, 3, 3, 5),
    play(world) {
      for (let round = 1; round <= 4; round += 1) {
        world.agree(`round ${round}`);
        const leader = aLeader(world);
        const { currentTerm } = world.state(leader);
        world.propose(leader, `${round}: perhaps`);
        powerCycle(world, leader, world.random.pick([0, 1, 40]));
        const stop = world.network.lose((message) => {
          if (message.from !== leader || message.term > currentTerm || !isAppend(message))
            return false;
          const seen = `${leader} was leader of term ${currentTerm}, crashed, and sends AppendEntries in that term again`;
          world.breach(startsAsFollower, seen, leader);
          return false;
        });
        aLeaderAmong(world, world.servers, currentTerm);
        stop();
      }
      allAgree(world);
    },
  },
  '2C.32': {
    name: 'restarted-server-starts-an-election',
    title: 'A restarted server that hears no leader starts an election',
    story: `The restart handler must start the election timer, with or without a stored state, and whatever role the
      server had. Otherwise, after all servers crash, each one waits for the others forever.`,
    kind: 'liveness',
    points: 1,
    sometimes: ['crashed', 'restarted'],
    play: amongPuppets((world, server, voter) => {
      const requests = (): number => voter.heard('RequestVoteRequest').length;
      for (let round = 1; round <= 3; round += 1) {
        world.run(world.random.int(0, 800));
        powerCycle(world, server.id);
        const before = requests();
        world.expect(`${server.id} starts an election`, () => requests() > before);
      }
      followsWithEqualLogs(server);
      powerCycle(world, server.id);
      server.peersReplyTo({ votes: true, acks: true });
      world.agree('led again', { count: 1 });
    }),
  },
  '2C.33': {
    name: 'crash-everywhere-in-a-cluster',
    title: 'A cluster loses nothing when servers crash between any two effects of any handler',
    story: `A cluster gets commands and elects leaders. For each handler and each N, the first server to get through N
      effects of that handler crashes there. It restarts after a random delay. N grows until no step has that many
      effects. Sometimes all other servers crash as well.`,
    points: 2,
    setup: anyCluster(2, 3, 3, 4, 5),
    play(world) {
      const { random } = world;
      world.agree('first');
      for (const handler of random.shuffle(HANDLERS)) {
        for (let effects = 0; effects < 40; effects += 1) {
          if (!oneCrashesIn(world, handler, effects)) break;
          if (random.chance(0.1)) crashAll(world);
          world.run(random.pick([1, ALL_HEARD, 400]));
          restartAll(world);
        }
      }
      allAgree(world);
    },
  },
});
