/**
 * The limit on the size of a state, which labs 3C and 3D measure.
 *
 * A short run cannot tell a slow leak from a table that is cleaned up late. So growth is never a failure: it only makes
 * a scenario go on, until the state stops growing or exceeds the limit of the handout.
 */
import { BOUNDED, type ServiceWorld } from '../../../grader/service/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { take } from '../../clusters.ts';
import { LIMITS, serviceCluster } from './scenarios.ts';
import { type Caller, get, MOMENT_MS, put, type ServiceStage } from './stage.ts';

/** The most characters in the JSON of a state whose store has a few short values. */
export const STATE_MAX = 4_000;
/** The growth that a global variable is always allowed, in three servers and a client together. */
export const GLOBAL_GROWTH_MAX = 500_000;
/** The handler calls in which a larger one must stop growing. */
const GLOBAL_CALLS = 125_000;
/** The least number of rounds without growth after which a state counts as bounded. */
const PATIENCE = 8;
/** A run that has made this many handler calls begins no further round. */
const CALLS_MAX = 250_000;
/** The time and the writes that a service gets to forget the requests of crashed clients. */
const GRACE = { ms: 60_000, writes: 100 };
const LOG_ENTRIES = 5;

/** Three servers that take snapshots often. */
export const compactingCluster = serviceCluster([3], {
  limits: { ...LIMITS, logEntries: LOG_ENTRIES },
});

interface Repetition {
  /** Completes "after 30 …" in a verdict. */
  readonly rounds: string;
  /** The number of rounds to play even if nothing grows. */
  readonly least?: number;
  /** The limit on sessions, if it is above the usual one. A state may be larger in proportion. */
  readonly sessions?: number;
  /** A client whose state counts too. */
  readonly client?: Caller;
  /** Plays one round, counted from 1. It must leave the store as small as it was. */
  play(round: number): void;
  /** Runs before a state is called too large. */
  settle?(): void;
}

/** Rule: no state exceeds its limit, however often a round is repeated. */
export function statesMustStaySmall(world: ServiceWorld, repetition: Repetition): void {
  const { rounds, least = 0, sessions = LIMITS.sessions, client, play, settle } = repetition;
  const limit = (STATE_MAX * sessions) / LIMITS.sessions;
  const nodes = [...world.servers, ...(client === undefined ? [] : [client.id])];
  const stateOf = (id: string): unknown =>
    (world.servers.includes(id) ? world.server(id) : world.client(id))?.state ?? null;
  const isTooLarge = (id: string): boolean => sizeOf(stateOf(id)) > limit;
  const peaks = new Map<string, number>();
  for (let round = 1, last = least; round <= Math.max(last, 1); round++) {
    const goOn = round + Math.max(PATIENCE, round >> 1);
    play(round);
    if (nodes.some(isTooLarge)) settle?.();
    for (const id of nodes) {
      if (isTooLarge(id)) {
        world.breach(BOUNDED, excessText(id, stateOf(id), `${round} ${rounds}`, limit), {
          node: id,
        });
        return;
      }
      // A counter that gains a digit is no leak.
      const size = JSON.stringify(stateOf(id)).replace(/\d{1,9}/g, '0').length;
      if (size <= (peaks.get(id) ?? 0)) continue;
      peaks.set(id, size);
      last = Math.max(last, goOn);
    }
    if (round >= least && world.handlerCalls > CALLS_MAX) return;
  }
}

/**
 * Rule: the states stay small, and no global variable still grows when it is beyond its limit and its time.
 *
 * It takes thousands of rounds to tell a leak from a debug log that drops its oldest lines. So the run goes on only while a
 * variable grows fast enough to exceed the limit in that time.
 */
