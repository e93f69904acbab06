/**
 * A cluster of real servers: one process per server, all on this machine.
 *
 * This class lives in their parent process. It starts, kills, pauses and partitions the servers, and runs clients of
 * its own. The servers talk to each other over TCP, and to the parent with the messages of `messages.ts`.
 */
import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { Packet, RaftStatus } from '../../skeleton/contract/service.ts';
import type { CompiledCode } from '../sandbox/compiled-code.ts';
import { start } from '../sandbox/process/cleanup.ts';
import { newToken } from '../sandbox/process/frames.ts';
import { cannotStart, Startup } from '../sandbox/process/startup.ts';
import { PIPELINED_CLUSTER } from '../trace/disks.ts';
import type { Link, RunInfo, WorldChange } from '../trace/event.ts';
import { LiveRun } from './live-run.ts';
import {
  addressOf,
  type ClusterLimits,
  PARENT,
  type ParentMessage,
  type Ports,
  type ServerCode,
  type ServerMessage,
  type ServerOptions,
} from './messages.ts';
import { CLIENTS_FILE, NamedClients } from './named-clients.ts';
import { type ClientPool, homeOf, type RealClient } from './real-clients.ts';
import { SLOWNESS } from './real-timer.ts';
import type { RealRun, RecordedChange } from './recorded-run.ts';
import { clock } from './recorder.ts';
import { bytesAtMost } from './reservations.ts';
import { type ChosenService, failureOf, openClients } from './service-choice.ts';
import { Succession } from './succession.ts';

export interface RealClusterOptions {
  /** The Raft. */
  readonly code: CompiledCode;
  /** True if the servers run the export `pipelined`: a Raft that sends entries without waiting for each reply. */
  readonly isPipelined?: boolean;
  readonly service: ChosenService;
  /** The number of servers. */
  readonly size: number;
  /** An empty folder for their recordings. */
  readonly folder: string;
  /** The folder of their disks, see `data-folder.ts`. By default, the disks are new, and lie in `folder`. */
  readonly disks?: string | undefined;
  /** The path of the bundled server program. */
  readonly program: string;
  /** False for a Raft without snapshots. */
  readonly hasSnapshots: boolean;
  readonly limits?: Partial<ClusterLimits>;
  /** The HTTP port of the first server. The others use the following ports. By default, any free ports are used. */
  readonly port?: number | undefined;
  /** The servers report their steps, see {@link RealCluster.live}. */
  readonly isWatched?: boolean;
  /** Shows the output of the submission. */
  readonly showsOutput?: boolean;
  /** Called when a server exits unexpectedly. */
  onEnd?(server: ServerId, problem: string): void;
  /** Called when a client in this process fails. */
  onClientEnd?(problem: string): void;
}

/** The timeout for a status request, in milliseconds. A paused server does not answer. */
const STATUS_MS = 500;

/** A server that has not read this many packets loses further ones. Clients repeat their requests to a paused server. */
const UNREAD_MAX = 100;

/** The default limits: of the service's sessions, of the log entries between two snapshots, and of the store. */
const LIMITS: ClusterLimits = { sessions: 10_000, logEntries: 2000, storeBytes: 100_000_000 };
/** The number of different `x-client` that a cluster can remember. */
const NAMES_MAX = 100_000;
const CODE_FILE = 'code.json';
/** The `n` of an event until `LiveRun` numbers it. */
const UNNUMBERED = 0;

/** False on Windows, which has no signal that suspends a process. */
export function canPause(): boolean {
  return process.platform !== 'win32';
}

export class RealCluster {
  readonly run: RunInfo;
  /** The cluster's events. They include the servers' steps only if `isWatched` is set. */
  readonly live: LiveRun;
  /** The first failure of a handler of the service or of a client, in words. */
  serviceFailure: string | null = null;
  readonly #options: RealClusterOptions;
  readonly #limits: ClusterLimits;
  /** The clients in this process. No partition affects them. */
  readonly #clients: ClientPool;
  readonly #named: NamedClients;
  readonly #succession = new Succession();
  readonly #token = newToken();
  /** The running servers. */
  readonly #processes = new Map<ServerId, ChildProcess>();
  /** The number of packets that wait in this process for each server. */
  readonly #unread = new WeakMap<ChildProcess, number>();
  readonly #ports = new Map<ServerId, Ports>();
  readonly #isolated = new Set<ServerId>();
  readonly #changes: RecordedChange[] = [];

