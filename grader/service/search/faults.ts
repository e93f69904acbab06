/**
 * The single faults from which `moves.ts` builds the moves of a walk, which is a random run of the search. Some happen
 * at once. Others are obstacles, which last for a few moves.
 *
 * No fault looks into a packet or a command, because each submission has its own formats.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { PacketOrigin } from '../schedule.ts';
import type { Flow } from './flow.ts';
import type { LogContact, Obstacle } from './obstacles.ts';

/** The most packets that `echo` delivers. */
const ECHOES_MAX = 12;
/** The most packets that `replay` delivers. */
const REPLAYED_MAX = 4;

/** Picks a random server. It is usually a leader, old or new, because most of a service's state is there. */
export function aServer(flow: Flow): ServerId {
  const leaders = flow.leaders();
  const isLeader = leaders.length > 0 && flow.random.chance(0.7);
  return flow.random.pick(isLeader ? leaders : flow.world.servers);
}

/** Picks a random server or client. */
export function aNode(flow: Flow): string {
  return flow.random.chance(0.5) ? aServer(flow) : flow.random.pick(flow.clients);
}

/** Adds an obstacle for a random number of moves. It replaces an earlier one of the same kind. */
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

/**
 * Delivers some earlier packets to a node, late or for a second time, in a random order. Obstacles do not stop them.
 */
export function echo(flow: Flow, node: string): void {
  const { world, random } = flow;
  const onlyFromServers = world.servers.includes(node) && random.chance(0.3);
  const sent = world.packets.filter(({ origin: { from, to }, fate }) => {
    return to === node && fate !== 'lost' && (!onlyFromServers || world.servers.includes(from));
  });
  // Take the newest packets, or any.
  const ordered = random.chance(0.5) ? sent : random.shuffle(sent);
  const some = ordered.slice(-random.int(1, ECHOES_MAX));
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
  // The number of other servers on its side: as many as a minority can have, or none.
  const companions = random.chance(0.7) ? Math.max(0, Math.ceil(world.servers.length / 2) - 2) : 0;
  const majority = others.slice(companions);
  // True for the side of the majority. A client without an entry reaches both sides.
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
  // The first server of the majority is the first that `elect` tries, so take the second.
  const [, voter] = majority;
  if (voter !== undefined && random.chance(0.25)) pause(flow, voter);
  if (flow.leaders().includes(server) || random.chance(0.3)) flow.elect(majority);
}

/** Stops one kind of step of the log, such as `commit`, for some moves. Sometimes one server is spared. */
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
export function restart(flow: Flow, chosen: ServerId): void {
  const servers = flow.random.chance(0.3) ? flow.world.servers : [chosen];
  for (const server of servers) {
    flow.world.take({ does: 'restart', server });
  }
}

export function changeLeader(flow: Flow): void {
  flow.elect(flow.random.shuffle(flow.world.servers));
}

/** A client crashes, and a new one takes its place. */
export function replaceClient(flow: Flow): void {
  const place = flow.random.int(0, flow.clients.length - 1);
  const [replaced] = flow.clients.splice(place, 1, flow.newClient());
  if (replaced !== undefined) flow.world.take({ does: 'crash', node: replaced });
}

/** Lets new clients write once, so that older sessions are evicted. Each has its own key, which is easy to check. */
export function crowd(flow: Flow): void {
  for (let left = flow.random.int(1, 3); left > 0; left--) {
    const client = flow.newClient();
    flow.call(client, { type: 'put', key: `of-${client}`, value: 'a' });
    flow.serve(client);
  }
}
