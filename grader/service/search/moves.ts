/**
 * The moves of a walk, which is a random run of the search. A move is a single fault from `faults.ts`, or one of three
 * fault sequences.
 *
 * A bug in a service reaches a client in few ways, and each sequence sets the scene for one of them:
 *
 * - `repeatWrite`: a write runs twice.
 * - `strandRequest`: a request is left behind at an old leader.
 * - `readBehind`: a read misses a write.
 *
 * The details of a sequence are random, so that it aims at no particular bug.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import {
  aNode,
  aServer,
  changeLeader,
  crash,
  crowd,
  drop,
  echo,
  hold,
  hurry,
  partition,
  pause,
  replaceClient,
  replay,
  restart,
  slowLog,
} from './faults.ts';
import type { Flow } from './flow.ts';
import type { ServiceFeature } from './profile.ts';

export interface ServiceMove {
  /** The feature without which the move is unfair or pointless. */
  readonly needs?: ServiceFeature;
  /** Its share among the moves of a walk that uses it. */
  readonly weight: number;
  play(flow: Flow): void;
}

/** The limit on clients. The time to check a history grows exponentially with the calls that overlap. */
const CLIENTS_MAX = 6;

/** Lets an idle client call, and returns it. A new one joins if all are waiting. */
function startCall(flow: Flow, operation: Operation): string {
  const { clients } = flow;
  const isIdle = (client: string): boolean => !flow.isWaiting(client);
  if (!clients.some(isIdle) && clients.length < CLIENTS_MAX) clients.push(flow.newClient());
  const client = flow.random.pick(clients.some(isIdle) ? clients.filter(isIdle) : clients);
  flow.call(client, operation);
  return client;
}

function write(flow: Flow): void {
  flow.serve(startCall(flow, flow.operations.write()));
}

/** Starts a call, delivers its request to this server, and returns the client. */
function askAt(flow: Flow, server: ServerId, operation: Operation): string {
  const client = startCall(flow, operation);
  flow.steer(client, server);
  return client;
}

/** A write takes effect, but the reply is held back. After some random faults, the client sends the request again. */
function repeatWrite(flow: Flow): void {
  const { random, profile } = flow;
  const server = aServer(flow);
  const client = askAt(flow, server, flow.operations.write());
  hold(flow, 'unanswered', ({ to }) => to === client);
  flow.settle();
  const isFirstCall = flow.world.calls.filter((call) => call.client === client).length === 1;
  if (isFirstCall) {
    // The first reply to a new client may be for its registration.
    for (const packet of flow.flying()) if (packet.origin.to === client) flow.deliver(packet);
    flow.settle();
  }
  if (random.chance(0.5)) drop(flow, ({ to }) => to === client);
  if (random.chance(0.5)) write(flow);
  if (profile.features.includes('limits') && random.chance(0.6)) crowd(flow);
  if (profile.features.includes('replication') && random.chance(0.4)) {
    if (random.chance(0.5)) restart(flow, server);
    changeLeader(flow);
  }
  if (random.chance(0.5)) flow.obstacles.end('unanswered');
  if (random.chance(0.4)) replay(flow, client);
  flow.steer(client, aServer(flow));
  flow.settle();
}

/** A leader takes a request and is partitioned. The others go on. Then the old leader is back, and may lead again. */
function strandRequest(flow: Flow): void {
  const { random } = flow;
  const old = aServer(flow);
  const client = askAt(flow, old, flow.operations.next());
  for (let steps = random.int(0, 2); steps > 0; steps--) flow.work();
  partition(flow, old);
  if (random.chance(0.8)) write(flow);
  if (random.chance(0.5)) {
    hold(flow, 'unanswered', ({ from, to }) => to === client && from !== old);
    flow.serve(client);
  }
  flow.obstacles.end('partition');
  flow.settle();
  if (random.chance(0.5) && flow.elect([old])) flow.serve(client);
}

/** Lets a server lose the lead, and win it again. State and packets from its earlier term may still be around. */
function reelect(flow: Flow, server: ServerId): void {
  if (flow.random.chance(0.5)) restart(flow, server);
  else changeLeader(flow);
  flow.settle();
  flow.elect([server]);
}

