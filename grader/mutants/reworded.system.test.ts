/** A report names the same step and the same lines, whatever the text of its verdict is. */
import { expect, it } from 'vitest';
import { suspectOf } from '../diagnosis/suspect.ts';
import { play } from '../run/play.ts';
import { load } from '../sandbox/load/load.ts';
import { readTrace, traceText } from '../trace/file.ts';
import { describeMistake } from '../worker/describe/describe-run.ts';
import { labOf } from './labs.ts';
import { change, type Mutant, mutantsOf } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import { testedRaft } from './tested-rafts.ts';

const DUMMY = "{ term: 0, payload: { kind: 'noop' } }";

/** Lets the handler of a response send this number of further requests. */
function answering(count: number): Mutant['edits'] {
  const head = 'export function handleAppendEntriesResponse(';
  const code = `${head}s, m, env) {
    const { state, effects } = handleResponse(s, m, env);
    const more = state.role === 'leader' ? Array(${count}).fill(replicate(state, m.from, env)) : [];
    return { state, effects: [...effects, ...more] };
  }
  function handleResponse(`;
  return [change.replication(head, code)];
}

it.each<[string, string, string, Mutant['edits']]>([
  [
    '2B',
    '2B.1',
    'leaderCommit',
    [change.replication('leaderCommit: s.commitIndex', 'leaderCommit: 99')],
  ],
  ['2A', '2A.1', 'lastLogTerm', [change.election('lastLogTerm: lastTerm(s)', 'lastLogTerm: -1')]],
  [
    '2C',
    '2C.1',
    'made its persist effect',
    [change.effects('state: durable(s)', `state: { ...durable(s), log: [${DUMMY}, ...s.log] }`)],
  ],
  ['2A', '2A.1', 'handleAppendEntriesResponse', answering(2)],
  ['2A', '2A.1', 'sends the most', answering(10_001)],
  [
    '2H',
    'leader-waits-for-its-disk',
    'set commitIndex',
    testedRaft('counts-a-write-in-flight').edits,
  ],
  [
    '2H',
    'power-failure',
    'made its accepted effect',
    testedRaft('alone-leads-before-its-vote').edits,
  ],
  ['2H', 'write-after-write', 'made and held', testedRaft('takes-any-notice-for-the-last').edits],
])('lab %s, %s: finds "%s" without the text', async (lab, name, found, edits) => {
  const [mutant = expect.fail()] = mutantsOf(lab, { id: { story: '', source: '', edits } });
  const { scenarios, properties } = labOf(mutant);
  const scenario = scenarios.find((one) => [one.id, one.name].includes(name)) ?? expect.fail();
  const subject = load(await codeOf(mutant));
  const ended = play({ scenario, properties, subject, seed: 1, record: true });
  const run = { ...(ended.recording ?? expect.fail()), ended };
  const reworded = { ...run, ended: { ...ended, text: 'lorem ipsum' } };
  const { code, focus } = describeMistake(reworded, subject, {});
  expect([suspectOf(reworded, {})?.path, ...code].join()).toContain(found);
  expect(describeMistake(run, subject, {})).toMatchObject({ code, focus });
  expect(suspectOf(readTrace(traceText(reworded)), {})?.event.n).toBe(focus?.n);
});
