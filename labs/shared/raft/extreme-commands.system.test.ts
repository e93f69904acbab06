/** Each extreme value takes each path through a Raft. The traces of the reference show it. */

import { expect, it } from 'vitest';
import { labWith, scenarioIn } from '../../../grader/run/lab.ts';
import { play } from '../../../grader/run/play.ts';
import { seedsOf } from '../../../grader/run/seeds.ts';
import type { StepEvent, TraceEvent } from '../../../grader/trace/event.ts';
import { sameJson } from '../../../grader/trace/json.ts';
import { entriesBetween, firstIndex, type Log } from '../../../grader/trace/log.ts';
import { loadSubmission } from '../../../grader/worker/local/load-submission.ts';
import type { Json, LogEntry, Snapshot } from '../../../skeleton/contract/index.ts';
import { allLabs } from '../../optional.ts';
import {
  type DataPath,
  type ExcusedCells,
  type ExtremeTable,
  emptyCells,
  excusedCells,
  valueName,
} from '../extremes.test-helper.ts';
import { EXTREME_STRINGS, JSON_KINDS, LARGE_TERM, LONG_AND_SHORT } from '../extremes.ts';

const { subject } = await loadSubmission('reference');

/** A command, or a part of a snapshot's data. */
interface Carried {
  readonly index: number;
  readonly term: number;
  readonly value: Json;
}

type RaftPath = DataPath<TraceEvent, Carried>;

function commandsIn(entries: readonly LogEntry[], first: number): readonly Carried[] {
  return entries.flatMap(({ term, payload }, place) =>
    payload.kind === 'command' ? [{ index: first + place, term, value: payload.command }] : [],
  );
}

function commandsOfLog(log: Log): readonly Carried[] {
  return commandsIn(log.log, firstIndex(log));
}

/** Strings that count as the data of a snapshot even as elements of a list. Any other value must be the whole data. */
function isOrdinaryPart(part: Json): boolean {
  return typeof part === 'string' && part !== '' && part !== 'null' && part.length < 100;
}

function dataOf({ data, lastIncludedTerm: term }: Snapshot): readonly Carried[] {
  const parts: readonly Json[] = Array.isArray(data)
    ? [data, ...data.filter(isOrdinaryPart)]
    : [data];
  return parts.map((value, index) => ({ index, term, value }));
}

/** A path that items take in one step. Each step is a group. */
function inOneStep(
  scenarios: readonly string[],
  itemsOf: (step: StepEvent) => readonly Carried[],
): RaftPath {
  return {
    scenarios,
    groupsIn: (events) => events.filter((event) => event.kind === 'step').map(itemsOf),
  };
}

/** A path that items take one after the other. Each server is a group, which has each index once. */
function overTime(
  scenarios: readonly string[],
  itemsOf: (event: TraceEvent) => readonly Carried[],
): RaftPath {
  function groupsIn(events: readonly TraceEvent[]): readonly (readonly Carried[])[] {
    const byServer = new Map<string, Map<number, Carried>>();
    for (const event of events.filter((one) => 'server' in one)) {
      const byIndex = byServer.get(event.server) ?? new Map<number, Carried>();
      byServer.set(event.server, byIndex);
      for (const item of itemsOf(event)) byIndex.set(item.index, item);
    }
    return [...byServer.values()].map((byIndex) =>
      [...byIndex.values()].sort((a, b) => a.index - b.index),
    );
  }
  return { scenarios, groupsIn };
}

function accepted(event: TraceEvent): readonly Carried[] {
  if (event.kind !== 'step' || event.input.type !== 'clientRequest') return [];
  const value = event.input.command;
  return event.effects
    .filter((effect) => effect.type === 'accepted')
    .map(({ index, term }) => ({ index, term, value }));
}

/** The entries that arrive together with others, and that were committed without their receiver. */
function caughtUp(event: TraceEvent): readonly Carried[] {
  const isHeard = event.kind === 'puppet' && event.direction === 'hears';
  const isDelivered =
    event.kind === 'step' && event.input.type === 'deliver' && event.changedFrom !== null;
  const message = isHeard ? event.message : isDelivered ? event.input.message : null;
  if (message?.type !== 'AppendEntriesRequest' || message.entries.length < 2) return [];
  return commandsIn(message.entries, message.prevLogIndex + 1).filter(
    ({ index }) => index <= message.leaderCommit,
  );
}

