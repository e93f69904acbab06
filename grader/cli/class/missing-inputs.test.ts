/** `class gradebook` with results that lack something, and with times and due dates in the wrong place. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { Term } from './term.test-helper.ts';

const COURSE = `version: 1
labs: { 2A: { due: 2026-11-30 23:59 UTC }, 2B: { due: 2026-12-14 23:59 UTC } }
late: { percentPerDay: 10, daysMax: 5 }
gradebook:
  - { column: Elections, points: 20, labs: [2A] }
  - { column: Replication, points: 20, labs: [2B] }`;

const warningsIn = ({ text }: { text: string }) => text.match(/^Warning.*/gm) ?? [];

/** Ada hands in both labs. Returns the warnings, and her points. */
async function twoLabs(
  lists: readonly (readonly [string, string])[],
  isLate = [true, true],
  ...more: string[]
) {
  const term = new Term();
  const outcome = await term.gradebook(
    ...['2A', '2B'].map((lab, at) =>
      term.results(`results-${lab}`, [lab], [{ id: 'ada', isLate: isLate[at] ?? null }], 1),
    ),
    ...['--course', term.write('course.yaml', COURSE), ...more],
    ...['--submitted', ...lists.map(([name, text]) => term.write(name, text))],
  );
  return { warnings: warningsIn(outcome), points: outcome.file.trim().split(',').at(-1) };
}

const [FIRST, SECOND] = ['ada,2026-12-01 09:00', 'ada,2026-12-16 09:00'];

it.each([
  [0, ['a.csv', FIRST], ['b.csv', SECOND]],
  [0, ['times_2A.csv', FIRST], ['times_2B.csv', SECOND]],
  [1, ['b.csv', SECOND], ['a.csv', FIRST]],
  [1, ['b.csv', SECOND], ['b.csv', SECOND]],
  [1, ['times_2A.csv', FIRST], ['times_2C.csv', SECOND]],
] as const)('%i doubts about the lists %j and %j', async (count, first, second) => {
  const { warnings } = await twoLabs([first, second], []);
  expect(warnings.filter((line) => !line.includes('0 points'))).toEqual(
    Array(count).fill(expect.stringMatching(/another lab.* counts for results-2B/)),
  );
});

it.each([
  [['Elections,2026-12-01', 'Quiz,2026-12-09', 'Replication,2026-12-16'], [true, true], '170'],
  [['Elections,2026-12-01'], [true, false], '190'],
])("one report serves all labs by the course's columns: %j", async (rows, isLate, points) => {
  const text = ['login,assignment,submitted', ...rows.map((row) => `ada,${row} 09:00`)].join('\n');
  const list = ['late.csv', text] as const;
  expect(await twoLabs([list, list], isLate)).toEqual({ warnings: [], points });
});

it("a due date that differs from the course's is a doubt", async () => {
  const { warnings } = await twoLabs(
    [
      ['a.csv', FIRST],
      ['b.csv', SECOND],
    ],
    [],
    '--due',
    '2026-12-14 23:59 UTC',
  );
  expect(warnings).toEqual([
    'Warning: lab 2A is due 2026-12-14 23:59 UTC, although course.yaml says 2026-11-30T23:59:00Z.',
  ]);
});

it("without a policy, an upload after the course's due date is a doubt", async () => {
  const term = new Term();
  const all = [
    { id: 'ada', submitted: '2026-11-30T23:00:00' },
    { id: 'bob', submitted: '2026-12-01T09:00:00' },
  ];
  const course = term.write('course.yaml', COURSE.replace(/^late:.*/m, ''));
  const outcome = await term.gradebook(term.results('results', ['2A'], all, 1), '--course', course);
  expect(warningsIn(outcome)).toEqual([expect.stringMatching(/without a late policy.*: bob\.$/)]);
});

it('a submission whose folder is lost is a doubt', async () => {
  const term = new Term();
  const results = term.results('results', ['2A'], [{ id: 'ada' }], 1);
  term.write('results/grades.csv', 'submission,points,earned\r\nada,100,100\r\nbob,100,90\r\n');
  expect(warningsIn(await term.gradebook(results))).toEqual([
    expect.stringMatching(/in results.grades.csv, but have no results.*: bob\.$/),
  ]);
});

it('a trial with one seed is a doubt', async () => {
  const term = new Term();
  const results = term.results('results', ['2A'], [{ id: 'ada' }], 1);
  const file = `${results}/manifest.json`;
  writeFileSync(file, readFileSync(file, 'utf8').replace('"seeds": null', '"seeds": 1'));
  expect(warningsIn(await term.gradebook(results))).toEqual([expect.stringContaining('--seeds 1')]);
});

/** Fills a worksheet in which Cat has handed in, and Dan has a grade that was entered by hand. */
function withWorksheet(labs: readonly string[], absent: readonly string[], ...more: string[]) {
  const term = new Term();
  const all = ['Cat Cole', 'Dan Dean'].map((name, at) => ({
    id: name,
    people: [{ name, moodle: `10${at}` }],
    unreadable: absent.includes(name) ? NOTHING : null,
  }));
  const sheet = `Identifier,Full name,Grade,Maximum Grade,Last modified (submission),Last modified (grade),Feedback comments
Participant 100,Cat Cole,,20.00,"Monday, 30 November 2026, 10:15 PM",-,
Participant 101,Dan Dean,15.00,20.00,-,"Tuesday, 1 December 2026, 9:00 AM",`;
  return term.gradebook(
    ...labs.map((lab) => term.results(`results-${lab}`, [lab], all, 1)),
    ...['--to', 'moodle-worksheet', '--worksheet', term.write('worksheet.csv', sheet), ...more],
  );
}

it.each([
  ['Cat Cole', 'The assignment (lab 2A): 20 of 20 points'],
  ['Dan Dean', 'The assignment (lab 2A): 15.00, as in the gradebook'],
])("the account of %s has the worksheet's grade", async (name, line) => {
  const outcome = await withWorksheet(['2A'], ['Dan Dean'], '--student', name);
  expect(outcome.file).toContain(line);
  expect(warningsIn(outcome)).toEqual([]);
});

it('a submission that only the worksheet knows is a doubt', async () => {
  expect(warningsIn(await withWorksheet(['2A'], ['Cat Cole']))).toEqual([
    expect.stringMatching(/has a submission time.*: Cat Cole\.$/),
    expect.stringMatching(/0 points, because nothing was handed in.*: Cat Cole \(lab 2A\)\.$/),
  ]);
});

it('the results of two assignments in the worksheet of one are a doubt', async () => {
  expect((await withWorksheet(['2A', '2B'], [])).text).toMatch(/^Warning: .*sum of lab 2A \+ 2B/m);
  expect((await withWorksheet(['2A', '2B'], [], '--lab', '2A')).text).not.toContain('sum of');
});
