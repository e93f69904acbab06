/** `class gradebook` with results that lack something, and with times and due dates in the wrong place. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ResultsDirectory } from '../../class/directory.ts';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { linksOf } from '../../class/term.ts';
import { Term } from './term.test-helper.ts';

const COURSE = `version: 1
labs: { 2A: { due: 2026-11-30 23:59 UTC }, 2B: { due: 2026-12-14 23:59 UTC } }
late: { percentPerDay: 10, daysMax: 5 }
gradebook:
  - { column: Elections, points: 20, labs: [2A] }
  - { column: Replication, points: 20, labs: [2B] }`;

/** Ada hands in both labs. Returns the exit code, and her points. */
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
  return [outcome.code, outcome.table[0]?.['counts']];
}

const [FIRST, SECOND] = ['ada,2026-12-01 09:00', 'ada,2026-12-16 09:00'];

it.each([
  [
    ['a.csv', FIRST],
    ['b.csv', SECOND],
    [2, undefined],
  ],
  [
    ['times_2A.csv', FIRST],
    ['times_2B.csv', SECOND],
    [0, '170'],
  ],
  [
    ['times_2A.csv', FIRST],
    ['times_2C.csv', SECOND],
    [3, 'not graded'],
  ],
  [
    ['a.csv', SECOND],
    ['b.csv', SECOND],
    [2, undefined],
  ],
  [
    ['a.csv', 'ada,2026-12-20 09:00'],
    ['b.csv', SECOND],
    [2, undefined],
  ],
] as const)('the lists %j and %j give the same in any order', async (first, second, outcome) => {
  expect(await twoLabs([first, second], [])).toEqual(outcome);
  expect(await twoLabs([second, first], [])).toEqual(outcome);
});

it('on Canvas, a second late upload needs the report from before it too', async () => {
  const term = new Term();
  const ada = { id: 'ada', isLate: true, previous: { submitted: null, isLate: true } };
  const results = term.results('results', ['2A'], [ada], 1);
  term.write('course.yaml', COURSE);
  const [old, recent] = [
    term.write('old.csv', FIRST),
    term.write('new.csv', 'ada,2026-12-03 09:00'),
  ];
  expect((await term.gradebook(results, '--submitted', old)).text).toContain('both lists');
  expect((await term.gradebook(results, '--submitted', recent, old)).table).toMatchObject([
    { counts: '70' },
  ]);
});

it.each([
  [['Elections,2026-12-01', 'Quiz,2026-12-09', 'Replication,2026-12-16'], [true, true], '170'],
  [['Elections,2026-12-01'], [true, false], '190'],
])("one report serves all labs by the course's columns: %j", async (rows, isLate, points) => {
  const text = ['login,assignment,submitted', ...rows.map((row) => `ada,${row} 09:00`)].join('\n');
  const list = ['late.csv', text] as const;
  expect(await twoLabs([list, list], isLate)).toEqual([0, points]);
});

it.each([
  [['--due', '2026-12-14 23:59 UTC'], '--due gives one date to labs that have different ones'],
  [['--late', 'policy.json'], 'course.yaml has a late policy, and so has policy.json'],
  [['--to', 'canvas'], 'add --export <csv>'],
  [['--to', 'moodle-worksheet'], 'add --worksheet <csv>'],
])('%j is refused', async (options, says) => {
  const term = new Term();
  const folders = ['2A', '2B'].map((lab) => term.results(lab, [lab], [{ id: 'ada' }], 1));
  term.write('course.yaml', COURSE);
  expect(await term.gradebook(...folders, ...options)).toMatchObject({
    code: 2,
    text: expect.stringContaining(says),
  });
});

it('two assignments must not have recorded the times of one worksheet', async () => {
  const term = new Term();
  const person = { name: 'Ada Quill', moodle: '7' };
  const row = {
    person,
    source: '',
    submitted: '2026-11-30 09:00',
    unseen: null,
    dues: [],
    isDraft: false,
  };
  const ada = { id: 'ada', people: [person], listed: [row] };
  term.write('course.yaml', COURSE);
  const { code, text } = await term.gradebook(
    ...['2A', '2B'].map((lab) => term.results(lab, [lab], [ada], 1)),
  );
  expect([code, text]).toEqual([2, expect.stringContaining('the times of one worksheet')]);
});

it('nobody gets 0 before the due date', async () => {
  const term = new Term();
  const all = [
    { id: 'ada', isLate: false },
    { id: 'bob', unreadable: NOTHING },
  ];
  term.write('course.yaml', COURSE.replaceAll('2026', '2999'));
  const { table } = await term.gradebook(term.results('results', ['2A'], all, 1));
  expect(table.map(({ counts }) => counts)).toEqual(['100', 'not graded']);
});

it('an unmatched upload holds back the missing students while it waits for its grade', async () => {
  const term = new Term();
  const all = [
    { id: 'bob', unreadable: NOTHING },
    { id: 'raft', isUngraded: true },
  ];
  const results = term.results('results', ['2A'], all, 1);
  const submissions = [{ id: 'raft', people: [], match: 'none' }];
  term.write('results/ungraded.json', JSON.stringify({ version: 1, submissions }));
  expect((await term.gradebook(results)).table[0]).toMatchObject({
    submission: 'bob',
    counts: 'not graded',
  });
});

it('a submission whose folder is lost is a doubt', async () => {
  const term = new Term();
  const results = term.results('results', ['2A'], [{ id: 'ada' }], 1);
  term.write('results/grades.csv', 'submission,points,earned\r\nada,100,100\r\nbob,100,90\r\n');
  expect(await term.gradebook(results)).toMatchObject({
    code: 3,
    table: [{ counts: '100' }, { counts: 'not graded' }],
  });
});

