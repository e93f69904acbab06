/**
 * Measures the writes per second of key-value stores that run as three real servers.
 *
 * It compares the kit's own store with etcd, a production store that is built on Raft. Both use the same disk and the
 * same client. It also compares the kit's store with many keys and with few, and in Go and in TypeScript.
 */
import { once } from 'node:events';
import { mkdtemp } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { execa } from 'execa';
import { request } from 'undici';
import type { RealSubmission } from '../cli/cluster/prepare-submission.ts';
import { UsageError } from '../cli/command-line.ts';
import { ProgressLine } from '../cli/common/progress-line.ts';
import { counted } from '../cli/common/terminal.ts';
import { RealCluster } from '../real-cluster/real-cluster.ts';
import { median } from './median.ts';

const CLIENTS = [1, 16, 64];
/** The number of rounds. Each store gets one turn per round. */
const ROUNDS = 5;
/** The duration of a turn. */
const SECONDS = 3;
/** The numbers of the three servers of a store. */
const MEMBERS = [0, 1, 2];
const KEYS = 1000;
/** The numbers of keys in a large and in a small store, and the number of clients that write to them. */
const [MANY_KEYS, FEW_KEYS, GROWTH_CLIENTS] = [100_000, 10_000, 64];
/** Each store gets writes for this time before it is measured. Node.js compiles its code meanwhile. */
const WARM_UP_SECONDS = 10;
/** Few clients cause many small log entries, which warm a store up. Many cause large batches, which fill it fast. */
const [WARM_UP_CLIENTS, FILL_CLIENTS] = [4, 256];
const VALUE = 'v'.repeat(256);

const progress = new ProgressLine();

interface Store {
  /** The address of the leader, `undefined` if there is none now. */
  leader(): Promise<string | undefined>;
  /** Returns the HTTP status code. */
  write(leader: string, key: string): Promise<number>;
}

/** A store, and the writes that it gets. */
interface WriteLoad {
  readonly store: Store;
  readonly clients: number;
  readonly keys: number;
}

/**
 * Yields a line for each number of clients, and one for a large store.
 *
 * @param folder - An empty folder for the disks.
 */
export async function* compareWithEtcd(
  submission: RealSubmission,
  folder: string,
): AsyncGenerator<string> {
  const { stdout } = await execa('etcd', ['--version'], { reject: false });
  if (stdout === undefined || stdout === '') {
    throw new UsageError('etcd is not installed. On Debian: apt-get install etcd-server');
  }
  const [own, etcd] = [await startOwn(submission, folder), await startEtcd(folder)];
  try {
    for (const store of [own, etcd]) await warmUp({ store, clients: WARM_UP_CLIENTS, keys: KEYS });
    for (const clients of CLIENTS) {
      const load = { clients, keys: KEYS };
      const about = `of the writes of etcd, with ${counted(clients, 'client')}`;
      yield await compare({ ...load, store: own }, { ...load, store: etcd }, about);
    }
  } finally {
    await Promise.all([own.stop(), etcd.stop()]);
  }
  yield await compareSizes(submission, folder);
}

/** Yields a line for a small store and one for a larger one. */
export async function* compareLanguages(
  submissions: readonly [inGo: RealSubmission, inTypeScript: RealSubmission],
  folder: string,
): AsyncGenerator<string> {
  const stores = [
    await startOwn(submissions[0], folder),
    await startOwn(submissions[1], folder),
  ] as const;
  try {
    for (const keys of [KEYS, FEW_KEYS]) {
      const loadOn = (store: Store): WriteLoad => ({ store, keys, clients: 16 });
      for (const store of stores) await fill(loadOn(store));
      const isFirstSize = keys === KEYS;
      if (isFirstSize) for (const store of stores) await warmUp(loadOn(store));
      const about = `of the writes in TypeScript, with ${keys.toLocaleString('en-US')} keys`;
      yield await compare(loadOn(stores[0]), loadOn(stores[1]), about);
    }
  } finally {
    await Promise.all(stores.map((store) => store.stop()));
  }
}

/** Compares the kit's store with many keys to the same store with few keys. */
async function compareSizes(submission: RealSubmission, folder: string): Promise<string> {
  const stores = [await startOwn(submission, folder), await startOwn(submission, folder)] as const;
  try {
    const large = { store: stores[0], clients: GROWTH_CLIENTS, keys: MANY_KEYS };
    const small = { store: stores[1], clients: GROWTH_CLIENTS, keys: FEW_KEYS };
    for (const load of [large, small]) {
      await warmUp(load);
      await fill(load);
    }
    const [many, few] = [large, small].map(({ keys }) => keys.toLocaleString('en-US'));
    const about = `of its own writes with ${few} keys, with ${many} keys`;
    return await compare(large, small, about);
  } finally {
    await Promise.all(stores.map((store) => store.stop()));
  }
}

async function warmUp(load: WriteLoad): Promise<void> {
  progress.show('Warming up a store');
  await rateOf(load, WARM_UP_SECONDS);
}

/** Writes each key once. */
async function fill({ store, keys }: WriteLoad): Promise<void> {
  await write({ store, keys, clients: FILL_CLIENTS }, (writes) => {
    if (writes % 100 === 0) progress.show(`Filling a store: ${writes} of ${keys} keys`);
    return writes < keys;
  });
}