  private constructor(options: RealClusterOptions) {
    this.#options = options;
    const servers = Array.from({ length: options.size }, (_, place) => `s${place + 1}`);
    const seed = randomInt(1, 1_000_000_000);
    const scenario = options.isPipelined ? PIPELINED_CLUSTER : 'cluster';
    this.run = { scenario, seed, attempt: 1, servers, puppets: [], initial: servers };
    this.live = new LiveRun(this.run, SLOWNESS);
    this.#limits = { ...LIMITS, ...options.limits };
    this.#clients = openClients(options.service, {
      home: PARENT,
      servers,
      run: seed,
      send: (packet) => this.#route(packet),
      fail: (error) => {
        const { message } = failureOf(options.service, error);
        this.serviceFailure ??= message;
        options.onClientEnd?.(message);
      },
    });
    this.#named = new NamedClients({
      open: (leader) => this.#clients.open(leader),
      clientsMax: this.#limits.sessions,
      namesMax: NAMES_MAX,
      file: options.disks === undefined ? null : join(options.disks, CLIENTS_FILE),
    });
  }

  /**
   * Starts all servers.
   *
   * @throws InstallationError if the program of a server cannot start.
   */
  static async open(options: RealClusterOptions): Promise<RealCluster> {
    const code: ServerCode = { raft: options.code, service: options.service.choice };
    writeFileSync(join(options.folder, CODE_FILE), JSON.stringify(code));
    const cluster = new RealCluster(options);
    const failures = await Promise.all(cluster.run.servers.map((server) => cluster.#spawn(server)));
    const failure = failures.find((one) => one !== null);
    if (failure === undefined) return cluster;
    await cluster.stop();
    throw cannotStart('a server', options.program, failure);
  }

  /** The address of a server's HTTP interface. It stays the same after a restart, unless another program takes the port. */
  addressOf(server: ServerId): string {
    return addressOf(this.#ports.get(server)) ?? '';
  }

  /** Starts a client of the service. It ends with the cluster. */
  openClient(): RealClient {
    return this.#clients.open();
  }

  /** Returns the server that claims to lead the latest term, or `undefined` if none claims to lead. */
  async leader(): Promise<ServerId | undefined> {
    const termLedBy = async (server: ServerId): Promise<number> => {
      try {
        const answer = await fetch(`${this.addressOf(server)}/status`, {
          signal: AbortSignal.timeout(STATUS_MS),
        });
        const { role, currentTerm } = (await answer.json()) as RaftStatus;
        return role === 'leader' ? currentTerm : 0;
      } catch {
        return 0;
      }
    };
    const terms = await Promise.all(this.run.servers.map(termLedBy));
    const latest = Math.max(...terms);
    return latest === 0 ? undefined : this.run.servers[terms.indexOf(latest)];
  }

  /** The server's process ID; `undefined` while the server is down. */
  pidOf(server: ServerId): number | undefined {
    return this.#processes.get(server)?.pid;
  }

  /** Starts a server, unless it is up. Resolves when it accepts requests. */
  async start(server: ServerId): Promise<void> {
    if (this.#processes.has(server)) return;
    const failure = await this.#spawn(server);
    if (failure !== null) this.#options.onEnd?.(server, `its program cannot start: ${failure}`);
  }

  /**
   * Starts a server's process, and waits until it listens or has ended. Returns the reason if the program itself could
   * not start, and otherwise `null`. An error in the student's code is no such reason: it goes to `onEnd`.
   */
  async #spawn(server: ServerId): Promise<string | null> {
    const { program, showsOutput = false } = this.#options;
    const args = [program, JSON.stringify(this.#serverOptions(server))];
    // `start` kills the server if this process dies. A busy or paused server would otherwise live on, and could write
    // to a journal that the next cluster has opened.
    const child = start(
      { command: process.execPath, args, env: process.env },
      { stdio: ['ignore', showsOutput ? 'inherit' : 'ignore', 'pipe', 'ipc'] },
    );
    this.#processes.set(server, child);
    // The reason for `onEnd`, unless the server reports another one before it exits.
    let problem = 'its process was killed';
    const startup = new Startup(child.stderr, (text) => process.stderr.write(text));
    const failure = await new Promise<string | null>((resolve) => {
      child.on('message', (message: ServerMessage) => {
        startup.ready();
        if ('problem' in message) problem = message.problem;
        this.#handleMessage(server, child, message);
        if ('problem' in message || 'ports' in message) resolve(null);
      });
      // Records the crash on `disconnect`, because all of the server's reports have arrived by then.
      child.on('disconnect', () =>
        this.live.add({ kind: 'crash', n: UNNUMBERED, at: clock(), server }),
      );
      child.on('error', () => {}); // `close` follows
      child.on('close', (status, signal) => {
        // `kill` removes a process from the map before it ends it.
        const isKilledByUs = this.#processes.get(server) !== child;
        const hasFailedToStart = !isKilledByUs && !startup.isReady && signal === null;
        if (!isKilledByUs) this.#processes.delete(server);
        if (!isKilledByUs && !hasFailedToStart) this.#options.onEnd?.(server, problem);
        resolve(hasFailedToStart ? startup.failure({ status }) : null);
      });
    });
    this.#sendNeighbours();
    return failure;
  }

  #handleMessage(server: ServerId, child: ChildProcess, message: ServerMessage): void {
    if ('line' in message) {
      this.live.add(message.line);
    } else if ('packet' in message) {
      this.#clients.deliver(message.packet);
    } else if ('ticket' in message) {
      const { ticket, write, term } = message;
      const refusal = this.#succession.redirect(term) ?? write.refusal;
      void this.#succession
        .track(this.#named.ask({ ...write, refusal }, server), bytesAtMost(write.operation))
        .then((reply) => tell(child, { ticket, reply }));
    } else if ('leads' in message) {
      const { leads: term } = message;
      const isRunning = (): boolean => this.#processes.get(server) === child;
      this.#succession.begin({ server, term, isRunning }, (inheritedBytes) =>
        tell(child, { term, inheritedBytes }),
      );
    } else if ('problem' in message) {
      if (message.inService) this.serviceFailure ??= message.problem;
      this.live.add({ kind: 'world', n: UNNUMBERED, at: clock(), text: message.problem });
    } else {
      this.#ports.set(server, message.ports);
    }
  }

  /** Sends a packet from a client in this process to its server. Drops it if that server is down or far behind. */
  #route(packet: Packet): void {
    const child = this.#processes.get(homeOf(packet.to));
    if (!child?.connected) return;
    const unread = (): number => this.#unread.get(child) ?? 0;
    if (unread() >= UNREAD_MAX) return;
    this.#unread.set(child, unread() + 1);
    // The callback runs when the packet has left this process.
    child.send({ packet } satisfies ParentMessage, () => this.#unread.set(child, unread() - 1));
  }

  /** Kills a server: `kill -9`. Resolves when its process is gone. */
  async kill(server: ServerId): Promise<void> {
    const child = this.#processes.get(server);
    if (child === undefined) return;
    this.#processes.delete(server);
    const ended = once(child, 'close');
    child.kill('SIGKILL');
    await ended;
  }

  /** Suspends a server's process, as if its machine were busy with something else. See {@link canPause}. */
  pause(server: ServerId): void {
    if (this.#processes.get(server)?.kill('SIGSTOP')) {
      this.#record(`${server} is paused`, { type: 'pause', server });
    }
  }

  resume(server: ServerId): void {
    if (this.#processes.get(server)?.kill('SIGCONT')) {
      this.#record(`${server} resumes`, { type: 'resume', server });
    }
  }

  /** Partitions a server from all others. */
  isolate(server: ServerId): void {
    this.#isolated.add(server);
    this.#sendNeighbours();
    this.#recordLinks(`${server} is partitioned`);
  }

  /** Ends all partitions. */
  heal(): void {
    this.#isolated.clear();
    this.#sendNeighbours();
    this.#recordLinks('all servers are connected');
  }

  /** Kills all servers, and returns their recordings. */
  async stop(): Promise<RealRun> {
    const { folder } = this.#options;
    const down = this.run.servers.filter((server) => !this.#processes.has(server));
    await Promise.all(this.run.servers.map((server) => this.kill(server)));
    this.#named.close();
    this.#clients.close();
    return { run: this.run, folder, slowness: SLOWNESS, down, changes: this.#changes };
  }

  /** Notes a pause or a change of the links, both for the recording and for those who watch. */
  #record(text: string, change: WorldChange): void {
    const recorded = { at: clock(), text, change };
    this.#changes.push(recorded);
    this.live.add({ kind: 'world', n: UNNUMBERED, ...recorded });
  }

  #recordLinks(text: string): void {
    const { servers } = this.run;
    const links = servers.flatMap((from) => servers.map((to): Link => [from, to]));
    const isCut = ([from, to]: Link): boolean =>
      from !== to && (this.#isolated.has(from) || this.#isolated.has(to));
    this.#record(text, { type: 'links', cut: links.filter(isCut) });
  }

  /** Tells all servers where the others are, and which of them they can reach. */
  #sendNeighbours(): void {
    const ports = Object.fromEntries(this.#ports);
    for (const [server, child] of this.#processes) {
      const cut = this.#isolated.has(server) ? this.run.servers : [...this.#isolated];
      tell(child, { ports, cut });
    }
  }

  #serverOptions(server: ServerId): ServerOptions {
    const { folder, disks = folder, hasSnapshots, isWatched = false, port } = this.#options;
    const place = this.run.servers.indexOf(server);
    const [disk, recording] = [join(disks, server), join(folder, server)];
    for (const path of [disk, recording]) mkdirSync(path, { recursive: true });
    // A server that restarts asks for its old ports. 0 means any free port.
    const firstPorts = { raft: 0, http: port === undefined ? 0 : port + place };
    return {
      run: this.run,
      place,
      codeFile: join(folder, CODE_FILE),
      disk,
      recording,
      token: this.#token,
      limits: this.#limits,
      hasSnapshots,
      reports: isWatched,
      ports: this.#ports.get(server) ?? firstPorts,
    };
  }
}

/**
 * Sends a message to a server, unless it is down. The empty callback swallows a failure to send. Without it, the
 * failure would be an `error` event, which rejects the `once` in `kill`.
 */
function tell(child: ChildProcess, message: ParentMessage): void {
  if (child.connected) child.send(message, () => {});
}
