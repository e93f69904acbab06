/**
 * Measures the simulator. Every cost is a ratio of two measurements in one run, so the speed of the machine cancels
 * out.
 *
 * `raft-lab bench` bundles this file first, because a loader for TypeScript would slow the hot path down.
 */
import { readFileSync } from 'node:fs';
import { safetyProperties } from '../checkers/index.ts';
import { watchAll } from '../checkers/judge.ts';
import type { Property } from '../checkers/property.ts';
import type { Bundle } from '../sandbox/compile/bundle.ts';
import { type LoadedRaft, load } from '../sandbox/load/load.ts';
import { Cluster } from '../sim/cluster.ts';
import { CALM } from '../sim/network.ts';
import type { RunInfo } from '../trace/event.ts';
import { BareLoop } from './bare.ts';
import { median } from './median.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const ROUNDS = 9;
/** The number of rounds before the measurement, in which V8 compiles the code. */
const WARM_UP = 3;

interface Load {
  /** The measured time, in virtual seconds. */
  readonly seconds: number;
  /** Proposals per virtual second. */
  readonly rate: number;
  /** The length of every log before the measurement. */
  readonly entries: number;
}

/** The result of one measurement. */
interface Figure {
  /** The real time per event, in nanoseconds. */
  readonly nsPerEvent: number;
  /** The virtual seconds that pass in one real second. */
  readonly virtualPerWall: number;
}

const [path = ''] = process.argv.slice(2);
const submission = load(JSON.parse(readFileSync(path, 'utf8')) as Bundle);
report(submission);

function report(reference: LoadedRaft): void {
  const busy: Load = { seconds: 10, rate: 50, entries: 0 };
  const idle: Load = { seconds: 60, rate: 1, entries: 0 };
  const short: Load = { seconds: 5, rate: 50, entries: 100 };
  const long: Load = { seconds: 5, rate: 50, entries: 10_000 };
  const none: readonly Property[] = [];
  const figures = medians({
    bare: () => bareLoop(reference, busy),
    bareShort: () => bareLoop(reference, short),
    bareLong: () => bareLoop(reference, long),
    engine: () => engine(reference, busy, none),
    checked: () => engine(reference, busy, safetyProperties),
    idle: () => engine(reference, idle, safetyProperties),
    short: () => engine(reference, short, none),
    long: () => engine(reference, long, none),
  });
  const { bare, bareShort, bareLong, engine: bareEngine, checked } = figures;
  print(
    'virtual seconds per real second, 5 servers, 50 proposals a second, all checkers',
    checked.virtualPerWall,
  );
  print('  the same with 1 proposal a second', figures.idle.virtualPerWall);
  print(
    '  the handlers alone, in a bare loop: nothing checked, frozen or recorded',
    bare.virtualPerWall,
  );
  print(
    'cost of an event: engine without checkers / bare loop',
    bareEngine.nsPerEvent / bare.nsPerEvent,
  );
  print(
    'cost of an event: engine with all checkers / bare loop',
    checked.nsPerEvent / bare.nsPerEvent,
  );
  print(
    'cost of an event: log of 10,000 / log of 100, engine',
    figures.long.nsPerEvent / figures.short.nsPerEvent,
  );
  print(
    '  the same in the bare loop: what the handlers pay to copy the log',
    bareLong.nsPerEvent / bareShort.nsPerEvent,
  );
}

function print(what: string, value: number): void {
  console.log(`${value.toFixed(value < 100 ? 2 : 0).padStart(8)}  ${what}`);
}

/** Runs all measurements in several rounds, and returns the median of each. */
function medians<K extends string>(measurements: Record<K, () => Figure>): Record<K, Figure> {
  const names = Object.keys(measurements) as K[];
  const rounds = names.map((): Figure[] => []);
  for (let round = 0; round < WARM_UP + ROUNDS; round++) {
    for (const [at, name] of names.entries()) {
      const figure = measurements[name]();
      if (round >= WARM_UP) rounds[at]?.push(figure);
    }
  }
  const entries = names.map((name, at) => [
    name,
    median(rounds[at] ?? [], ({ nsPerEvent }) => nsPerEvent),
  ]);
  return Object.fromEntries(entries) as Record<K, Figure>;
}

/** Measures the minimal simulator of `bare.ts`, which is the baseline. */
function bareLoop(reference: LoadedRaft, load: Load): Figure {
  const loop = new BareLoop(() => reference.boot(), SERVERS);
  return measure(load, {
    runUntil: (at) => loop.runUntil(at),
    propose: (command) => loop.propose(command),
    now: () => loop.now,
    events: () => loop.events,
  });
}

/** Measures the kit's simulator, while it checks these properties. */
function engine(reference: LoadedRaft, load: Load, properties: readonly Property[]): Figure {
  const servers = SERVERS;
  const run: RunInfo = {
    scenario: 'bench',
    seed: 1,
    attempt: 1,
    servers,
    puppets: [],
    initial: servers,
  };
  const judge = watchAll(properties, run);
  const observe = (event: Parameters<typeof judge>[0]): void => {
    const violation = judge(event);
    if (violation !== null) throw new Error(`${violation.property.id}: ${violation.text}`);
  };
  const cluster = new Cluster({
    run,
    weather: CALM,
    service: null,
    boot: () => reference.boot(),
    observe,
  });
  cluster.start();
  return measure(load, {
    runUntil(at) {
      while (cluster.advance(at)); // Each call processes one event.
    },
    propose(command) {
      const leader = cluster.machines.find(({ state }) => state?.role === 'leader');
      if (leader !== undefined) cluster.input(leader, { type: 'clientRequest', command });
    },
    now: () => cluster.now,
    events: () => cluster.events,
  });
}

/** The common interface of both loops. Times are in microseconds. */
interface Benchmarked {
  runUntil(at: number): void;
  propose(command: number): void;
  now(): number;
  events(): number;
}

/** Waits for a leader, fills the logs with `entries` commands, and then times proposals at a steady rate. */
function measure({ seconds, rate, entries }: Load, subject: Benchmarked): Figure {
  subject.runUntil(1_000_000);

  // The commands come in batches of 50, with 30 ms for each batch, and 2 s at the end for the followers to catch up.
  for (let command = 1; command <= entries; command++) {
    subject.propose(command);
    if (command % 50 === 0) subject.runUntil(subject.now() + 30_000);
  }
  subject.runUntil(subject.now() + 2_000_000);

  const from = subject.now();
  const eventsBefore = subject.events();
  const start = performance.now();
  for (let command = 0; command < seconds * rate; command++) {
    subject.runUntil(from + (command * 1_000_000) / rate);
    subject.propose(command);
  }
  const wallMs = performance.now() - start;
  const nsPerEvent = (wallMs * 1_000_000) / (subject.events() - eventsBefore);
  return { nsPerEvent, virtualPerWall: (seconds * 1000) / wallMs };
}
