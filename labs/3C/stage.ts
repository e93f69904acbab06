/** The steps and limits that several scenarios of lab 3C share. */
import { BOUNDED, type ServiceWorld } from '../../grader/service/index.ts';
import { LIMITS, type ServiceDefaults, serviceCluster } from '../service-scenarios.ts';
import { append, type Caller, put, type ServiceStage } from '../service-stage.ts';

export const defaults: ServiceDefaults = {
  kind: 'safety',
  points: 5,
  seeds: 3,
  setup: serviceCluster([3], { limits: LIMITS }),
};

/** The most entries after a snapshot. The slack is for entries that are not applied yet. */
export const ENTRIES_MAX = 2 * LIMITS.logEntries;
/** The most characters in the JSON of a state whose store has a few short values. */
export const STATE_MAX = 4_000;

/** Goal: writes until each server that takes part has a new snapshot. Each write counts, so none may be lost. */
export function fillLog(client: Caller): void {
  for (let count = 0; count < LIMITS.logEntries + 5; count++) client.does(append('filler', '.'));
}

/** Goal: new clients write once each, until no earlier session can be left. */
export function evictAll(stage: ServiceStage): void {
  stage.regulars(LIMITS.sessions + 1);
}

/** Goal: a write returns. The client may give up one first, because its session may have been evicted. */
export function writeAgain(world: ServiceWorld, client: Caller): void {
  client.does(put('again', 'a'));
  const since = world.calls.length;
  client.does(append('again', 'b'));
  mustNotGiveUp(world, since, 'it had just used its session, or had been told to open a new one');
}

/** Goal: none of the calls from this position on was given up. */
export function mustNotGiveUp(world: ServiceWorld, since: number, reason: string): void {
  const call = world.calls.slice(since).find(({ outcome }) => outcome === 'gave up');
  if (call !== undefined) world.stalled(`${call.client} gave up a call, although ${reason}`);
}

/** Rule: no log is longer than its limit. */
export function logsMustBeShort(world: ServiceWorld): void {
  for (const server of world.servers) {
    const { lastIndex, snapshotIndex } = world.server(server).log;
    const entries = lastIndex - snapshotIndex;
    if (entries <= ENTRIES_MAX) continue;
    world.wrong(
      BOUNDED,
      `${server} has ${entries} entries in its log; the limit is ${ENTRIES_MAX}`,
    );
  }
}

/** Rule: no state is larger than its limit. */
export function statesMustBeSmall(world: ServiceWorld, after: string): void {
  for (const server of world.servers) {
    const { state } = world.server(server);
    const size = sizeOf(state);
    if (size <= STATE_MAX) continue;
    const seen = `the state of ${server} has ${size} characters of JSON after ${after}`;
    const bulk = bulkOf(state, size).join('.');
    const where = bulk === '' ? '' : `. Most of them are in ${bulk}`;
    world.wrong(BOUNDED, `${seen}; the limit is ${STATE_MAX}${where}`);
  }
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
