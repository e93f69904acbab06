/** The program of a real server. `real-cluster.ts` starts one process for each server. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo, Server } from 'node:net';
import { dirname, join } from 'node:path';
import type { Json, ServerId, ServerState } from '../../skeleton/contract/index.ts';
import type { ServiceModel } from '../checkers/history.ts';
import type { Subject } from '../run/subject.ts';
import { verdictOfError } from '../run/verdict-of-error.ts';
import { load } from '../sandbox/load.ts';
import type { RunInfo } from '../trace/event.ts';
import type { EventLine } from '../trace/lines.ts';
import { firstIndex, lastIndex } from '../trace/log.ts';
import { createApi } from './api.ts';
import { Host } from './host.ts';
import { Journal } from './journal.ts';
import { type KeyOperation, KeyService } from './key-service.ts';
import { Links } from './links.ts';
import { type ReadMode, Reads } from './reads.ts';
import { Recorder } from './recorder.ts';
import { Reporter } from './reporter.ts';
import { Requests } from './requests.ts';

/** The ports of a server on this machine. */
export interface Ports {
  readonly raft: number;
  readonly http: number;
}

/** The argument of the program, as JSON. */
export interface ServerOptions {
  readonly run: RunInfo;
  /** The index of the server in `run.servers`. */
  readonly place: number;
  /** The folder with the journal and the recording. The bundled submission is the file `code.json` beside it. */
  readonly folder: string;
  /** See `Links`. */
  readonly token: string;
  /** See `HostOptions`. */
  readonly slowness: number;
  /** The number of entries between two snapshots; `null` for a Raft without snapshots. */
  readonly snapshotEvery: number | null;
  readonly readMode: ReadMode;
  /** Reports each step, see `Reporter`. */
  readonly reports: boolean;
  /** The ports to use if they are free. 0 means any. */
  readonly ports: Ports;
}

/** Tells a server where the others are, and which of them it cannot reach. */
export interface Neighbours {
  readonly ports: Readonly<Record<ServerId, Ports>>;
  readonly cut: readonly ServerId[];
}

/** The messages that a server sends to its parent process. */
export type ServerMessage =
  /** The server is up. */
  | { readonly ports: Ports }
  /** A step, see `Reporter`. */
  | { readonly line: EventLine }
  /** A handler failed, and the server is exiting. The text describes the error. */
  | { readonly problem: string };

/** Runs a server until its process is killed. */
export async function serveKeys(model: ServiceModel<KeyOperation>): Promise<void> {
  const options: ServerOptions = JSON.parse(process.argv[2] ?? '');
  const code = readFileSync(join(dirname(options.folder), 'code.json'), 'utf8');
  const subject = load(JSON.parse(code));
  process.on('uncaughtException', (error) => endWith(error, subject));
  process.on('disconnect', () => process.exit());
  process.on('SIGINT', () => {}); // Ctrl-C reaches all processes in a terminal. The parent handles it.

  const { links, api, meet } = startServer(options, subject, model);
  process.on('message', (neighbours: Neighbours) => meet(neighbours));
  const raft = await listen(links.listener, options.ports.raft);
  const http = await listen(api, options.ports.http);
  sendToParent({ ports: { raft, http } });
}

interface StartedServer {
  readonly links: Links;
  readonly api: Server;
  meet(neighbours: Neighbours): void;
}

/** Connects the parts of a server, and starts its Raft. */
function startServer(
  options: ServerOptions,
  subject: Subject,
  model: ServiceModel<KeyOperation>,
): StartedServer {
  const { run, place, folder, token, slowness, snapshotEvery, readMode, reports } = options;
  const id = run.servers[place] ?? '';
  let ports: Neighbours['ports'] = {};
  let snapshotAt = 0;
  const service = new KeyService(model);
  const links = new Links(token, ({ message, sentAt, round }) =>
    reads.deliver(message, round, () => host.deliver(message, sentAt)),
  );
  const journal = new Journal(folder);
  const recorder = new Recorder(folder, id);
  const reporter = reports ? new Reporter((line, done) => sendToParent({ line }, done)) : null;
  const host = new Host(
    { run, place, subject, journal, recorder, slowness },
    {
      send: (message, sentAt) => links.send({ message, sentAt, round: reads.roundOf(message) }),
      apply(index, entry) {
        requests.applied(index, entry.term, service.apply(entry));
        if (snapshotEvery === null || index < snapshotAt + snapshotEvery) return;
        snapshotAt = index;
        const data = service.copy();
        setImmediate(() => host.step({ type: 'takeSnapshot', index, data }));
      },
      restore({ lastIncludedIndex, data }) {
        service.restore(data);
        requests.restored(lastIncludedIndex);
        snapshotAt = lastIncludedIndex;
      },
      stepped(event) {
        reporter?.add(event);
        requests.plan();
        reads.answer();
      },
    },
  );
  const requests = new Requests(host);
  const reads = new Reads({
    id,
    servers: run.servers,
    get state() {
      return host.state;
    },
    sendHeartbeats: () => host.step({ type: 'heartbeatTimeout' }),
    read: (request) => ({ status: 200, body: service.read(request) }),
    ask: (request) => requests.ask(request),
  });
  const api = createApi({
    ask: (request) =>
      request.operation.type === 'get' ? reads.read(request, readMode) : requests.ask(request),
    status: () => statusOf(id, host.state, service.size),
    addressOf: (server) => addressOf(ports[server]),
  });
  host.start();
  return {
    links,
    api,
    meet(neighbours) {
      ports = neighbours.ports;
      links.ports = new Map(Object.entries(ports).map(([server, { raft }]) => [server, raft]));
      links.cut = neighbours.cut;
    },
  };
}

/** The address of a server's HTTP interface. */
export function addressOf(ports: Ports | undefined): string | undefined {
  return ports === undefined ? undefined : `http://127.0.0.1:${ports.http}`;
}

function statusOf(id: ServerId, state: ServerState, keys: number): Json {
  const { role, currentTerm, votedFor, leaderId, commitIndex, lastApplied } = state;
  const log = { firstIndex: firstIndex(state), lastIndex: lastIndex(state) };
  return { id, role, currentTerm, votedFor, leaderId, commitIndex, lastApplied, ...log, keys };
}

/** Reports an error in a handler. Other errors are bugs in the kit, and end the process with a stack trace. */
function endWith(error: unknown, subject: Subject): void {
  const { message } = verdictOfError(error, (thrown) => subject.explain(thrown));
  sendToParent({ problem: message }, () => process.exit(1));
}

/** Returns false if too many messages are queued. */
function sendToParent(message: ServerMessage, done?: () => void): boolean {
  return process.send?.(message, undefined, undefined, done) ?? true;
}

/** Listens on `port`, or on a free port if that one is taken. Returns the actual port. */
async function listen(server: Server, port: number): Promise<number> {
  server.listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    if (port === 0) throw error;
    return listen(server, 0);
  }
  return (server.address() as AddressInfo).port;
}
