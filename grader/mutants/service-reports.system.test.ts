/** The steps of lab 3 catch the mistakes that they warn of, and the reports lead to them. */
import { expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { describedRun } from '../grade/jobs.ts';
import { gradeScenario } from '../run/points.ts';
import { failureText } from '../run/report/failure-text.ts';
import { plainText } from '../run/report/plain-text.ts';
import { loadService } from '../sandbox/load/load-service.ts';
import { describeService } from '../worker/describe/describe-service.ts';
import { playServiceRun, serviceScenarioIn } from '../worker/play-service.ts';
import { type Mutant, mutantsOf } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import { inService } from './service-edits.ts';
import { testedServices } from './services.ts';

async function runOf(id: string | Mutant, scenario: string) {
  const tested = typeof id === 'string' ? testedServices.find((one) => one.id === id) : id;
  if (tested === undefined) throw new Error(`there is no service ${id}`);
  const subject = loadService(await codeOf(tested));
  return { subject, scenario: serviceScenarioIn(allLabs, scenario), seed: 1 };
}

async function reportOn(id: string | Mutant, scenario: string): Promise<string> {
  const choice = await runOf(id, scenario);
  const result = playServiceRun(choice, false);
  const described = describeService(choice, { traceUpTo: 0, alive() {} });
  const { code, steps, keySteps = [] } = described;
  const { run } = describedRun(result, described);
  const grade = gradeScenario(choice.scenario, [result]);
  return failureText({ scenario: grade, run, code, steps, replay: '' })
    .concat(plainText(keySteps))
    .join(' ')
    .replace(/\s+/g, ' ');
}

it.each([
  ['checks-only-on-arrival', '3A.8', 'wrong'],
  ['accepts-a-late-reply', '3A.8', 'wrong'],
  ['repeated-cas-says-true', '3A.10', 'wrong'],
  ['no-op-takes-no-snapshot', '3C.1', 'wrong'],
  ['takes-an-old-registration', '3C.11', 'no progress'],
  ['waiter-outlives-its-entry', '3C.16', 'wrong'],
  ['cleans-up-late', '3C.16', 'passed'],
  ['last-1000-lines', '3C.7', 'passed'],
  ['trusts-a-lease', '3D.6', 'wrong'],
])('%s in %s: %s', async (id, scenario, verdict) => {
  expect(playServiceRun(await runOf(id, scenario), false).verdict).toBe(verdict);
});

it.each([
  [
    'replies-when-accepted',
    '3B.6',
    /Event (#\d+) answers .* Look at service.server.ts:\d+, where \1 made the reply to c1's put.* \1: /,
  ],
  [
    'replies-to-the-index',
    '3B.8',
    /Event #\d+ makes this reply while it handles another call.*\(applyBatch\), where it emitted the reply /,
  ],
  [
    'saved-null-is-no-output',
    '3A.9',
    /and (#\d+) both apply c1's put.* Look at service.sessions.ts:\d+.* \1 set replicated/,
  ],
  [
    'accepts-a-late-reply',
    '3A.12',
    /before the call began.* Look at service.client.ts.* made its return effect/,
  ],
  [
    'duplicate-gets-no-reply',
    '3A.8',
    /In (#\d+), the leader \w+ took its last step .* service.\w+.ts:\d+.* \1: /,
  ],
  [
    'snapshot-without-sessions',
    '3C.1',
    /Look at service.* made the snapshot that the last step restores/,
  ],
  [
    'retry-gets-a-new-number',
    '3A.8',
    /In (#\d+), c1 changed number from 1 to 2 .* Look at service.client.ts:\d+, where \1 set number.* > \1: /,
  ],
  [
    'cas-takes-missing-for-empty',
    '3A.3',
    /Look at service.store.ts:\d+ \(perform\), where #\d+ made the output/,
  ],
  [
    'never-takes-a-snapshot',
    '3C.1',
    /(s\d) has 41 entries.* In (#\d+), \1 applied entry \d+, but took no snapshot.* > \2: \1 /,
  ],
  [
    'evicts-by-number-of-writes',
    '3C.12',
    /In (#\d+), s\d evicted c\d+, which gave up in (#\d+).*\(evictOldest\).* Earlier, in (#\d+), .*\(write\).* matter:.* \3: .* > \1: .* \2: /,
  ],
  [
    'counts-an-earlier-round',
    '3D.9',
    /\(receiveConfirm\).* Earlier, in (#\d+), s\d answered the leader before the call began.* matter:.* \1: /,
  ],
  ['restore-merges', '3C.3', /Look at service.* set replicated/],
  ['replies-to-the-index', '3B.8', /of virtual time. This report shows a shorter run/],
])('the report on %s in %s names the step behind the failure', async (id, scenario, text) => {
  expect(await reportOn(id, scenario)).toMatch(text);
});

const skips = (type: string) =>
  inService.sessions(
    '{ store, sessions,',
    `{ store: operation.type === '${type}' ? r.store : store, sessions,`,
  );

it.each([
  ['put', '3A.1', inService.client('number: 0,', 'number: -1,')],
  ['append', '3A.2', skips('append')],
  ['cas', '3A.2', skips('cas')],
  ['delete', '3A.2', skips('delete')],
])('a report names the %s that was never executed, and its call', async (type, scenario, edits) => {
  const [mutant = expect.fail()] = mutantsOf('3A', { skips: { story: '', source: '', edits } });
  const steps = `#\\d+: c1 calls ${type}.* \\1: `;
  expect(await reportOn(mutant, scenario)).toMatch(
    new RegExp(
      `In (#\\d+), \\w+ applied c1's ${type}.* left that key unchanged.* service/sessions.ts:.* ${steps}`,
    ),
  );
});

it('a report names the call that has the number of an earlier one', async () => {
  const edits = inService.client('number: s.number + 1', 'number: 1');
  const [mutant = expect.fail()] = mutantsOf('3A', { reuses: { story: '', source: '', edits } });
  expect(await reportOn(mutant, '3A.2')).toMatch(
    /began a call with the same number.* Look at service.client.ts/,
  );
});

it('a report does not guess that a call ran twice if the log has it once', async () => {
  const report = await reportOn('missing-value-is-undefined', '3A.2');
  expect(report).toContain('returned false, but it must return true.');
  expect(report).not.toContain('twice');
});

it('a report does not blame the code that packs each result', async () => {
  const wrong = testedServices.find(({ id }) => id === 'saved-null-is-no-output') ?? expect.fail();
  const packs = inService.kv(
    '/** A client of the service. */',
    `function pack({ state, effects }) {
      return { state: { ...state, replicated: Object.assign({}, state.replicated) }, effects };
    }
    for (const [name, handler] of Object.entries(service))
      service[name] = (...all) => pack(handler(...all));`,
  );
  const edits = [...wrong.edits, packs];
  const [mutant = expect.fail()] = mutantsOf('3A', { packs: { story: '', source: '', edits } });
  const report = await reportOn(mutant, '3A.9');
  expect(report).toContain('both apply');
  expect(report).not.toContain('kv.ts');
});

it('a report shortens a long key', async () => {
  const edits = inService.client(
    'if (s.operation === null)',
    'if (s.operation === null || s.operation.key.length > 999)',
  );
  const [mutant = expect.fail()] = mutantsOf('3A', { stalls: { story: '', source: '', edits } });
  expect(await reportOn(mutant, '3A.3')).toMatch(
    /put of "[a-z]+…[a-z]{1,40}" should have returned/,
  );
});
