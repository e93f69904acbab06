/**
 * Compares the write throughput of real servers with etcd's: three members each, on the same disk, with the same
 * client.
 */
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { execa } from 'execa';
import { request } from 'undici';
import { RealCluster } from '../../cluster/real-cluster.ts';
import type { RealSubmission } from '../cluster/prepare-submission.ts';
import { UsageError } from '../command-line.ts';
import { counted } from '../common/terminal.ts';
import { median } from './median.ts';

const CLIENTS = [1, 16, 64];
/** The number of rounds. Each store gets one turn per round. */
const ROUNDS = 5;
/** The duration of a turn. */
const SECONDS = 3;
const MEMBERS = [0, 1, 2];
const KEYS = 1000;
const VALUE = 'v'.repeat(256);

interface Store {
  /** The address of the leader, `undefined` if there is none now. */
  leader(): Promise<string | undefined>;
  /** Returns the HTTP status code. */
  write(leader: string, key: string): Promise<number>;
}

/**
 * Yields a line for each number of clients. The stores take turns, so that other load on the machine hits both.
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
  const own = join(folder, 'own');
  await mkdir(own);
  const cluster = await RealCluster.open({ ...submission, size: MEMBERS.length, folder: own });
  const etcd = await startEtcd(folder);
  try {
    const stores = [storeOf(cluster), etcd] as const;
    for (const clients of CLIENTS) {
      const rounds: (readonly [own: number, etcd: number])[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        rounds.push([await rateOf(stores[0], clients), await rateOf(stores[1], clients)]);
      }
      const [rate, etcd] = median(rounds, ([one, other]) => one / other);
      const ratio = (rate / etcd).toFixed(2).padStart(8);
      const count = counted(clients, 'client');
      yield `${ratio}  of the writes of etcd, with ${count} (${Math.round(rate)} / ${Math.round(etcd)} per second)`;
    }
  } finally {
    await Promise.all([cluster.stop(), etcd.stop()]);
  }
}

/** Measures the writes per second with this many concurrent clients. */
async function rateOf(store: Store, clients: number): Promise<number> {
  let leader = await leaderOf(store);
  let count = 0;
  const began = performance.now();
  const seconds = (): number => (performance.now() - began) / 1000;
  const writing = Array.from({ length: clients }, async (_, client) => {
    for (let n = client; seconds() < SECONDS; n += clients) {
      if ((await store.write(leader, `k${n % KEYS}`)) === 200) count += 1;
      else leader = await leaderOf(store);
    }
  });
  await Promise.all(writing);
  return count / seconds();
}

async function leaderOf(store: Store): Promise<string> {
  for (;;) {
    const leader = await store.leader();
    if (leader !== undefined) return leader;
    await delay(100);
  }
}

function storeOf(cluster: RealCluster): Store {
  return {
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
