/** The moves of a walk: faults, and calls that go to a chosen server. None knows what a packet or a command contains. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { SentPacket } from '../scenario.ts';
import type { Flow } from './flow.ts';
import type { Obstacle } from './obstacles.ts';
import type { ServiceFeature } from './profile.ts';

export interface ServiceMove {
  /** The feature without which the move is unfair or pointless. */
  readonly needs?: ServiceFeature;
  /** Its share among the moves of a walk that uses it. */
  readonly weight: number;
  play(flow: Flow): void;
}

/** The most old packets that arrive in one move. */
const ECHOES_MAX = 12;

/** Mostly a leader, old or new, because most of a service's state is there. */
function aServer(flow: Flow): ServerId {
  const leaders = flow.leaders();
  const isLeader = leaders.length > 0 && flow.random.chance(0.7);
  return flow.random.pick(isLeader ? leaders : flow.world.servers);
}

function aNode(flow: Flow): string {
  return flow.random.chance(0.5) ? aServer(flow) : flow.random.pick(flow.clients);
}

/** A client without an open call. A new one joins if all are waiting. */
function anIdleClient(flow: Flow): string {
  const idle = flow.clients.filter((client) => !flow.isWaiting(client));
  if (idle.length > 0) return flow.random.pick(idle);
  const client = flow.newClient();
  flow.clients.push(client);
  return client;
}

function obstruct(flow: Flow, kind: string, begin: () => Obstacle): void {
  flow.obstacles.add(kind, flow.random.pick([1, 2, 4, 8]), begin);
}

/** Delivers the newest of these packets, or any of them, in a random order. */
function deliverSome(flow: Flow, packets: readonly SentPacket[]): void {
  const { random } = flow;
  const ordered = random.chance(0.5) ? packets : random.shuffle(packets);
  for (const packet of random.shuffle(ordered.slice(-random.int(1, ECHOES_MAX)))) {
    flow.deliver(packet);
  }
}

/** Packets to a node arrive late, or arrive again, whatever the obstacles. */
export function echo(flow: Flow, node: string = aNode(flow)): void {
  const sent = flow.world.packets.filter(
    ({ origin, fate }) => origin.to === node && fate !== 'lost',
  );
  deliverSome(flow, sent);
}

/** Splits off a minority, often with the leader. Clients are on one side or on both. */
function partition(flow: Flow): void {
  const { world, random } = flow;
  const first = aServer(flow);
  const others = random.shuffle(world.servers.filter((id) => id !== first));
  const most = Math.ceil(world.servers.length / 2) - 1;
  const apart = [first, ...others].slice(0, random.chance(0.7) ? Math.max(most, 1) : 1);
  const sides = new Map(world.servers.map((id) => [id, apart.includes(id)]));
  for (const client of flow.clients) if (random.chance(0.4)) sides.set(client, random.chance(0.5));
  const isAcross = (one: string, other: string): boolean =>
    sides.has(one) && sides.has(other) && sides.get(one) !== sides.get(other);
  // Raft's messages can be lost while the packets of the services arrive.
  const holdsPackets = random.chance(0.7);
  obstruct(flow, 'partition', () => ({
    holdsLog: ({ leader, follower }) => isAcross(leader, follower),
    holdsPacket: ({ from, to }) => holdsPackets && isAcross(from, to),
  }));
  if (random.chance(0.8)) flow.elect(others.filter((id) => !apart.includes(id)));
}

function writeAtNewestLeader(flow: Flow, client: string = anIdleClient(flow)): void {
  flow.call(client, flow.operations.write());
  flow.serve(client);
}

/** Reads where an old value is most likely, and gives the server old answers to whatever it asks. */
function readAt(flow: Flow, server: ServerId): void {
  const client = anIdleClient(flow);
  flow.call(client, flow.operations.read());
  flow.steer(client, server);
  if (flow.random.chance(0.5)) echo(flow, server);
}

const network: readonly ServiceMove[] = [
  { weight: 3, play: (flow) => echo(flow) },
  {
    weight: 2,
    play(flow) {
      const node = aNode(flow);
      obstruct(flow, 'deaf', () => ({ holdsPacket: ({ to }) => to === node }));
    },
  },
  {
    weight: 1,
    play(flow) {
      const node = aNode(flow);
      obstruct(flow, 'mute', () => ({ holdsPacket: ({ from }) => from === node }));
    },
  },
  {
    weight: 1,
    play(flow) {
      const node = aNode(flow);
      const lost = flow.flying().filter(({ origin }) => origin.to === node || origin.from === node);
      for (const { origin } of lost) flow.world.take({ does: 'drop', packet: origin });
    },
  },
  {
    weight: 1,
    play(flow) {
      const node = aNode(flow);
      for (let left = flow.random.pick([1, 1, 3, 12]); left > 0; left--) {
        flow.world.take({ does: 'timeout', node });
      }
    },
  },
];

