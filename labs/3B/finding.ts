/** Lab 3B: a client finds the leader, and finds the next one (dissertation §6.2). */
import { MESSAGE_BUDGET } from '../../grader/service/index.ts';
import { take } from '../clusters.ts';
import { mustPause } from '../shared/service/budgets.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, get, put } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'liveness',
  points: 5,
  seeds: 3,
  setup: serviceCluster([3]),
};

const WRITES = 50;
const PACKETS_PER_WRITE = 20;
const MS_PER_WRITE = 100;

export const finding = serviceScenarios(defaults, {
  '3B.1': {
    name: 'find-the-leader',
    title: 'A client finds the leader',
    story: `Only the leader's Raft accepts a proposal, and a new client does not know which server that is. Every
      server applies the entries, so all of them end with the same replicated state.`,
    setup: serviceCluster([3, 5]),
    play(stage) {
      stage.client().does(put('x', 'a'), get('x'));
      stage.client().does(append('x', 'b'), get('x'));
    },
  },
  '3B.2': {
    name: 'leader-crashes',
    title: 'A client finds the next leader',
    story: `Two of five servers crash while they lead, one after the other. A crashed server sends no hint, so the
      client must move on by itself. Each new leader begins with a no-op: an entry with an index, but no command.`,
    setup: serviceCluster([5], { hasNoops: true }),
    play(stage, world) {
      const client = stage.regular();
      for (const value of 'ab') {
        world.take({ does: 'crash', node: stage.leader() });
        client.does(append('x', value), get('x'));
      }
      stage.client().does(append('x', 'c'));
    },
  },
  '3B.3': {
    name: 'leader-in-minority',
    title: 'A client leaves the servers that cannot commit',
    story: `The leader and one follower are partitioned from the other three servers. The client reaches all five. The
      old leader still accepts its request, and the follower still names that leader. The client must try the others.
      Then each server in turn is partitioned and restarts, so it knows no leader. It answers every request, and no
      timeout moves a client on. New clients and old ones must still come to the majority.`,
    setup: serviceCluster([5]),
    play(stage, { servers }) {
      const client = stage.regular();
      // In one of the rounds, the follower is the server that the client tries after the leader.
      for (let distance = 1; distance < servers.length; distance++) {
        const leader = stage.leader();
        const place = (servers.indexOf(leader) + distance) % servers.length;
        stage.isolate(leader, ...take(1, servers.slice(place)));
        client.does(append('x', `${distance}`), get('x'));
        stage.rejoin();
      }
      // A new client may begin at any server. The old one begins at the leader, whose turn comes first.
      for (const server of stage.byRank()) {
        stage.isolate(server);
        stage.restart([server]);
        stage.client().does(append('y', server));
        client.does(get('y'));
        stage.rejoin();
      }
    },
  },
  '3B.4': {
    name: 'no-leader',
    title: 'A client pauses while there is no leader',
    story: `No server reaches another one, so each says at once that it is not the leader. A client that asks again
      without a pause floods the servers just when they need the network for an election. A new client must pause too.`,
    kind: 'efficiency',
    setup: serviceCluster([3], { weather: { delay: [1, 1] } }),
    play(stage, world) {
      const client = stage.regular();
      world.take({ does: 'partition', groups: world.servers.map((server) => [server]) });
      stage.restart();
      client.calls(append('x', 'a'));
      mustPause(world, client);
      client.waits(3_000);
      const newcomer = stage.client();
      newcomer.calls(append('x', 'b'));
      mustPause(world, newcomer);
    },
  },
  '3B.5': {
    name: 'stable-leader',
    title: 'Writes under a stable leader are quick and cheap',
    story: `One client writes ${WRITES} times, and nothing fails. On average, a write may take ${MS_PER_WRITE} ms and
      ${PACKETS_PER_WRITE} packets. A client that waits for a timeout in each call is too slow, and so is a service
      that does not reply as soon as it applies.`,
    kind: 'efficiency',
    setup: serviceCluster([3], { weather: { delay: [1, 3] } }),
    play(stage, world) {
      const client = stage.regular();
      // The last of the servers is the worst leader for a client that begins each call at the first.
      stage.elect(...take(1, world.servers.slice(-1)));
      client.does(put('x', 'first'));
      const [began, sent] = [world.now, world.packets.length];
      for (let count = 1; count <= WRITES; count++) client.does(put('x', `${count}`));
      const packets = Math.ceil((world.packets.length - sent) / WRITES);
      const ms = Math.ceil((world.now - began) / WRITES);
      if (packets > PACKETS_PER_WRITE) {
        const seen = `a write took ${packets} packets on average; the limit is ${PACKETS_PER_WRITE}`;
        world.breach(MESSAGE_BUDGET, seen);
      }
      if (ms > MS_PER_WRITE) {
        world.stalled(`a write took ${ms} ms on average; the limit is ${MS_PER_WRITE} ms`);
      }
    },
    needsIdealLog: true,
  },
});