describe('the term', () => {
  /** Stores results that record their course, as `class grade` and `class regrade` do. */
  async function grade(term: Term, out: string, submitted: string, replaces?: string) {
    const path = term.results(out, ['2A'], [{ id: 'ada', submitted }], 1);
    const from =
      replaces === undefined ? undefined : await ResultsDirectory.open(term.at(replaces));
    const links = await linksOf(path, { course: term.write('term/course.yaml', COURSE), from });
    const file = `${path}/manifest.json`;
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...links }));
    return path;
  }

  it('has the results that no other replaces, and none in an upload or in a moved folder', async () => {
    const term = new Term();
    const course = ['--course', term.at('term/course.yaml')];
    const first = await grade(term, 'term/first', '2026-11-30 09:00');
    const second = await grade(term, 'term/regrades/second', '2026-12-01 09:00', 'term/first');
    await grade(term, 'term/uploads/eve', '2026-11-30 09:00');
    term.write('term/uploads/ada/raft.ts', '');
    for (const args of [course, [first, second]])
      expect((await term.gradebook(...args)).table).toMatchObject([{ counts: '90' }]);

    await grade(term, 'term/trial', '2026-11-30 09:00');
    expect((await term.gradebook(...course)).text).toMatch(
      /Both .*second and .*trial have results/,
    );
    term.write('term/old/.keep', '');
    renameSync(term.at('term/trial'), term.at('term/old/trial'));
    expect(await term.gradebook(...course)).toMatchObject({ code: 0 });
  });

  it('gives students no grade from named results that a regrade has replaced', async () => {
    const term = new Term();
    const first = await grade(term, 'term/first', '2026-11-30 09:00');
    await grade(term, 'term/second', '2026-12-01 09:00', 'term/first');
    expect((await term.gradebook(first)).table).toMatchObject([{ counts: '100' }]);
    expect(await term.gradebook(first, '--student', 'ada')).toMatchObject({
      code: 2,
      text: expect.stringMatching(/second has replaced .*first\. Name it/),
    });
    term.write('term/old/.keep', '');
    renameSync(term.at('term/second'), term.at('term/old/second'));
    expect(await term.gradebook(first, '--student', 'ada')).toMatchObject({ code: 0 });
  });

  it('gives students no grade from named results that lack their extra credit', async () => {
    const term = new Term();
    const column = '{ column: Raft, points: 20, labs: [2A], extraCredit: [2B] }';
    term.write('course.yaml', `version: 3\nlabs: { 2A: {}, 2B: {} }\ngradebook: [${column}]`);
    const [required = '', extra = ''] = ['2A', '2B'].map((lab) =>
      term.results(`results-${lab}`, [lab], [{ id: 'ada', stalls: { '2A': 1 } }], 2),
    );
    const options = ['--export', term.export([{ login: 'ada', name: 'Ada', student: '1' }])];
    expect(await term.gradebook(required, ...options)).toMatchObject({
      code: 2,
      text: expect.stringContaining('results-2B has the extra credit of lab 2B'),
    });
    expect((await term.gradebook(required, extra, ...options)).grades).toEqual({ ada: 30 });
  });

  it('does not pass over the only results of a lab, if they record no course', async () => {
    const term = new Term();
    const course = ['--course', term.write('course.yaml', 'version: 3\nlabs: { 2A: {}, 2B: {} }')];
    const named = term.results('results-2A', ['2A'], [{ id: 'ada' }], 1);
    term.results('results/2A', ['2A'], [{ id: 'ada' }], 1);
    expect(await term.gradebook(...course)).toMatchObject({ code: 0 });
    term.results('results/2B', ['2B'], [{ id: 'ada' }], 1);
    expect((await term.gradebook(...course)).text).toContain('2B has the only results of lab 2B');
    term.write('results/2B/manifest.json', 'damaged');
    expect(await term.gradebook(named, '--student', 'ada')).toMatchObject({ code: 0 });
  });

  it('is found through results that lie elsewhere, and is missed aloud', async () => {
    const term = new Term();
    const results = await grade(term, 'elsewhere/results', '2026-12-01 09:00');
    expect((await term.gradebook(results)).table).toMatchObject([{ counts: '90' }]);
    renameSync(term.at('term'), term.at('moved'));
    expect(await term.gradebook(results)).toMatchObject({
      code: 2,
      text: expect.stringContaining('--course <file>'),
    });
  });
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
  expect(outcome.code).toBe(0);
});

it('a submission that only the worksheet knows is a doubt', async () => {
  const { code, text, file } = await withWorksheet(['2A'], ['Cat Cole']);
  expect([code, file.includes('Cat')]).toEqual([3, false]);
  expect(text).toMatch(/an upload that was not graded.*\n {2}Cat Cole, lab 2A/);
});

it('a worksheet gets only the labs of its assignment', async () => {
  const term = new Term();
  const folders = ['2A', '2B'].map((lab, at) =>
    term.results(
      lab,
      [lab],
      [{ id: 'cat', people: [{ name: 'Cat Cole', moodle: `${at}7` }], stalls: { '2B': 1 } }],
      2,
    ),
  );
  const sheet = [
    '--worksheet',
    term.write(
      'sheet.csv',
      'Identifier,Full name,Grade,Maximum grade\nParticipant 17,Cat Cole,,20',
    ),
  ];
  expect((await term.gradebook(...folders, ...sheet)).table).toMatchObject([{ Grade: '10' }]);
  expect((await term.gradebook(...folders, ...sheet, '--lab', '2A')).text).toContain(
    'The worksheet is for lab 2B',
  );
  expect((await term.gradebook(...folders, '--to', 'moodle-feedback')).text).toContain(
    'a zip is for one',
  );
});