/**
 * Measures two loads in several rounds, and returns a line with the median ratio of their writes per second. The two
 * take turns, so that other work on the machine slows both alike.
 */
async function compare(one: WriteLoad, other: WriteLoad, about: string): Promise<string> {
  const rounds: (readonly [number, number])[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    progress.show(`Round ${round + 1} of ${ROUNDS}, with ${counted(one.clients, 'client')}`);
    rounds.push([await rateOf(one), await rateOf(other)]);
  }
  progress.clear();
  const [rate, base] = median(rounds, ([first, second]) => first / second);
  const ratio = (rate / base).toFixed(2).padStart(8);
  return `${ratio}  ${about} (${Math.round(rate)} / ${Math.round(base)} per second)`;
}

/** Measures the writes per second. */
async function rateOf(load: WriteLoad, duration = SECONDS): Promise<number> {
  await leaderOf(load.store); // An election must not count as time for writes.
  const began = performance.now();
  const seconds = (): number => (performance.now() - began) / 1000;
  const writes = await write(load, () => seconds() < duration);
  return writes / seconds();
}

/** Lets all clients write, cycling through the keys, as long as `goesOn` is true. Returns the number of writes. */
async function write(
  { store, clients, keys }: WriteLoad,
  goesOn: (writes: number) => boolean,
): Promise<number> {
  let leader = leaderOf(store);
  let writes = 0;
  const put = async (key: string): Promise<void> => {
    for (;;) {
      const asked = leader;
      // A server may close an idle connection just as a request is sent.
      const status = await store.write(await asked, key).catch(() => null);
      if (status === 200) return;
      // The leader may have changed. Only the first client that notices looks for the new one, and the others await its
      // answer. If every client asked the servers, they would be overloaded.
      if (leader === asked) leader = leaderOf(store);
    }
  };
  const writing = Array.from({ length: clients }, async () => {
    while (goesOn(writes)) await put(`k${writes++ % keys}`);
  });
  await Promise.all(writing);
  return writes;
}

/** Waits until the store has a leader, and returns its address. */
async function leaderOf(store: Store): Promise<string> {
  for (;;) {
    const leader = await store.leader();
    if (leader !== undefined) return leader;
    await delay(100);
  }
}

/** Starts the kit's store: real servers that run the submission, with their disks in a new folder in `parent`. */
async function startOwn(submission: RealSubmission, parent: string): Promise<RunningStore> {
  const folder = await mkdtemp(join(parent, 'own-'));
  const cluster = await RealCluster.open({
    ...submission,
    size: MEMBERS.length,
    folder,
    onEnd(server, problem) {
      throw new Error(`${server} ended during the benchmark: ${problem}`);
    },
  });
  return {
    async stop() {
      await cluster.stop();
    },
    async leader() {
      const leader = await cluster.leader();
      return leader === undefined ? undefined : cluster.addressOf(leader);
    },
    async write(leader, key) {
      const { statusCode, body } = await request(`${leader}/kv/${key}`, {
        method: 'PUT',
        body: VALUE,
      });
      await body.dump();
      return statusCode;
    },
  };
}

async function startEtcd(folder: string): Promise<RunningStore> {
  const addresses = await Promise.all(MEMBERS.map(freeAddress));
  const peers = await Promise.all(MEMBERS.map(freeAddress));
  const cluster = peers.map((peer, member) => `m${member}=${peer}`).join(',');
  const members = MEMBERS.map((member) => {
    const [address = '', peer = ''] = [addresses[member], peers[member]];
    const args = [
      ...['--name', `m${member}`, '--data-dir', join(folder, `etcd-${member}`)],
      ...['--listen-client-urls', address, '--advertise-client-urls', address],
      ...['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer],
      ...['--initial-cluster', cluster],
    ];
    return execa('etcd', args, { stdio: 'ignore', reject: false });
  });
  const post = (address: string, path: string, content: object) =>
    request(`${address}/v3/${path}`, { method: 'POST', body: JSON.stringify(content) });
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  return {
    async stop() {
      for (const member of members) member.kill();
      await Promise.all(members);
    },
    leader: () =>
      firstOf(addresses, async (address) => {
        const { body } = await post(address, 'maintenance/status', {});
        const { header, leader } = (await body.json()) as EtcdStatus;
        return header.member_id === leader;
      }),
    async write(leader, key) {
      const entry = { key: base64(key), value: base64(VALUE) };
      const { statusCode, body } = await post(leader, 'kv/put', entry);
      await body.dump();
      return statusCode;
    },
  };
}

interface RunningStore extends Store {
  /** Resolves when no process writes to the disks any more. */
  stop(): Promise<void>;
}

interface EtcdStatus {
  readonly header: { readonly member_id: string };
  readonly leader: string;
}

/** The first address that meets a condition. Skips servers that do not respond yet. */
async function firstOf(
  addresses: readonly string[],
  isWanted: (address: string) => Promise<boolean>,
): Promise<string | undefined> {
  const wanted = await Promise.all(addresses.map((one) => isWanted(one).catch(() => false)));
  return addresses.find((_, place) => wanted[place]);
}

async function freeAddress(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return `http://127.0.0.1:${port}`;
}
