import { describe, expect, it } from 'vitest';
import { lab as lab3A } from '../../labs/3A/lab.ts';
import type { Property } from '../checkers/property.ts';
import { specSource } from '../formal/conformance/spec-source.ts';
import type { Lab } from '../run/lab.ts';
import type { Milestone } from '../run/scenario.ts';
import {
  chatter,
  playOn,
  propertyOf,
  scenarioOf,
  subjectOf,
} from '../run/scenarios.test-helper.ts';
import type { RunResult } from '../run/verdict.ts';
import type { ServiceRecording } from '../service/event.ts';
import { staleRead } from '../service/report/failures.test-helper.ts';
import { serviceTraceText } from '../service/trace/lines.ts';
import { toLines } from '../trace/file.ts';
import { traceChecking } from '../worker/reader/trace-judge.ts';
import { parseMessage } from './message-schemas.ts';
import { CHECK_TRACE } from './trace-check.ts';
import { compared } from './verify-pass.ts';

const quiet = scenarioOf((world) => world.run(500));
const { recording, ...ended } = playOn(subjectOf(chatter), quiet, { record: true });
const result: RunResult = { ...ended, recording: null };
const trace =
  recording === null ? '' : `${[...toLines(recording.run, recording.events)].join('\n')}\n`;

/** The result of a passed run after its verification. */
async function rechecked(
  seen: { readonly trace?: string; readonly again?: RunResult } = {},
  wanted: {
    readonly properties?: readonly Property[];
    readonly sometimes?: readonly Milestone[];
  } = {},
): Promise<RunResult> {
  const { properties = [], sometimes = [] } = wanted;
  const scenario = { ...quiet, sometimes };
  const lab: Lab = { id: '2A', title: 'x', basis: [], scenarios: [scenario], properties };
  const check = traceChecking([lab]);
  const refuse = () => Promise.reject(new Error('it needs no file'));
  const add = (piece: string) => check.do({ scenario: scenario.id, piece }, refuse);
  // Pieces end anywhere.
  for (const piece of (seen.trace ?? trace).match(/.{1,99}/gs) ?? []) await add(piece);
  const { facts } = parseMessage(CHECK_TRACE.output, await add('')) ?? { facts: null };
  return compared(result, { again: seen.again ?? result, facts, properties });
}

describe('a passed run', () => {
  it('stays passed if its trace agrees. Milestones that a trace does not show are not checked', async () => {
    expect(result.verdict).toBe('passed');
    expect(await rechecked({}, { sometimes: ['duplicated'] })).toEqual(result);
  });

  it.each<readonly [string, Parameters<typeof rechecked>[0]]>([
    ['without a trace', { trace: '' }],
    ['with a text that is not a trace', { trace: 'passed\n' }],
    ['with a trace that lacks its end', { trace: trace.replace(/.*\n$/, '') }],
    ['with the trace of another seed', { trace: trace.replace('"seed":1', '"seed":2') }],
    ['with another result', { again: { ...result, messages: result.messages + 1 } }],
  ])('does not stay passed %s', async (_, change) => {
    expect(await rechecked(change)).toMatchObject({
      verdict: 'nondeterministic',
      text: 'it passed, but the same run went differently the second time',
    });
  });

  it('names the limit that ended the second play', async () => {
    const again: RunResult = { ...result, verdict: 'out of budget', text: 'no time is left' };
    const { verdict, text } = await rechecked({ again });
    expect(verdict).toBe('out of budget');
    expect(text).toBe('it passed, but ran out of budget the second time: no time is left');
  });

  it('fails if its trace breaks a rule', async () => {
    const rule = propertyOf(({ n }) => (n === 3 ? 'the third event' : null));
    const { id, sentence, paper } = rule;
    expect(await rechecked({}, { properties: [rule] })).toMatchObject({
      verdict: 'wrong',
      text: 'the third event',
      rule: { id, sentence, paper },
    });
  });

  it('fails if the specification judges its scenario, and forbids a step of the trace', async () => {
    const scenario = { ...quiet, isSpecified: true } as const;
    const lab: Lab = { id: '2A', title: 'x', basis: [], scenarios: [scenario], properties: [] };
    const input = { scenario: scenario.id, specification: await specSource() };
    const check = traceChecking([lab]);
    const refuse = () => Promise.reject(new Error('it needs no file'));
    await check.do({ ...input, piece: trace }, refuse);
    const { facts } =
      parseMessage(CHECK_TRACE.output, await check.do({ ...input, piece: '' }, refuse)) ?? {};
    expect(facts?.broken).toBe('allowed-steps');
  });

  it.each(['elected', 'lost'] as const)('fails if its trace misses "%s"', async (milestone) => {
    expect(await rechecked({}, { sometimes: [milestone] })).toMatchObject({
      verdict: 'nondeterministic',
      text: 'it passed without reaching the required milestones',
    });
  });
});

describe('a passed run of a service', () => {
  /** Verifies the claim that a run has passed. */
  async function claimed(run: ServiceRecording, text = serviceTraceText(run)): Promise<RunResult> {
    const check = traceChecking([lab3A]);
    const refuse = () => Promise.reject(new Error('it needs no file'));
    await check.do({ scenario: '3A.1', piece: text }, refuse);
    const answer = await check.do({ scenario: '3A.1', piece: '' }, refuse);
    const { facts } = parseMessage(CHECK_TRACE.output, answer) ?? { facts: null };
    const { scenario, seed } = run.run;
    const passed = { ...result, scenario, seed, events: run.events.length };
    return compared(passed, { again: passed, facts, properties: lab3A.properties });
  }

  it('stays passed only if its trace is whole, and has no impossible reply', async () => {
    const stale = staleRead();
    const beforeReply = { ...stale, events: stale.events.slice(0, -1) };
    expect((await claimed(beforeReply)).verdict).toBe('passed');
    expect((await claimed(beforeReply, 'passed\n')).verdict).toBe('nondeterministic');
    expect(await claimed(stale)).toMatchObject({
      verdict: 'wrong',
      rule: { id: 'linearizability' },
    });
  });
});
