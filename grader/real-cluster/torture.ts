/** Runs clients against real servers while injecting faults. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import type { TimedOperation } from '../checkers/history.ts';
import { Stream, seedOf } from '../sim/random.ts';
import type { RunInfo } from '../trace/event.ts';
import type { RealClient } from './real-clients.ts';
import { canPause, type RealCluster } from './real-cluster.ts';

/** A request of a client. Times are in milliseconds since the start. */
export interface RealCall extends TimedOperation<Operation> {
  readonly client: string;
  /** `calledAt` and `answer.at` in whole milliseconds, for display. */
  readonly sentMs: number;
  readonly answeredMs: number | null;
}

const CLIENTS = 8;
/** The number of clients that only read. With `--reads memory`, they stay with a partitioned leader, which still answers. */
const READERS = 2;
/** Few keys, so that clients contend for them. */
const KEYS = 5;
/** The types of operations to pick from. A type that is listed more often is picked more often. */
const TYPES = [
  'get',
  'get',
  'get',
  'put',
  'put',
  'append',
  'append',
  'cas',
  'cas',
  'delete',
] as const;
/** The longest time between the answer to a client and its next request, in milliseconds. */
const REST_MS = 15;
/** The range for the duration of a fault in milliseconds, and for the time until the next one. */
const FAULT_MS = [300, 2500] as const;
const CALM_MS = [300, 1500] as const;
/** The time to wait for the last answers, in milliseconds. It is long enough for many elections. */
const PATIENCE_MS = 10_000;

interface InjectedFault {
  /** Completes a sentence: `s1, s2: killed`. */
  readonly name: string;
  start(cluster: RealCluster, server: ServerId): void | Promise<void>;
  end(cluster: RealCluster, server: ServerId): void | Promise<void>;
}

const FAULTS: readonly InjectedFault[] = [
  {
    name: 'killed',
    start: (cluster, server) => cluster.kill(server),
    end: (cluster, server) => cluster.start(server),
  },
  {
    name: 'paused',
    start: (cluster, server) => cluster.pause(server),
    end: (cluster, server) => cluster.resume(server),
  },
  {
    name: 'partitioned',
    start: (cluster, server) => cluster.isolate(server),
    end: (cluster) => cluster.heal(),
  },
];

/**
 * Runs clients and random faults against a cluster, and returns the requests of all clients.
 *
 * @param onFault - Gets a line about each fault.
 */
export async function torture(
  cluster: RealCluster,
  seconds: number,
  onFault: (text: string) => void,
): Promise<readonly RealCall[]> {
  const began = performance.now();
  const now = (): number => performance.now() - began;
  const over = (): boolean => now() >= seconds * 1000;

  // Each client sends one request at a time, until the time is over or a request gets no answer.
  const callers = Array.from({ length: CLIENTS }, () => cluster.openClient());
  const history: RealCall[] = [];
  const clients = callers.map(async (caller, place) => {
    const client = `c${place + 1}`;
    const requests = requestsOf(caller, { name: client, onlyReads: place < READERS }, cluster.run);
    while (!over()) {
      const input = requests.next();
      const calledAt = now();
      const output = await requests.send(input);
      const answer = output === undefined ? null : { at: now(), output };
      const answeredMs = answer === null ? null : Math.round(answer.at);
      const sentMs = Math.round(calledAt);
      history.push({ client, input, calledAt, answer, sentMs, answeredMs });
      if (answer === null) return;
      await delay(requests.random.int(0, REST_MS));
    }
  });

  // Meanwhile, injects one fault at a time.
  const random = new Stream(seedOf(cluster.run), 'faults');
  const faults = FAULTS.filter(({ name }) => name !== 'paused' || canPause());
  while (!over()) {
    await delay(random.int(...CALM_MS));
    const fault = random.pick(faults);
    const servers = random.shuffle(cluster.run.servers);
    // Half of the faults aim at the leader. The others, or all if there is no leader, hit a random set of servers.
    const aimsAtLeader = random.int(0, 1) === 0;
    const leader = aimsAtLeader ? await cluster.leader() : undefined;
    const hit =
      leader === undefined ? servers.slice(0, random.int(1, servers.length)).sort() : [leader];
    onFault(`${(now() / 1000).toFixed(1).padStart(6)} s  ${hit.join(', ')}: ${fault.name}`);
    await Promise.all(hit.map((server) => fault.start(cluster, server)));
    await delay(random.int(...FAULT_MS));
    await Promise.all(hit.map((server) => fault.end(cluster, server)));
  }

  // Waits for the open requests. Closing a client ends its request without an answer.
  const timer = setTimeout(() => {
    for (const caller of callers) caller.close();
  }, PATIENCE_MS);
  await Promise.all(clients);
  clearTimeout(timer);
  return history;
}

interface ClientRequests {
  readonly random: Stream;
  next(): Operation;
  send(operation: Operation): Promise<Json | undefined>;
}

/** The random requests of one client. */
function requestsOf(
  client: RealClient,
  { name, onlyReads }: { readonly name: string; readonly onlyReads: boolean },
  run: RunInfo,
): ClientRequests {
  const random = new Stream(seedOf(run), `client ${name}`);
  /** The last value of each key that this client has read. */
  const seen = new Map<string, string | null>();
  let count = 0;
  return {
    random,
    next() {
      count += 1;
      const key = `k${random.int(1, KEYS)}`;
      const value = `${name}.${count} `;
      const type = onlyReads ? 'get' : random.pick(TYPES);
      if (type === 'get' || type === 'delete') return { type, key };
      if (type === 'cas') return { type, key, expected: seen.get(key) ?? null, value };
      return { type, key, value };
    },
    async send(operation) {
      const output = await client.call(operation);
      if (operation.type === 'get' && (typeof output === 'string' || output === null)) {
        seen.set(operation.key, output);
      }
      return output;
    },
  };
}

/** The longest time in which no client got an answer, in milliseconds. */
export function longestSilence(history: readonly RealCall[]): number {
  const answered = history.flatMap(({ answer }) => (answer === null ? [] : [answer.at]));
  const times = answered.sort((one, other) => one - other);
  // The first silence begins at time 0.
  const silences = times.map((at, place) => at - (times[place - 1] ?? 0));
  return silences.reduce((longest, silence) => Math.max(longest, silence), 0);
}
