/** With `--attempt best`, the gradebook takes the attempt that keeps the most points. */
import { cpSync } from 'node:fs';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';
import { type MadeUpSubmission, Term } from './term.test-helper.ts';

const PUNCTUAL = '2026-11-30 20:00:00';

/** Stores a perfect last attempt, and an earlier one. With `isUnsafe`, that one earns half of the points. */
function attempts(term: Term, submitted: string, earlier: Partial<MadeUpSubmission>): string {
  const ada = { id: 'ada', attempts: 2 };
  const first = term.results(
    'first',
    ['2A'],
    [{ ...ada, attempt: 1, submitted: PUNCTUAL, ...earlier }],
    2,
  );
  const results = term.results('results', ['2A'], [{ ...ada, attempt: 2, submitted }], 2);
  cpSync(`${first}/submissions/ada`, `${results}/submissions/ada/attempts/1`, { recursive: true });
  return results;
}

async function gradebook(term: Term, results: string, change: object = {}) {
  const policy = JSON.stringify({
    version: 1,
    graceMinutes: 0,
    freeDays: 0,
    percentPerDay: 20,
    daysMax: 5,
    ...change,
  });
  const late = ['--late', term.write('late.json', policy), '--due', '2026-11-30 23:59 UTC'];
  const { text, file } = await term.gradebook(results, ...late);
  const [row = {}] = papa.parse<Record<string, string>>(file, { header: true }).data;
  return { text, outcome: [Number(row['2A']), Number(row['2A days late'])] };
}

it.each([
  ['the same Raft a week later', '07', false, {}, [100, 0]],
  ['the same Raft uses no late days', '02', false, { budgetDays: 3 }, [100, 0]],
  ['still better after the penalty', '01', true, {}, [80, 1]],
  ['worse after the penalty', '04', true, {}, [50, 0]],
  ['an extension', '04', true, { extensions: { ada: 3 } }, [80, 1]],
  ['free days', '04', true, { freeDays: 2 }, [60, 4]],
  ['the budget', '04', true, { budgetDays: 4 }, [100, 4]],
])('%s', async (_, day, isUnsafe, policy, outcome) => {
  const term = new Term();
  const results = attempts(term, `2026-12-${day} 09:00:00`, { isUnsafe });
  expect((await gradebook(term, results, policy)).outcome).toEqual(outcome);
});

it('a rescore gives the new points to each attempt', async () => {
  const term = new Term();
  const results = attempts(term, '2026-12-07 09:00:00', {});
  const course = term.write('course.yaml', 'version: 1\nlabs: { 2A: { weight: 2 } }');
  await raftLab('class', 'rescore', results, '--course', course, '--out', term.at('rescored'));
  expect((await gradebook(term, term.at('rescored'))).outcome).toEqual([200, 0]);
});

it('a late record of version 1, which lacks the other attempts, is a doubt', async () => {
  const term = new Term();
  const old = { version: 1, id: 'ada', hash: 'ab12-ab12', submitted: '2026-12-07 09:00:00' };
  const { text, outcome } = await gradebook(term, term.results('results', ['2A'], [old], 2));
  expect(outcome[0]).toBeNaN();
  expect(text).toMatch(/only one of the attempts.*\n {2}ada, lab 2A\n.*--attempt best/);
});
