import { expect, it } from 'vitest';
import type { ServiceRecording } from '../event.ts';
import type { ClientCall } from './call-words.ts';
import { callsIn } from './calls.ts';
import { causeOf } from './cause.ts';
import { executionsOf } from './executions.ts';
import { appendedTwice, staleRead, wroteEmptyString } from './failures.test-helper.ts';
import { momentsIn } from './moments.ts';

function causeIn({ events }: ServiceRecording, calls: readonly ClientCall[] = callsIn(events)) {
  const last = calls.at(-1);
  return last && causeOf(last, calls, momentsIn(events));
}

/** The same run with commands in which no operation can be recognized. */
function encoded(run: ServiceRecording): ServiceRecording {
  const text = JSON.stringify(run).replace(/("client":"c\d","operation":{)"type"/g, '$1"verb"');
  return JSON.parse(text);
}

it('guesses only what the entries of a run show', () => {
  expect(causeIn(appendedTwice())?.kind).toBe('repeated');
  expect(causeIn(encoded(appendedTwice()))).toBeNull();
  expect(causeIn(encoded(staleRead()))?.kind).toBe('stale');
});

it('finds the entry of a write whose command leaves out zero fields', () => {
  const run = wroteEmptyString();
  const calls = callsIn(run.events);
  const zeros = /,"expected":null|(?<="key":"x"),"value":""/g;
  const inGo: ServiceRecording = JSON.parse(JSON.stringify(run).replace(zeros, ''));
  expect(inGo).not.toEqual(run);
  const executions = executionsOf(calls, momentsIn(inGo.events));
  expect(executions.map(({ index }) => index)).toEqual([1, 2, 3]);
  const input = { type: 'get', key: 'x' } as const;
  const old = { client: 'c2', input, calledAt: 90, answer: { at: 91, output: 'a' } };
  expect(causeIn(inGo, [...calls, old])).toBeNull();
});

it('blames an earlier reply that looked right, but differs from the log', () => {
  const run = appendedTwice();
  const [append] = callsIn(run.events);
  const applies = run.events.filter((one) => one.kind === 'service' && one.input.type === 'apply');
  const once = { ...run, events: run.events.filter((one) => one !== applies[1]) };
  // An open put could explain the length 2, until a get shows that the append came first.
  const [client, key] = ['c2', 'x'];
  const later: readonly ClientCall[] = [
    { client, input: { type: 'put', key, value: 'b' }, calledAt: 1, answer: null },
    { client, input: { type: 'get', key }, calledAt: 90, answer: { at: 91, output: 'a' } },
  ];
  expect(causeIn(once, append ? [append, ...later] : [])).toMatchObject({
    kind: 'misreported',
    call: append,
  });
});
