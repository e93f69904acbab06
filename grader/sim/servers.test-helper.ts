/** Small servers and small clusters, for the tests of the simulator. */
import type {
  Custom,
  Effect,
  Environment,
  Json,
  LogEntry,
  PersistentState,
  Raft,
  ServerId,
  ServerState,
  Step,
} from '../../skeleton/contract/index.ts';
import type { Input, LostEvent, RunInfo, StepEvent, TraceEvent } from '../trace/event.ts';
import { appendEntries, entry, freshState } from '../trace/events.test-helper.ts';
import { Cluster, type ClusterOptions } from './cluster.ts';
import { freezeJson } from './json.ts';
import { type Booted, Machine } from './machine.ts';
import { CALM } from './network.ts';

/** A server that starts from its disk and does nothing, except for the given handlers. */
export function serverThat<S extends ServerState = ServerState>(does: Partial<Raft<S>> = {}): Raft {
  const nothing = (state: ServerState): Step => ({ state, effects: [] });
  const others: Raft = {
    restart: (disk) => ({ state: { ...freshState, ...disk }, effects: [] }),
    electionTimeout: nothing,
    heartbeatTimeout: nothing,
    handleRequestVoteRequest: nothing,
    handleRequestVoteResponse: nothing,
    handleAppendEntriesRequest: nothing,
    handleAppendEntriesResponse: nothing,
    handleInstallSnapshotRequest: nothing,
    handleInstallSnapshotResponse: nothing,
    handleCustom: nothing,
    clientRequest: nothing,
    takeSnapshot: nothing,
    changeServers: nothing,
  };
  return { ...others, ...does };
}

/** A server that returns each command as its effects. */
export function obedient(does: Partial<Raft> = {}): Raft {
  return serverThat({
    clientRequest: (state, command) => ({ state, effects: command as unknown as Effect[] }),
    ...does,
  });
}

/** Wraps a test's Raft as a booted submission. */
export function lifeOf(raft: Raft): Booted {
  return { raft, beginCall: () => 0, endCall() {} };
}

interface Options extends Partial<Pick<ClusterOptions, 'weather' | 'service' | 'calling'>> {
  readonly raft: Raft | (() => Raft);
  readonly run?: Partial<RunInfo>;
}

/** A started cluster with its events; by default three servers in calm weather. */
export function start({ raft, run, weather = CALM, service = null, calling }: Options): {
  readonly cluster: Cluster;
  readonly events: TraceEvent[];
} {
  const servers = run?.servers ?? ['n1', 'n2', 'n3'];
  const info = { scenario: 'test', seed: 1, attempt: 1, puppets: [], initial: servers };
  const events: TraceEvent[] = [];
  const cluster = new Cluster({
    run: { ...info, servers, ...run },
    weather,
    service,
    boot: () => lifeOf(typeof raft === 'function' ? raft() : raft),
    observe: (event) => events.push(event),
    ...(calling === undefined ? {} : { calling }),
  });
  cluster.start();
  return { cluster, events };
}

/** Makes an {@link obedient} server return these effects. */
export function order(cluster: Cluster, server: ServerId, effects: readonly Effect[]): void {
  const machine = cluster.machines[cluster.place(server)];
  if (machine === undefined) throw new Error(`there is no ${server}`);
  cluster.input(machine, { type: 'clientRequest', command: effects as unknown as Json });
}

/** Runs the cluster for this many milliseconds. */
export function pass(cluster: Cluster, ms: number): void {
  const until = cluster.now + ms * 1000;
  while (cluster.advance(until));
}

/** The inputs of a server with their times: `['0 restart', '12.5 electionTimeout']`. */
export function inputsOf(events: readonly TraceEvent[], server: ServerId): readonly string[] {
  return stepsOf(events, server).map(({ at, input }) => {
    const custom = input.type === 'deliver' && input.message.type === 'Custom';
    return `${at} ${custom ? input.message.name : input.type}`;
  });
}

export function stepsOf(events: readonly TraceEvent[], server: ServerId): readonly StepEvent[] {
  return events.filter((event) => event.kind === 'step').filter((step) => step.server === server);
}

export function lossesOf(events: readonly TraceEvent[]): readonly LostEvent['why'][] {
  return events.flatMap((event) => (event.kind === 'lost' ? [event.why] : []));
}

/** A dummy message. */
export function word(from: ServerId, to: ServerId, name = 'word'): Custom {
  return { type: 'Custom', from, to, term: 0, name, body: null };
}

export function send(from: ServerId, to: ServerId, name?: string): Effect {
  return { type: 'send', message: word(from, to, name) };
}

export function persist(currentTerm: number, log: readonly LogEntry[] = []): Effect {
  const state: PersistentState = { currentTerm, votedFor: null, log, snapshot: null };
  return { type: 'persist', state };
}

/** An environment without randomness. */
export const quietWorld: Environment = { id: 'n1', servers: ['n1', 'n2', 'n3'], random: () => 0 };

/** A machine with a started server. */
export function running(does: Partial<Raft>): Machine {
  const machine = new Machine('n1', 0);
  machine.booted = lifeOf(serverThat(does));
  machine.call({ type: 'restart' }, quietWorld);
  return machine;
}

/** Gives a server an input, and returns the error that it throws. */
export function fault(machine: Machine, input: Input = { type: 'electionTimeout' }): Error {
  try {
    machine.call(input, quietWorld);
  } catch (error) {
    if (error instanceof Error) return error;
  }
  throw new Error('nothing was thrown');
}

/** An AppendEntriesRequest with one entry, from another server. */
export const append = appendEntries({
  from: 'n2',
  to: 'n1',
  term: 1,
  entries: [entry(1, { put: ['z'] })],
});
freezeJson(append);