export function memoryMustStayBounded(world: ServiceWorld, repetition: Repetition): void {
  const { rounds, client } = repetition;
  const nodes = [...world.servers, ...(client === undefined ? [] : [client.id])];
  const [start, first] = [world.handlerCalls, world.globalSizes(nodes)];
  const peaks = new Map(first);
  let [round, before] = [0, { round: 0, calls: 0 }];
  const play = (): void => repetition.play(++round);
  statesMustStaySmall(world, { ...repetition, play });
  while (!world.onlySafety) {
    const calls = world.handlerCalls - start;
    let isGrowing = false;
    for (const [name, size] of world.globalSizes(nodes)) {
      const [grown, rise] = [size - (first.get(name) ?? 0), size - (peaks.get(name) ?? 0)];
      if (rise > 0) peaks.set(name, size);
      if (rise / (calls - before.calls) <= GLOBAL_GROWTH_MAX / GLOBAL_CALLS) continue;
      isGrowing = true;
      if (before.calls < GLOBAL_CALLS || grown <= GLOBAL_GROWTH_MAX) continue;
      const seen = `has grown by about ${grown} characters after ${round} ${rounds}, and by ${rise} during the last ${round - before.round}`;
      world.breach(
        BOUNDED,
        `the global variable ${name} ${seen}; the limit is ${GLOBAL_GROWTH_MAX}`,
      );
    }
    if (!isGrowing || before.calls >= GLOBAL_CALLS) return;
    before = { round, calls };
    while (round <= 1.125 * before.round) play();
  }
}

/** The fates of the entries that a replaced leader has accepted. */
const FATES = ['overwritten', 'covered by a snapshot', 'committed later'] as const;

/**
 * Rule: nothing stays behind when a leader is replaced while this operation waits. It needs the ideal log, and
 * {@link compactingCluster}.
 *
 * A restart or a `restore` can erase a leak outside `replicated`. So no server restarts, each fate has rounds of its own,
 * and the old leader falls behind only if the fate needs it.
 */
export function lostLeadsMustLeaveNothing(stage: ServiceStage, operation: Operation): void {
  const client = stage.regular();
  for (const fate of FATES) {
    statesMustStaySmall(stage.world, {
      rounds: `lost leaderships whose entries were ${fate}`,
      client,
      play: (round) => loseLead(stage, { client, operation, fate, isEven: round % 2 === 0 }),
      settle() {
        stage.world.run(GRACE.ms);
        stage.elect(...take(1, stage.world.servers));
        write(client, GRACE.writes);
      },
    });
  }
}

interface LostLead {
  /** It retries its operation until it returns. The other clients crash. */
  readonly client: Caller;
  readonly operation: Operation;
  readonly fate: (typeof FATES)[number];
  /** In every second round, the old leader has no entry of its term yet, and the next one appends a no-op. */
  readonly isEven: boolean;
}

/** The first server leads, accepts requests, and is replaced. */
function loseLead(stage: ServiceStage, { client, operation, fate, isEven }: LostLead): void {
  const { world } = stage;
  const [old, next, third] = take(3, world.servers);
  world.run(MOMENT_MS);
  stage.elect(old);
  const visitors = [stage.regular(), stage.client()];
  client.does(get('x'));
  world.run(MOMENT_MS);
  if (isEven) stage.elect(old);
  world.autopilot(false);
  stage.isolate(old);
  for (const caller of world.random.shuffle([client, ...visitors])) caller.calls(operation);
  world.run(MOMENT_MS);
  for (const { id } of visitors) world.take({ does: 'crash', node: id });
  if (fate === 'committed later') {
    stage.isolate(third);
    world.take({ does: 'copy', leader: old, follower: next });
  }
  stage.elect(next);
  if (isEven) world.take({ does: 'noop', leader: next });
  world.autopilot(true);
  if (fate === 'covered by a snapshot') write(client, LOG_ENTRIES + 1);
  stage.isolate(third);
  write(client, 1);
  // Most new clients ask the first server, which is a follower now.
  world.take({ does: 'crash', node: stage.client().does(get('x')).id });
  stage.rejoin();
}

function write(client: Caller, count: number): void {
  for (let left = count; left > 0; left--) client.does(put('y', 'a'));
}

function excessText(id: string, state: unknown, after: string, limit: number): string {
  const size = sizeOf(state);
  const bulk = bulkOf(state, size).join('.');
  const where = bulk === '' ? '' : `. Most of them are in ${bulk}`;
  return `the state of ${id} has ${size} characters of JSON after ${after}; the limit is ${limit}${where}`;
}

/** The path of the innermost field that has more than half of the characters. */
function bulkOf(value: unknown, total: number): readonly string[] {
  // A large map of the skeleton has the field `parts`, which the student has not named.
  if (typeof value !== 'object' || value === null || Array.isArray(value) || 'parts' in value)
    return [];
  const [name, field] = Object.entries(value).find(([, one]) => 2 * sizeOf(one) > total) ?? [];
  return name === undefined ? [] : [name, ...bulkOf(field, total)];
}

function sizeOf(value: unknown): number {
  return JSON.stringify(value).length;
}
