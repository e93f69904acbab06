/** The report, the explanation, the picture and `debug` choose the same step. */
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { suspectOf } from '../diagnosis/suspect.ts';
import { compiledOnce } from '../formal/conformance/spec-query.ts';
import { readableSpec } from '../formal/conformance/spec-source.ts';
import type { RunDescription } from '../grade/jobs.ts';
import { load } from '../sandbox/load/load.ts';
import { filmOf } from '../viewer/recorder/film.tsx';
import { namedStepIn } from '../viewer/recorder/flight.ts';
import { raftRuns } from '../worker/raft-runs.ts';
import { change, type Mutant, mutantsOf } from './mutant.ts';
import { codeOf } from './mutation-test.ts';

const setting = { labs, specification: compiledOnce(await readableSpec()) };

/** Describes a run of the reference with some edits, and expects one choice of the step. */
async function describedRun(scenario: string, ...edits: Mutant['edits']): Promise<RunDescription> {
  const [mutant = expect.fail()] = mutantsOf(scenario.slice(0, 2), {
    id: { story: '', source: '', edits },
  });
  const report = raftRuns(load(await codeOf(mutant)), setting)(
    { kind: 'describe', scenario, seed: 1, traceUpTo: Infinity },
    { calling() {}, alive() {}, keepTrace() {} },
  );
  if (report.kind !== 'described') return expect.fail();
  const named = namedStepIn(report) ?? expect.fail(`no step for "${report.result.text}"`);
  expect(named.cause + named.place).not.toBe('');
  const lines = (report.shortTrace ?? report.trace)?.split('\n').map((line) => JSON.parse(line));
  const { opening, recorded } = filmOf(lines ?? null, named) ?? expect.fail();
  expect((opening?.moment.event ?? recorded.events.at(-1))?.n).toBe(named.n);
  expect(suspectOf(recorded, setting)?.event.n).toBe(named.n);
  return report;
}

const OLD_TERM_IN_ACK = change.replication(
  'export function handleAppendEntriesRequest(',
  `export function handleAppendEntriesRequest(s, m, env) {
    const { state, effects } = appendEntries(s, m, env);
    const old = (one) => one.message?.success ? send({ ...one.message, term: s.currentTerm }) : one;
    return { state, effects: effects.map(old) };
  }
  function appendEntries(`,
);

it('leads with the unsafe step, and tells an earlier harmless one apart', async () => {
  const { code, explanation } = await describedRun(
    '2B.17',
    OLD_TERM_IN_ACK,
    change.replication(
      'm.leaderCommit, lastNewEntry',
      'm.leaderCommit, Math.max(lastNewEntry, s.log.length)',
    ),
  );
  expect(code[0]).toMatch(
    /^Look at replication.ts:\d+ \(storeEntries\), where #5 computed commitIndex/,
  );
  expect(code[1]).toMatch(/^Apart from that, an earlier step is wrong: in #3, .* with term 0/);
  expect(explanation[0]).toContain('does not allow event 5');
  expect(explanation).toContain('Apart from this failure, the earlier event 3 is wrong:');
});

it('leads with a forgotten timer, and not with an earlier harmless message', async () => {
  const { code } = await describedRun(
    '2A.25',
    OLD_TERM_IN_ACK,
    change.term('rule.restart ?', 'false ?'),
  );
  expect(code[0]).toMatch(/^In #\d+, \w+ heard its leader, but did not restart its election timer/);
  expect(code[1]).toMatch(/^Look at replication.ts/);
});

it('names the wrong request behind a stall', async () => {
  const { code, result } = await describedRun(
    '2B.3',
    change.election('lastLogTerm: lastTerm(s)', 'lastLogTerm: 0'),
  );
  expect(result.verdict).toBe('no progress');
  expect(code[0]).toMatch(/ a RequestVoteRequest with lastLogTerm 0, but had to send 1\.$/);
  expect(code[1]).toMatch(/^Look at election.ts/);
});

it('names the old nextIndex behind the crash of a new leader', async () => {
  const fresh = 'forEach(others, lastIndex(candidate) + 1)';
  const { code } = await describedRun(
    '2B.33',
    change.election(fresh, `{ ...${fresh}, ...candidate.nextIndex }`),
  );
  expect(code[0]).toMatch(/nextIndex\[\w+\] at \d+/);
  expect(code[1]).toContain('(becomeLeader)');
});

it('skips a function that only packs the result', async () => {
  const { code } = await describedRun(
    '2A.17',
    change.election(
      'export function electionTimeout(',
      `function done({ state, effects }) {
        const votes = { votesGranted: [...state.votesGranted] };
        return { state: { ...state, ...votes }, effects };
      }
      export function electionTimeout(s, env) {
        const { state, effects } = timeout(s, env);
        const node = { ...state };
        node.votesGranted = new Set(env.servers.filter((id) => id !== env.servers.at(-1)));
        return done({ state: node, effects });
      }
      function timeout(`,
    ),
  );
  expect(code[1]).toMatch(/^Look at election.ts:\d+, where #\d+ set votesGranted\.$/);
});

it.each([
  [
    'set its heartbeat timer to 500 ms',
    '2A.1',
    change.timing('IntervalMs = 50', 'IntervalMs = 500'),
  ],
  ['without the heartbeat timer', '2A.1', change.election(', armHeartbeatTimer()]', ']')],
  [
    'left its role at candidate',
    '2A.1',
    change.election('state: finished.state', "state: { ...finished.state, role: 'candidate' }"),
  ],
  [
    'restarted with another log than its disk has',
    '2C.1',
    change.restart('disk ?? firstBoot', '{ ...(disk ?? firstBoot), log: [] }'),
  ],
])('says "%s" in %s', async (sentence, scenario, edit) => {
  const { code } = await describedRun(scenario, edit);
  expect(code[0]).toContain(sentence);
  expect(code[1]).toContain(edit.file);
  expect(code[1]).not.toContain('cancelTimer');
});