function deleted({ before, changedFrom }: StepEvent): readonly Carried[] {
  if (before === null || changedFrom === null) return [];
  return commandsIn(entriesBetween(before, changedFrom), changedFrom);
}

function persisted({ effects }: StepEvent): readonly Carried[] {
  const write = effects.findLast((effect) => effect.type === 'persist');
  return write === undefined ? [] : commandsOfLog(write.state);
}

function loaded({ input, state }: StepEvent): readonly Carried[] {
  return input.type === 'restart' ? commandsOfLog(state) : [];
}

function taken({ input, before, state: { snapshot } }: StepEvent): readonly Carried[] {
  const isTaken =
    input.type === 'takeSnapshot' && snapshot !== null && snapshot !== before?.snapshot;
  return isTaken ? dataOf(snapshot) : [];
}

function restoredAfter(type: 'deliver' | 'restart'): (step: StepEvent) => readonly Carried[] {
  return ({ input, effects }) => {
    const restore = effects.find((effect) => effect.type === 'restore');
    return input.type === type && restore !== undefined ? dataOf(restore.snapshot) : [];
  };
}

const UNUSED_NAMES: readonly Json[] = [JSON.parse('{"__proto__":1}'), { toString: 1 }];

const table: ExtremeTable<TraceEvent, Carried> = {
  rows: {
    ...Object.fromEntries(
      [...JSON_KINDS, ...EXTREME_STRINGS, ...UNUSED_NAMES].map((extreme) => [
        valueName(extreme),
        (group: readonly Carried[]) => group.some(({ value }) => sameJson(value, extreme)),
      ]),
    ),
    'long and short in turn': (group) =>
      group.some((_, first) =>
        LONG_AND_SHORT.every((value, place) => group[first + place]?.value === value),
      ),
    'more than 1,024': (group) => group.length > 1_024,
    'a large term': (group) => group.some(({ term }) => term >= LARGE_TERM),
  },
  paths: {
    'a request': overTime(['2B.50', '2B.42', '2B.65'], accepted),
    'a batch': overTime(['2B.50', '2B.65'], caughtUp),
    'a conflict': inOneStep(['2B.50', '2B.19'], deleted),
    'a write': inOneStep(['2C.7', '2C.28'], persisted),
    'a restart': inOneStep(['2C.7', '2C.28'], loaded),
    'a snapshot': inOneStep(['2D.49', '2D.53'], taken),
    'an installation': inOneStep(['2D.49', '2D.53'], restoredAfter('deliver')),
    'a restart from a snapshot': inOneStep(['2D.49', '2D.53'], restoredAfter('restart')),
    // A course can grade each lab alone, so the later labs repeat what they change.
    'a batch of lab 2C': overTime(['2C.7'], caughtUp),
    'a batch after a snapshot': overTime(['2D.49', '2D.53'], caughtUp),
    'a batch to an added server': overTime(['2E.6'], caughtUp),
    'a restart from a slow disk': inOneStep(['2H.6'], loaded),
  },
  tracesOf(id) {
    const scenario = scenarioIn(allLabs, id);
    const { properties } = labWith(allLabs, id);
    return seedsOf(scenario, { firstSeed: 1 }).map((seed) => {
      const { verdict, recording } = play({ scenario, seed, subject, properties, record: true });
      expect(verdict, id).toBe('passed');
      return recording?.events ?? [];
    });
  },
};

const EXCUSES: readonly ExcusedCells[] = [
  {
    rows: ['long and short in turn'],
    paths: ['a snapshot', 'an installation', 'a restart from a snapshot'],
    reason: 'The data of a snapshot is one value, and has no entries that a server could skip.',
  },
  {
    rows: ['more than 1,024', 'a large term'],
    paths: ['a batch of lab 2C', 'a batch to an added server', 'a restart from a slow disk'],
    reason:
      'These columns only repeat a path in a later lab. A run with a thousand entries would slow that lab down.',
  },
  {
    rows: UNUSED_NAMES.map(valueName),
    paths: Object.keys(table.paths),
    reason:
      'No Raft may return a field `__proto__`, and a field `toString` would crash a Raft that prints its commands.',
  },
];

it('each extreme value takes each path through a Raft, unless its cell has a reason', () => {
  expect(emptyCells(table)).toEqual(excusedCells(EXCUSES));
});

it('finds the empty cells of a scenario that has only ordinary commands', () => {
  const paths = { 'a batch': overTime(['2B.4'], caughtUp) };
  expect(emptyCells({ ...table, paths })).toHaveLength(Object.keys(table.rows).length);
});
