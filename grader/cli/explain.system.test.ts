import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { EXPLAINED_EVENTS, explained } from '../formal/conformance/explained.ts';
import type { Specification } from '../formal/conformance/spec-query.ts';
import { loadSpecification } from '../formal/conformance/spec-source.ts';
import { playOn, scenarioOf } from '../run/scenarios.test-helper.ts';
import { type Printed, raftLab } from '../testing/run.test-helper.ts';
import { readTrace, toLines } from '../trace/file.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';

/** A short run of the reference, and the same run with another vote of the candidate. */
const traces = { right: '', wrong: '' };
let specification: Specification;

beforeAll(async () => {
  specification = await loadSpecification();
  const { subject } = await loadSubmission('reference');
  const { recording } = playOn(
    subject,
    scenarioOf((world) => world.agree('x')),
    { record: true },
  );
  if (recording === null) throw new Error('the run was not recorded');
  const { run, events } = recording;
  const changed = events.map((event) => {
    const isCandidate = event.kind === 'step' && event.state.role === 'candidate';
    return isCandidate ? { ...event, state: { ...event.state, votedFor: 's9' } } : event;
  });
  traces.right = [...toLines(run, events)].join('\n');
  traces.wrong = [...toLines(run, changed)].join('\n');
});

function explain(text: string): Promise<Printed> {
  const trace = join(mkdtempSync(join(tmpdir(), 'raft-explain-')), 'trace.jsonl');
  writeFileSync(trace, `${text}\n`);
  return raftLab('explain', trace);
}

describe('explain', () => {
  it('counts the steps by action if all are allowed', async () => {
    const { code, text } = await explain(traces.right);
    expect(text).toMatch(/^Steps by the action that allows them:\n {2}Restart: \d+\n/);
    expect(code).toBe(0);
  });

  it('prints the first forbidden step and its operator', async () => {
    const { code, text } = await explain(traces.wrong);
    expect(text).toContain('a candidate votes for itself (OwnVote in Raft.tla).');
    expect(code).toBe(1);
  });

  it('plays the labs with a folder, and adds up all runs', async () => {
    const options = ['--seeds', '2', '--scenario', '2A.12', '2A.13'];
    const { code, text } = await raftLab('explain', 'reference', ...options);
    expect(text).toMatch(/^2A\.12 candidate-keeps-its-vote: 2 runs, \d+ steps\n2A\.13 /);
    expect(text).toMatch(/\n4 runs, \d+ steps\. The specification forbids a step in 0 runs\.\n/);
    expect(code).toBe(0);
  });

  it('refuses a missing file, and a folder without a Raft', async () => {
    expect((await raftLab('explain', 'no/such.jsonl')).text).toContain('Cannot read no/such.jsonl');
    const { code, text } = await raftLab('explain', 'docs', '--scenario', '2A.1');
    expect(text).toContain('No raft.ts found in docs.');
    expect(code).toBe(2);
  });
});

describe('the report of a failed run', () => {
  const broken = null;

  it('has the explanation', () => {
    const text = explained(specification, readTrace(traces.wrong), { broken, labs }).join('\n');
    expect(text).toContain('correct result of electionTimeout:');
    expect(text).toContain('a candidate votes for itself (OwnVote in Raft.tla).');
  });

  it('says if the specification does not have the broken rule', () => {
    const right = readTrace(traces.right);
    const told = (rule: string, kind: 'safety' | 'liveness' | 'efficiency') =>
      explained(specification, right, { broken: { rule, kind }, labs })[1];
    expect(told('leader-stays', 'liveness')).toBe(
      'leader-stays is a rule of the labs and not of Raft.tla, which says what may happen, but not what must happen.',
    );
    expect(told('message-budget', 'efficiency')).toContain('not what it may cost');
    expect(told('client-answers', 'safety')).toContain('has no answers to clients');
    expect(told('disk-is-whole', 'safety')).toBe(undefined);
    expect(told('log-matching', 'liveness')).toBe(undefined);
  });

  it('has no explanation without a run or a specification, or if the run is too long', () => {
    const { run, events } = readTrace(traces.wrong);
    expect(explained(specification, null, { broken, labs })).toEqual([]);
    expect(explained(null, { run, events }, { broken, labs })).toEqual([]);
    const times = Math.ceil(EXPLAINED_EVENTS / events.length) + 1;
    const long = Array.from({ length: times }, () => events).flat();
    expect(explained(specification, { run, events: long }, { broken, labs })).toEqual([]);
  });
});