const clients: readonly ServiceMove[] = [
  { weight: 2, play: (flow) => writeAtNewestLeader(flow) },
  { weight: 1, play: (flow) => readAt(flow, aServer(flow)) },
  {
    weight: 2,
    play(flow) {
      const client = flow.random.pick(flow.clients);
      flow.call(client);
      flow.steer(client, aServer(flow));
    },
  },
  {
    // The write takes effect, and its client does not learn that.
    weight: 2,
    play(flow) {
      const client = anIdleClient(flow);
      flow.call(client, flow.operations.write());
      obstruct(flow, 'unanswered', () => ({ holdsPacket: ({ to }) => to === client }));
      flow.steer(client, aServer(flow));
      flow.settle();
      const replies = flow.flying().filter(({ origin }) => origin.to === client);
      for (const { origin } of replies) flow.world.take({ does: 'drop', packet: origin });
    },
  },
  {
    weight: 0.5,
    play(flow) {
      const place = flow.random.int(0, flow.clients.length - 1);
      for (const node of flow.clients.splice(place, 1, flow.newClient())) {
        flow.world.take({ does: 'crash', node });
      }
    },
  },
  {
    needs: 'limits',
    weight: 2,
    play(flow) {
      for (let left = flow.random.int(1, 3); left > 0; left--) {
        writeAtNewestLeader(flow, flow.newClient());
      }
    },
  },
];

const servers: readonly ServiceMove[] = [
  {
    weight: 2,
    play(flow) {
      const server = aServer(flow);
      obstruct(flow, 'pause', () => {
        flow.world.take({ does: 'pause', server });
        return { end: () => flow.world.take({ does: 'resume', server }) };
      });
    },
  },
  { needs: 'replication', weight: 3, play: partition },
  {
    needs: 'replication',
    weight: 2,
    play: (flow) => flow.elect(flow.random.shuffle(flow.world.servers)),
  },
  {
    needs: 'replication',
    weight: 0.5,
    play: (flow) => flow.world.take({ does: 'campaign', server: aServer(flow) }),
  },
  {
    needs: 'replication',
    weight: 2,
    play(flow) {
      const step = flow.random.pick(['copy', 'commit', 'learnCommit', 'learnCommit']);
      const spared = flow.random.chance(0.3) ? flow.random.pick(flow.world.servers) : null;
      obstruct(flow, 'slow log', () => ({
        holdsLog: ({ does, follower }) => does === step && follower !== spared,
      }));
    },
  },
  {
    needs: 'replication',
    weight: 1,
    play(flow) {
      const server = aServer(flow);
      obstruct(flow, 'down', () => {
        flow.world.take({ does: 'crash', node: server });
        return { end: () => flow.world.take({ does: 'restart', server }) };
      });
    },
  },
  {
    needs: 'replication',
    weight: 1,
    play(flow) {
      const restarted = flow.random.chance(0.3) ? flow.world.servers : [aServer(flow)];
      for (const server of restarted) flow.world.take({ does: 'restart', server });
    },
  },
  {
    // A write returns, and a read follows at a server that has missed it or is new in its office.
    needs: 'replication',
    weight: 2,
    play(flow) {
      const old = aServer(flow);
      if (flow.random.chance(0.7)) partition(flow);
      writeAtNewestLeader(flow);
      const isHandedOver =
        flow.random.chance(0.3) && flow.elect(flow.random.shuffle(flow.world.servers));
      readAt(flow, (isHandedOver ? flow.leaders().at(-1) : flow.leaders()[0]) ?? old);
    },
  },
  {
    needs: 'reads',
    weight: 2,
    play(flow) {
      const server = aServer(flow);
      const isPeer = (node: string): boolean => flow.world.servers.includes(node);
      readAt(flow, server);
      obstruct(flow, 'unconfirmed', () => ({
        holdsPacket: ({ from, to }) => to === server && isPeer(from),
      }));
      flow.settle();
    },
  },
];

export const SERVICE_MOVES: readonly ServiceMove[] = [...network, ...clients, ...servers];
