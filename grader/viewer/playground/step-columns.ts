/**
 * Rewrites the steps of a schedule as columns of small numbers that often repeat, so that they compress well.
 *
 * A step is split into its kind, such as "an AppendEntriesRequest arrives", and the numbers that say where and when.
 * These are relative to the earlier steps, so each round of heartbeats has the same numbers.
 */
import * as v from 'valibot';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { isRecord } from '../../base/objects.ts';
import { sum } from '../../base/sum.ts';
import type { TimedStep } from '../../run/timed-schedule.ts';

const numbers = v.array(v.nullable(v.number()));

/** A table of distinct values, and for each step the index of its value. */
const indexed = v.strictTuple([v.array(v.unknown()), v.array(v.number())]);

export const STEP_COLUMNS = v.strictTuple([
  // The kind: the fields of a step that no other column has.
  indexed,
  // The outcome.
  indexed,
  // The sender and the receiver as one number. A step without a message has its server as both.
  numbers,
  // The distance from the previous id.
  numbers,
  // The time since the previous step.
  numbers,
  // For a message, the number of steps that its sender has taken since it sent it.
  numbers,
]);
export type StepColumns = v.InferOutput<typeof STEP_COLUMNS>;

export function toColumns(steps: readonly TimedStep[], servers: readonly ServerId[]): StepColumns {
  const earlierIds = new Map<ServerId, number[]>(servers.map((server) => [server, []]));
  const split = ({ id: _id, at: _at, outcome: _outcome, ...step }: TimedStep) => {
    if ('server' in step) {
      const { server, ...kind } = step;
      return { kind, from: server, to: server, age: null };
    }
    const { from, to, ...message } = step.message;
    const senderIds = earlierIds.get(from) ?? [];
    const sent = 'sentIn' in message ? senderIds.lastIndexOf(message.sentIn) : -1;
    // If no step of the sender has sent the message, as at the start, `sentIn` stays in the kind.
    if (sent < 0) return { kind: { ...step, message }, from, to, age: null };
    const kind = { ...step, message: { ...message, sentIn: undefined } };
    return { kind, from, to, age: senderIds.length - 1 - sent };
  };
  const rows = steps.map((step) => {
    const row = split(step);
    earlierIds.get(row.to)?.push(step.id);
    return row;
  });
  return [
    toIndexed(rows.map(({ kind }) => kind)),
    toIndexed(steps.map(({ outcome }) => outcome ?? null)),
    rows.map(({ from, to }) => servers.indexOf(from) * servers.length + servers.indexOf(to)),
    steps.map(({ id }, at) => id - (steps[at - 1]?.id ?? 0)),
    steps.map((step, at) => (step.at === undefined ? null : step.at - (steps[at - 1]?.at ?? 0))),
    rows.map(({ age }) => age),
  ];
}

/** Returns the steps as a file would have them. They are not checked yet. */
export function fromColumns(columns: StepColumns, servers: readonly ServerId[]): readonly object[] {
  const [[kinds, kindIndexes], [outcomes, outcomeIndexes], places, idGaps, timeGaps, ages] =
    columns;
  const earlierIds = new Map<ServerId | undefined, number[]>(servers.map((server) => [server, []]));
  let [id, time] = [0, 0];
  return kindIndexes.map((kindIndex, at) => {
    const [place, gap, age] = [places[at] ?? 0, timeGaps[at] ?? null, ages[at] ?? null];
    const [from, to] = [
      servers[Math.floor(place / servers.length)],
      servers[place % servers.length],
    ];
    const { message, ...kind }: Record<string, unknown> = Object(kinds[kindIndex]);
    const outcome = outcomes[outcomeIndexes[at] ?? -1] ?? null;
    const origin = age === null ? {} : { sentIn: earlierIds.get(from)?.at(-1 - age) };
    id += idGaps[at] ?? 0;
    time = gap === null ? 0 : time + gap;
    earlierIds.get(to)?.push(id);
    return {
      ...kind,
      id,
      ...(isRecord(message) ? { message: { ...message, ...origin, from, to } } : { server: to }),
      ...(gap !== null && { at: time }),
      ...(outcome !== null && { outcome }),
    };
  });
}

/** The length that the steps' kinds and outcomes have as JSON, once each step has its own copy. */
export function expandedLength([kinds, outcomes]: StepColumns): number {
  const lengths = [kinds, outcomes].flatMap(([table, indexes]) => {
    const own = table.map((value) => JSON.stringify(value).length);
    return indexes.map((index) => own[index] ?? 0);
  });
  return sum(lengths);
}

function toIndexed(values: readonly unknown[]): v.InferOutput<typeof indexed> {
  const known = new Map<string, number>();
  const table: unknown[] = [];
  const indexes = values.map((value) => {
    const text = JSON.stringify(value);
    const index = known.get(text) ?? table.push(value) - 1;
    known.set(text, index);
    return index;
  });
  return [table, indexes];
}
