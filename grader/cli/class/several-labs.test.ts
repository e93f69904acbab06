/** `class gradebook` with several labs: in one column, in one upload, or under one `--due`. */
import { describe, expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { type MadeUpSubmission, Term } from './term.test-helper.ts';

const eve = { name: 'Evans, Eve', canvas: '4105', student: 'S4105', login: 'eve' };
const hal = { name: 'Hart, Hal', canvas: '4108', student: 'S4108', login: 'hal' };

const HEAD = 'Student,ID,SIS User ID,SIS Login ID,Section';
const EXPORT = `${HEAD},Raft 2A (1),Raft 2B (2)
Points Possible,,,,,20,20
"Evans, Eve",4105,S4105,eve,A,,`;

describe('a column of two assignments, graded without a class list', () => {
  const SUM = `${HEAD},Raft (1)
Points Possible,,,,,20
"Evans, Eve",4105,S4105,eve,A,
"Hart, Hal",4108,S4108,hal,A,`;
  const first = [eve, hal].map((one) => ({ id: one.login, people: [one] }));

  function sum(second: readonly MadeUpSubmission[], { rows = [''] } = {}) {
    const term = new Term();
    const corrections = ['student,lab,points,reason', ...rows].join('\n');
    return term.gradebook(
      ...[term.results('a', ['2A'], first, 1), term.results('b', ['2B'], second, 1)],
      ...['--export', term.write('export.csv', SUM), '--into', 'Raft'],
      ...['--corrections', term.write('corrections.csv', corrections)],
    );
  }

  it.each([
    ['has no row', [{ id: 'eve', people: [eve] }, { id: 'final-version' }]],
    ['is from a group', [{ id: 'teamred', people: [{ name: 'teamred', canvas: eve.canvas }] }]],
  ])('nobody gets half of it while an upload %s', async (_, second) => {
    const { code, grades } = await sum(second);
    expect([code, grades]).toEqual([3, { eve: 20 }]);
    expect((await sum(second, { rows: ['hal,2B,5,bonus'] })).grades).toEqual({ eve: 20 });
    const settled = await sum(second, { rows: ['hal,2B,=0,nothing'] });
    expect([settled.code, settled.grades]).toEqual([0, { eve: 20, hal: 10 }]);
  });
});

describe('an upload for extra credit that has no row in the export', () => {
  function gradebook(upload: MadeUpSubmission, ...more: readonly string[]) {
    const term = new Term();
    const own = { id: 'eve', people: [eve] };
    const course = `version: 3
labs: [2A, 2B, 2C]
gradebook:
  - { column: Raft 2A, labs: [2A] }
  - { column: Raft 2B, labs: [2B], extraCredit: [2C] }`;
    return term.gradebook(
      term.results('required', ['2A', '2B'], [own], 1),
      term.results('extra', ['2C'], [{ ...own, unreadable: NOTHING }, upload], 1),
      ...['--course', term.write('course.yaml', course)],
      ...['--export', term.write('export.csv', EXPORT), ...more],
    );
  }

  it.each([[[]], [['--lab', '2B']]])('names its own results, with the options %j', async (more) => {
    const { code, text } = await gradebook({ id: 'final-version' }, ...more);
    expect([code, text.match(/(?<=class grade .*--lab ).*/g)]).toEqual([3, ['2C']]);
    expect(text).toContain('1 grade waits');
  });

  it('asks for the rest of the grading, if it waits for its grade', async () => {
    const { code, text } = await gradebook({ id: 'final-version', isUngraded: true });
    expect([code, text]).toEqual([3, expect.stringMatching(/--resume --out '?extra/)]);
    expect(text).not.toContain('no certain row');
  });
});

it('the upload for one lab gives no grade in a lab that is due later', async () => {
  const term = new Term();
  const course =
    'version: 1\nlabs: { 2A: { due: 2026-01-05 23:59 UTC }, 2B: { due: 2999-01-05 23:59 UTC } }';
  const { file, text } = await term.gradebook(
    term.results('results', ['2A', '2B'], [{ id: 'eve', people: [eve], stalls: { '2B': 1 } }], 1),
    ...[
      '--course',
      term.write('course.yaml', course),
      '--export',
      term.write('export.csv', EXPORT),
    ],
  );
  expect(file).toMatch(/Section,Raft 2A \(1\)\r\n/);
  expect(text).toMatch(/not due yet.\n.*\(eve\), lab 2B/);
});

it.each([
  ['{ due: 2026-11-30 23:59 UTC }', ['a', 'b'], '--due gives one date'],
  ['{}', [], '--due would give one date to a and b'],
])('--due does not move the date of an earlier assignment: %s', async (lab, named, refusal) => {
  const term = new Term();
  const late = [{ id: 'eve', people: [eve], submitted: '2026-12-02 18:00' }];
  term.results('a', ['2A'], late, 1);
  term.results('b', ['2B'], late, 1);
  term.write(
    'course.yaml',
    `version: 1\nlabs: { 2A: ${lab}, 2B: {} }\nlate: { percentPerDay: 10 }`,
  );
  const { code, text } = await term.gradebook(
    ...named.map((name) => term.at(name)),
    ...['--export', term.write('export.csv', EXPORT), '--due', '2026-12-14 23:59 UTC'],
  );
  expect([code, text]).toEqual([2, expect.stringContaining(refusal)]);
});

it.each([
  ['[{ column: One, labs: [2A] }, { column: Two, labs: [2B] }]', 2, undefined],
  ['[{ column: Both, labs: [2A, 2B] }]', 0, '10'],
])(
  'a worksheet adds up two assignments only if they share a column: %s',
  async (columns, code, grade) => {
    const term = new Term();
    term.results('a', ['2A'], [{ id: 'cat', people: [{ name: 'Cat Cole', moodle: '103' }] }], 1);
    const second = {
      id: 'cat',
      people: [{ name: 'Cat Cole', moodle: '203' }],
      stalls: { '2B': 1 },
    };
    term.results('b', ['2B'], [second], 1);
    term.write('course.yaml', `version: 3\nlabs: { 2A: {}, 2B: {} }\ngradebook: ${columns}`);
    const sheet = 'Identifier,Full name,Grade,Maximum Grade\nParticipant 103,Cat Cole,,20.00';
    const outcome = await term.gradebook(
      '--worksheet',
      term.write('sheet.csv', sheet),
      '--lab',
      '2A',
      '2B',
    );
    expect([outcome.code, outcome.table[0]?.['Grade']], outcome.text).toEqual([code, grade]);
    expect(outcome.text.includes('Name the worksheet of lab 2B')).toBe(code === 2);
  },
);

describe('while an upload waits for its grade, and only its name is stored', () => {
  /** Hal has no upload for lab 2B. No export is there to tell whose the waiting one is. */
  function gradebook(waiting: string) {
    const term = new Term();
    const first = [eve, hal].map((one) => ({ id: one.login, people: [one] }));
    const second = [
      { id: 'hal', people: [hal], unreadable: NOTHING },
      { id: waiting, isUngraded: true },
    ];
    return term.gradebook(
      term.results('a', ['2A'], first, 1),
      term.results('b', ['2B'], second, 1),
    );
  }

  it('a student without an upload gets no 0, because it may be theirs', async () => {
    expect((await gradebook('team-red')).text).toMatch(/is not complete.\n(.*\n)*.*hal.*, lab 2B/i);
  });

  it('that student gets 0 if another grading knows its owner', async () => {
    const { text } = await gradebook('eve');
    expect(text).toContain('1 grade waits');
    expect(text).toMatch(/is not complete.\n.*eve.*, lab 2B/i);
  });
});