/**
 * A server falls behind, a write returns, and then a read goes to that server. If the server asks the others whether it
 * still leads, it may get their answers to an earlier read.
 */
function readBehind(flow: Flow): void {
  const { random, world } = flow;
  const server = aServer(flow);
  // The earlier read. Its answers may be held, so that they arrive late.
  if (random.chance(0.5)) {
    askAt(flow, server, flow.operations.read());
    if (random.chance(0.5))
      hold(flow, 'peers', ({ from, to }) => to === server && world.servers.includes(from));
    flow.settle();
    if (random.chance(0.3)) {
      reelect(flow, server);
      write(flow);
    }
  }
  // The server falls behind in one of three ways: another leader replaces it, its service is paused, or it is a slow
  // follower and is then promoted to leader.
  const way = random.pick(['replaced', 'replaced', 'replaced', 'paused', 'promoted']);
  if (way === 'replaced') partition(flow, server);
  else if (way === 'paused') pause(flow, server);
  else demote(flow, server);
  write(flow);
  if (way === 'promoted') {
    flow.elect([server]);
    if (random.chance(0.5)) slowLog(flow, 'commit');
  }
  const reader = askAt(flow, server, flow.operations.read());
  for (let echoes = random.int(0, 2); echoes > 0; echoes--) {
    flow.settle();
    echo(flow, server);
  }
  flow.settle(() => !flow.isWaiting(reader));
}

/** A server follows another one, and is slow to learn of its commits. */
function demote(flow: Flow, server: ServerId): void {
  const others = flow.world.servers.filter((id) => id !== server);
  if (flow.leaders().includes(server)) flow.elect(flow.random.shuffle(others));
  slowLog(flow, 'learnCommit');
}

function deafen(flow: Flow, node: string): void {
  hold(flow, 'deaf', ({ to }) => to === node);
}

function mute(flow: Flow, node: string): void {
  hold(flow, 'mute', ({ from }) => from === node);
}

function cutOff(flow: Flow, node: string): void {
  drop(flow, ({ from, to }) => from === node || to === node);
}

function campaign(flow: Flow, server: ServerId): void {
  flow.world.take({ does: 'campaign', server });
}

const LOG_STEPS = ['copy', 'commit', 'learnCommit'] as const;

/** A move that is listed twice gains weight in the labs that have the feature of its second row. */
export const SERVICE_MOVES: readonly ServiceMove[] = [
  { weight: 3, play: (flow) => echo(flow, aNode(flow)) },
  { weight: 1.5, play: (flow) => deafen(flow, aNode(flow)) },
  { weight: 1, play: (flow) => mute(flow, aNode(flow)) },
  { weight: 1, play: (flow) => cutOff(flow, aNode(flow)) },
  { weight: 1, play: (flow) => hurry(flow, aNode(flow)) },
  { weight: 1.5, play: (flow) => pause(flow, aServer(flow)) },
  { weight: 0.5, play: (flow) => replay(flow, flow.random.pick(flow.clients)) },
  { weight: 0.5, play: replaceClient },
  { weight: 1, play: write },
  { weight: 2, play: (flow) => askAt(flow, aServer(flow), flow.operations.next()) },
  { weight: 2, play: repeatWrite },
  { needs: 'replication', weight: 1.5, play: (flow) => partition(flow, aServer(flow)) },
  { needs: 'replication', weight: 1.5, play: changeLeader },
  { needs: 'replication', weight: 0.5, play: (flow) => campaign(flow, aServer(flow)) },
  { needs: 'replication', weight: 1, play: (flow) => slowLog(flow, flow.random.pick(LOG_STEPS)) },
  { needs: 'replication', weight: 0.5, play: (flow) => crash(flow, aServer(flow)) },
  { needs: 'replication', weight: 1, play: (flow) => restart(flow, aServer(flow)) },
  { needs: 'replication', weight: 2, play: strandRequest },
  { needs: 'replication', weight: 1, play: readBehind },
  { needs: 'limits', weight: 1, play: crowd },
  { needs: 'limits', weight: 1, play: repeatWrite },
  { needs: 'reads', weight: 4, play: readBehind },
];
