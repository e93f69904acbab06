/** The faults of a walk. None knows what a packet or a command contains. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { PacketOrigin } from '../schedule.ts';
import type { Flow } from './flow.ts';
import type { LogContact, Obstacle } from './obstacles.ts';

/** The most old packets that arrive in one move. */
const ECHOES_MAX = 12;
const REPLAYED_MAX = 4;

/** Mostly a leader, old or new, because most of a service's state is there. */
export function aServer(flow: Flow): ServerId {
  const leaders = flow.leaders();
  const isLeader = leaders.length > 0 && flow.random.chance(0.7);
  return flow.random.pick(isLeader ? leaders : flow.world.servers);
}

export function aNode(flow: Flow): string {
  return flow.random.chance(0.5) ? aServer(flow) : flow.random.pick(flow.clients);
}

function obstruct(flow: Flow, kind: string, begin: () => Obstacle): void {
  flow.obstacles.add(kind, flow.random.pick([0, 1, 2, 4, 8]), begin);
}

/** Lets these packets wait for some moves. */
export function hold(
  flow: Flow,
  kind: string,
  holdsPacket: (packet: PacketOrigin) => boolean,
): void {
  obstruct(flow, kind, () => ({ holdsPacket }));
}

export function drop(flow: Flow, isLost: (packet: PacketOrigin) => boolean): void {
  for (const { origin } of flow.flying()) {
    if (isLost(origin)) flow.world.take({ does: 'drop', packet: origin });
  }
}

/** Packets to a node arrive late, or arrive again, whatever the obstacles: the newest ones, or any. */
export function echo(flow: Flow, node: string): void {
  const { world, random } = flow;
  const senders = world.servers.includes(node) && random.chance(0.3) ? world.servers : null;
  const sent = world.packets.filter(({ origin: { from, to }, fate }) => {
    return to === node && fate !== 'lost' && senders?.includes(from) !== false;
  });
  const some = (random.chance(0.5) ? sent : random.shuffle(sent)).slice(-random.int(1, ECHOES_MAX));
  for (const packet of random.shuffle(some)) flow.deliver(packet);
}

/** A client's first packets arrive again, in their order, and each has time to take effect. */
export function replay(flow: Flow, client: string): void {
  const sent = flow.world.packets.filter(
    ({ origin, fate }) => origin.from === client && fate !== 'lost',
  );
  const leader = flow.leaders().at(-1);
  for (const packet of sent.filter(({ origin }) => origin.to === leader).slice(0, REPLAYED_MAX)) {
    flow.deliver(packet);
    flow.settle();
  }
}

/** A node's timer fires early, or many times. */
export function hurry(flow: Flow, node: string): void {
  for (let left = flow.random.pick([1, 1, 3, 12]); left > 0; left--) {
    flow.world.take({ does: 'timeout', node });
  }
}

/** Splits off a minority with this server. The others mostly elect a leader. Clients are on one side or on both. */
export function partition(flow: Flow, server: ServerId): void {
  const { world, random } = flow;
  const others = random.shuffle(world.servers.filter((id) => id !== server));
  const company = random.chance(0.7) ? Math.max(0, Math.ceil(world.servers.length / 2) - 2) : 0;
  const majority = others.slice(company);
  const sides = new Map(world.servers.map((id) => [id, majority.includes(id)]));
  for (const client of flow.clients) if (random.chance(0.3)) sides.set(client, random.chance(0.5));
  const isAcross = (one: string, other: string): boolean =>
    sides.has(one) && sides.has(other) && sides.get(one) !== sides.get(other);
  // Raft's messages can be lost while the packets of the services arrive.
  const holdsPackets = random.chance(0.6);
  obstruct(flow, 'partition', () => ({
    holdsLog: ({ leader, follower }) => isAcross(leader, follower),
    holdsPacket: ({ from, to }) => holdsPackets && isAcross(from, to),
  }));
  // A voter's service may hear of the new term much later than its Raft.
  const [, voter] = majority;
  if (voter !== undefined && random.chance(0.25)) pause(flow, voter);
  if (flow.leaders().includes(server) || random.chance(0.3)) flow.elect(majority);
}

/** One kind of the log's steps stops, perhaps except for one server. */
export function slowLog(flow: Flow, step: LogContact['does']): void {
  const spared = flow.random.chance(0.3) ? flow.random.pick(flow.world.servers) : null;
  obstruct(flow, 'slow log', () => ({
    holdsLog: ({ does, follower }) => does === step && follower !== spared,
  }));
}

/** The outputs of a server's log wait, while packets overtake them. */
export function pause(flow: Flow, server: ServerId): void {
  obstruct(flow, 'pause', () => {
    flow.world.take({ does: 'pause', server });
    return { end: () => flow.world.take({ does: 'resume', server }) };
  });
}

export function crash(flow: Flow, server: ServerId): void {
  obstruct(flow, 'crash', () => {
    flow.world.take({ does: 'crash', node: server });
    return { end: () => flow.world.take({ does: 'restart', server }) };
  });
}

/** One server restarts, or all do. */
export function restart(flow: Flow, one: ServerId): void {
  for (const server of flow.random.chance(0.3) ? flow.world.servers : [one]) {
    flow.world.take({ does: 'restart', server });
  }
}

export function changeLeader(flow: Flow): void {
  flow.elect(flow.random.shuffle(flow.world.servers));
}

/** A client crashes, and a new one takes its place. */
export function replaceClient(flow: Flow): void {
  const place = flow.random.int(0, flow.clients.length - 1);
  for (const node of flow.clients.splice(place, 1, flow.newClient())) {
    flow.world.take({ does: 'crash', node });
  }
}

/** New clients write once, and push sessions out. Each has its own key, which keeps the history easy to check. */
export function crowd(flow: Flow): void {
  for (let left = flow.random.int(1, 3); left > 0; left--) {
    const client = flow.newClient();
    flow.call(client, { type: 'put', key: `of-${client}`, value: 'a' });
    flow.serve(client);
  }
}
