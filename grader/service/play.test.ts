import { describe, expect, it } from 'vitest';
import type { Client, Service } from '../../skeleton/contract/service.ts';
import { playSchedule } from './play.ts';
import { judgeRecording } from './properties/index.ts';
import type { ServiceSchedule } from './schedule.ts';
import { correct, playOnThree, referenceWith, storm } from './storm.test-helper.ts';
import { readServiceTrace } from './trace/file.ts';
import { isServiceTrace, readServiceRecording, serviceTraceText } from './trace/lines.ts';

const { service, client } = correct;
const options = { subject: referenceWith(), record: true };

describe('the reference on the ideal log', () => {
  it.each([1, 2, 3, 4])(
    'passes a storm, whose schedule gives the same events (seed %i)',
    (seed) => {
      const { text, schedule, trace } = playOnThree(options, seed, storm);
      expect(text).toBe('');
      const again = playSchedule(options, schedule as ServiceSchedule);
      expect(JSON.stringify(again.trace)).toBe(JSON.stringify(trace));
    },
  );

  it('runs the same way without a recording', () => {
    const recorded = playOnThree(options, 5, storm);
    expect(playOnThree({ ...options, record: false }, 5, storm)).toEqual({
      ...recorded,
      trace: null,
    });
  });

  it('lists the single steps of a liveness check on request', () => {
    const { schedule, handlerCalls } = playOnThree({ ...options, unfolds: true }, 1, storm);
    expect(schedule?.steps.map(({ action }) => action.does)).not.toContain('heal');
    expect(playSchedule(options, schedule as ServiceSchedule).handlerCalls).toBe(handlerCalls);
  });
});

const withEffect = (effect: unknown): Partial<Service> => ({
  start: (env) => ({ ...service.start(env), effects: [effect as never] }),
});
const twice: Client['receive'] = (...inputs) => {
  const { state, effects } = client.receive(...inputs);
  return { state, effects: [...effects, ...effects] };
};
const flooding: Client['call'] = (state, _, { id }) => ({
  state,
  effects: Array(10_001).fill({ type: 'send', packet: { from: id, to: 's1', body: 1 } }),
});
const lying: Client['receive'] = (...inputs) => {
  const { state, effects } = client.receive(...inputs);
  return {
    state,
    effects: effects.map((one) =>
      one.type === 'return' && typeof one.output === 'string' ? { ...one, output: '?' } : one,
    ),
  };
};

describe('a mistake gets its verdict', () => {
  it.each<[string, Partial<Service>, Partial<Client>, RegExp]>([
    [
      'no-ops-are-counted',
      { apply: (state) => ({ state, effects: [] }) },
      {},
      /lastApplied 0; it must be 1/,
    ],
    [
      'last-applied',
      withEffect({ type: 'snapshot', index: 1, data: 0 }),
      {},
      /snapshot at index 1/,
    ],
    [
      'only-the-log-writes',
      { receive: (state) => ({ state: { ...state, replicated: 1 }, effects: [] }) },
      {},
      /changes replicated from/,
    ],
    [
      'replicas-agree',
      {
        apply: (state, lastApplied, _, { id }) => ({
          state: { ...state, lastApplied, replicated: { by: [id] } },
          effects: [],
        }),
      },
      {},
      /replicated.by\[0\] is "s\d" on/,
    ],
    ['ends-only-open-calls', {}, { receive: twice }, /has no open call/],
    [
      'gives-up-only-if-evicted',
      {},
      { call: (state) => ({ state, effects: [{ type: 'giveUp' }] }) },
      /gives up/,
    ],
    ['linearizability', {}, { receive: lying }, /returned "\?"/],
    [
      'no progress',
      {},
      { call: (state) => ({ state, effects: [] }) },
      /does not return within 10 s/,
    ],
    ['crashed', withEffect({ type: 'return', output: 1 }), {}, /effects\[0\].type is "return"/],
    ['crashed', withEffect({ type: 'setTimer', ms: 0 }), {}, /ms is 0/],
    [
      'crashed',
      withEffect({ type: 'send', packet: { from: 's1', to: 's9', body: 1 } }),
      {},
      /neither a server/,
    ],
    [
      'crashed',
      { receive: (state) => ({ state: { ...state, seen: new Map() }, effects: [] }) },
      {},
      /state.seen is a Map/,
    ],
    [
      'crashed',
      { receive: (state) => ({ state: Object.assign(state, { lastApplied: 1 }), effects: [] }) },
      {},
      /read only/,
    ],
    [
      'out of budget',
      {
        ...withEffect({ type: 'propose', command: 1 }),
        proposed: (state) => ({ state, effects: [{ type: 'propose', command: 1 }] }),
      },
      {},
      /proposes endlessly/,
    ],
    ['out of budget', {}, { call: flooding }, /c\d sent more than 10,000 packets/],
  ])('%s (%#)', (expected, ofService, ofClient, text) => {
    const wrong = { subject: referenceWith(ofService, ofClient), record: true };
    const result = playOnThree(wrong, 1, storm);
    expect(result.text).toMatch(text);
    expect(result.rule?.id ?? result.verdict).toBe(expected);
    const again = playSchedule(wrong, result.schedule as ServiceSchedule);
    expect([again.text, again.events]).toEqual([result.text, result.events]);
    if (result.rule !== null && result.trace !== null)
      expect(judgeRecording(result.trace)?.message).toBe(result.text);
  });

  it('ends the run at the first impossible return', () => {
    const { trace } = playOnThree(
      { subject: referenceWith({}, { receive: lying }), record: true },
      1,
      storm,
    );
    const lies = trace?.events.filter((event) => JSON.stringify(event).includes('"output":"?"'));
    expect(lies).toEqual([trace?.events.at(-1)]);
  });
});

describe('a trace', () => {
  const { trace } = playOnThree(options, 1, storm);
  const text = trace === null ? '' : serviceTraceText(trace);

  it.each(['\r\n', '\r'])('is read back whole, also with a BOM and the line end %j', (end) => {
    expect(isServiceTrace(text)).toBe(true);
    const saved = `\uFEFF${text.replaceAll('\n', end)}${end}`;
    const { hash: _, ...read } = readServiceTrace(saved);
    expect([read, readServiceRecording(saved)]).toEqual([trace, trace]);
  });

  it.each([
    ['', /line 1: the file is empty/],
    [text.slice(0, text.lastIndexOf('\n')), /incomplete/],
    [text.slice(0, -5), /not valid JSON/],
    [text.replace('"key":"x"', '"key":"z"'), /hash/],
    [text.replace('"version":1', '"version":2'), /line 1: `version` must be 1/],
  ])('is refused if it is damaged (%#)', (damaged, problem) => {
    expect(() => readServiceTrace(damaged)).toThrow(problem);
  });
});

it('keeps the earlier states of a log whose entries are replaced, also in its trace', () => {
  const { trace } = playOnThree(options, 1, (world) => {
    world.take({ does: 'elect', server: 's1' });
    world.take({ does: 'noop', leader: 's1' });
    world.take({ does: 'elect', server: 's2' });
    world.take({ does: 'copy', leader: 's2', follower: 's1' });
  });
  const played = trace ?? expect.fail();
  for (const { events } of [played, readServiceTrace(serviceTraceText(played))]) {
    const logs = events.flatMap((one) =>
      one.kind === 'log' && one.node === 's1' ? one.state : [],
    );
    expect(logs.map(({ entries }) => entries.map(({ term }) => term))).toEqual([
      [],
      [1],
      [1, 1],
      [2],
    ]);
  }
});
