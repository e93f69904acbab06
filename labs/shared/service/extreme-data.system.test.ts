/** Each extreme key and value takes each path through a service. The traces of the reference show it. */

import { expect, it } from 'vitest';
import { scenarioIn } from '../../../grader/run/lab.ts';
import { seedsOf } from '../../../grader/run/seeds.ts';
import { bundle } from '../../../grader/sandbox/compile/bundle.ts';
import { loadService } from '../../../grader/sandbox/load/load-service.ts';
import type { ServiceEvent, ServiceStepEvent } from '../../../grader/service/event.ts';
import { playService } from '../../../grader/service/play.ts';
import { isServiceScenario } from '../../../grader/service/scenario.ts';
import type { Replicated } from '../../../reference/service/sessions.ts';
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { pairsOf } from '../../kv.ts';
import { allLabs } from '../../optional.ts';
import {
  type DataPath,
  type ExcusedCells,
  type ExtremeTable,
  emptyCells,
  excusedCells,
  valueName,
} from '../extremes.test-helper.ts';
import { EXTREME_STRINGS } from '../extremes.ts';

const subject = loadService(await bundle('reference', { main: 'kv.ts' }));

/** A key with its value, or the number of a client's call, or all three. */
interface StoreItem {
  readonly key?: string;
  readonly value?: Json;
  readonly number?: number;
}

type ServicePath = DataPath<ServiceEvent, StoreItem>;

interface TracedCall {
  readonly operation: Operation;
  /** Its place among the calls of its client, from 1. */
  readonly number: number;
  hasLostReply: boolean;
  /** True if the client sent a packet after a lost reply. */
  isRetried: boolean;
  /** Absent until the call returns. */
  output?: Json;
}

/** Returns the calls that returned. */
function callsIn(events: readonly ServiceEvent[]): readonly TracedCall[] {
  const byClient = new Map<string, TracedCall[]>();
  for (const event of events) {
    const missed = event.kind === 'lost' ? byClient.get(event.packet.to)?.at(-1) : undefined;
    if (missed !== undefined) missed.hasLostReply = true;
    if (event.kind !== 'client') continue;
    const calls = byClient.get(event.node) ?? [];
    byClient.set(event.node, calls);
    if (event.input.type === 'call') {
      const { operation } = event.input;
      calls.push({ operation, number: calls.length + 1, hasLostReply: false, isRetried: false });
    }
    const call = calls.at(-1);
    if (call === undefined) continue;
    for (const effect of event.effects) {
      if (effect.type === 'send' && call.hasLostReply) call.isRetried = true;
      if (effect.type === 'return') call.output = effect.output;
    }
  }
  return [...byClient.values()].flat().filter(({ output }) => output !== undefined);
}

/** A path that some calls take. The value of a `get` is its output. */
function callPath(
  scenarios: readonly string[],
  takesIt: (call: TracedCall) => boolean,
): ServicePath {
  const itemOf = ({ operation, number, output = null }: TracedCall): StoreItem => ({
    key: operation.key,
    value: 'value' in operation ? operation.value : output,
    number,
  });
  return { scenarios, groupsIn: (events) => [callsIn(events).filter(takesIt).map(itemOf)] };
}

/**
 * A path that the data of a snapshot takes.
 *
 * @param dataOf - Gets each step, and the step of the same server before it.
 */
function snapshotPath(
  dataOf: (step: ServiceStepEvent, previous: ServiceStepEvent | undefined) => Json | undefined,
): ServicePath {
  function groupsIn(events: readonly ServiceEvent[]): readonly (readonly StoreItem[])[] {
    const steps = events.filter((event) => event.kind === 'service');
    return [...Map.groupBy(steps, ({ node }) => node).values()]
      .flatMap((own) => own.map((step, place) => dataOf(step, own[place - 1])))
      .filter((data) => data !== undefined)
      .map((data) => itemsOf(data as Replicated));
  }
  return { scenarios: ['3C.4', '3C.19'], groupsIn };
}

function itemsOf({ store, sessions }: Replicated): readonly StoreItem[] {
  return [
    ...pairsOf(store).map(([key, value]) => ({ key, value })),
    ...pairsOf(sessions).map(([, { number }]) => ({ number })),
  ];
}

function restorePath({ isRestart }: { readonly isRestart: boolean }): ServicePath {
  return snapshotPath(({ input }, previous) => {
    const followsStart = previous?.input.type === 'start';
    return input.type === 'restore' && followsStart === isRestart ? input.data : undefined;
  });
}

const isRead = ({ operation }: TracedCall): boolean => operation.type === 'get';

const table: ExtremeTable<ServiceEvent, StoreItem> = {
  rows: {
    ...Object.fromEntries(
      (['key', 'value'] as const).flatMap((role) =>
        EXTREME_STRINGS.map((text) => [
          `the ${role} ${valueName(text)}`,
          (group: readonly StoreItem[]) => group.some((item) => item[role] === text),
        ]),
      ),
    ),
    'more than 1,024 keys': (group) => new Set(group.map(({ key }) => key)).size > 1_024,
    'a call after 1,024 others': (group) => group.some(({ number = 0 }) => number > 1_024),
  },
  paths: {
    'a write': callPath(['3A.3', '3A.13'], (call) => !isRead(call)),
    'a comparison': callPath(
      ['3A.3'],
      ({ operation, output }) =>
        operation.type === 'cas' && operation.expected === operation.value && output === true,
    ),
    'a retry': callPath(['3A.13'], ({ isRetried }) => isRetried),
    'a read': callPath(['3A.3', '3A.13'], isRead),
    'a snapshot': snapshotPath(
      ({ effects }) => effects.find((effect) => effect.type === 'snapshot')?.data,
    ),
    'an installation': restorePath({ isRestart: false }),
    'a restart': restorePath({ isRestart: true }),
    'a read without the log': callPath(['3D.4'], isRead),
  },
  tracesOf(id) {
    const scenario = scenarioIn(allLabs, id);
    if (!isServiceScenario(scenario)) return expect.fail(`${id} plays no service`);
    return seedsOf(scenario, { firstSeed: 1 }).map((seed) => {
      const { verdict, trace } = playService({ scenario, seed, subject, record: true });
      expect(verdict, id).toBe('passed');
      return trace?.events ?? [];
    });
  },
};

const EXCUSES: readonly ExcusedCells[] = [
  {
    rows: ['more than 1,024 keys'],
    paths: Object.keys(table.paths),
    reason:
      'A service in Go reports its whole state after each step. Such a store costs it half a minute in lab 3A.',
  },
  {
    rows: ['a call after 1,024 others'],
    paths: ['a comparison', 'a read without the log'],
    reason: 'Neither depends on the number of its call in another way than a write or a read does.',
  },
];

it('each extreme key and value takes each path through a service, unless its cell has a reason', () => {
  expect(emptyCells(table)).toEqual(excusedCells(EXCUSES));
});
