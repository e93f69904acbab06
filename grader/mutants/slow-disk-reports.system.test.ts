/** The reports of lab 2H name the step and the line of the mistake, in plain words. */
import { expect, it } from 'vitest';
import { lab } from '../../labs/2H/lab.ts';
import { loadSpecification } from '../formal/conformance/spec-source.ts';
import { checkTrace } from '../formal/conformance/trace-check.ts';
import { load } from '../grade/sandbox/load.ts';
import { describeFailedRun } from '../grade/worker/describe-run.ts';
import { scenarioIn } from '../run/lab.ts';
import { play } from '../run/play.ts';
import { codeOf } from './mutation-test.ts';
import { testedRaft } from './tested-rafts.ts';

async function played(id: string, name: string) {
  const judged = { subject: load(await codeOf(testedRaft(id))), properties: lab.properties };
  const { id: found = name } = lab.scenarios.find((one) => one.name === name) ?? {};
  const result = play({ ...judged, scenario: scenarioIn([lab], found), seed: 1, record: true });
  return { result, judged };
}

it.each([
  [
    'acks-before-its-write',
    'agree-on-slow-disks',
    /made its AppendEntriesResponse at disk\//,
    'is in flight',
  ],
  [
    'votes-before-its-write',
    'agree-on-slow-disks',
    /made its RequestVoteResponse at disk\//,
    'holds RequestVoteRequest',
  ],
  [
    'counts-a-write-in-flight',
    'leader-waits-for-its-disk',
    /set `commitIndex` at/,
    'holds AppendEntriesResponse',
  ],
  [
    'own-write-commits-nothing',
    'leader-waits-for-its-disk',
    /did not commit.*ran disk\//s,
    'begins write',
  ],
  [
    'takes-any-notice-for-the-last',
    'write-after-write',
    /made its AppendEntriesResponse/,
    'is done',
  ],
  ['alone-leads-before-its-vote', 'power-failure', /made its `accepted` at/, 'begins write'],
])('describes %s', async (id, scenario, lines, words) => {
  const { result, judged } = await played(id, scenario);
  const { code, steps } = describeFailedRun(result, judged);
  expect(code.join('\n')).toMatch(lines);
  expect(steps.join('\n')).toContain(words);
  expect([...code, ...steps].join('\n')).not.toMatch(/outside the state|Stored|\{"|not persist/);
});

it('the specification refuses a run with slow disks', async () => {
  const { recording } = (await played('reference', 'agree-on-slow-disks')).result;
  const spec = await loadSpecification();
  const check = () => checkTrace(spec, recording ?? expect.fail('no run'), { labs: [lab] });
  expect(check).toThrow('cannot judge a run of lab 2H');
});
