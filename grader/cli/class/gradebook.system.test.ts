import { readFileSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { Term } from './term.test-helper.ts';

const ada = { name: 'Ada Quill', login: 'ada', student: '4101' };
const bob = { name: 'Bob Marsh', login: 'bob', student: '4102' };
const alone = [ada, bob].map((person) => ({ id: person.login, people: [person] }));
const POLICY = { version: 1, graceMinutes: 0, freeDays: 0, percentPerDay: 10, daysMax: 5 };
const DUE = '2026-11-30 23:59 Europe/Berlin';

describe('the reasons', () => {
  it('names the students whose points a changed course file changes', async () => {
    const term = new Term();
    const results = term.results('results', ['2A'], [{ id: 'ada', isUnsafe: true }, { id: 'bob' }]);
    const changed = term.write('course.yaml', 'version: 1\nsafetyCap: 60');
    const { text } = await term.gradebook(results, '--course', changed, '--safety-cap', '50');
    expect(text).toMatch(
      /gave 70 of 100 points\. \(course.yaml\)\n.*50 %\. \(--safety-cap\)\n +−4 points.*\n +−46 points.*leaves 50 points\. \(results\/submissions\/ada\/result.json, scenario 2A.1\)/,
    );
    expect(text).not.toContain('bob');
  });
});

describe('a student without results in one lab', () => {
  function termWith(second: Parameters<Term['results']>[2]) {
    const term = new Term();
    const first = alone.map((one, at) => ({
      ...one,
      people: [{ ...one.people[0], moodle: `${at}1` }],
    }));
    const folders = [term.results('2A', ['2A'], first, 1), term.results('2B', ['2B'], second, 1)];
    const fill = () =>
      term.gradebook(...folders, '--export', term.export([ada, bob]), '--into', 'Raft');
    return { term, folders, fill };
  }
  const onlyAda = alone.slice(0, 1);

  it.each(['bob', 'Bob Marsh_202', 'team-red'])('has no grade while %s is ungraded', async (id) => {
    const { code, text, grades } = await termWith([...onlyAda, { id, isUngraded: true }]).fill();
    expect({ code, grades }).toEqual({ code: 3, grades: { ada: 20 } });
    expect(text).toMatch(/^The grading in 2B is not complete.*^ {2}Bob Marsh \(bob\), lab 2B$/ms);
  });

  it.each([
    [[], /^bob,.*,100,0,100,100,,,,not graded,200,not graded\r$/m],
    [['--student', 'Bob Marsh'], /^Lab 2B: no grade yet$/m],
  ])('is not graded in the format %j', async (options, row) => {
    const { term, folders } = termWith([...onlyAda, { id: 'bob', isUngraded: true }]);
    const { text, file } = await term.gradebook(...folders, ...options);
    expect(file).toMatch(row);
    expect(text).toMatch(/not complete.* {2}bob, lab 2B\n/s);
  });

  it('is in the file of --reasons, also with --student', async () => {
    const { term, folders } = termWith(onlyAda);
    await term.gradebook(...folders, '--student', 'bob', '--reasons', term.at('why.txt'));
    expect(readFileSync(term.at('why.txt'), 'utf8')).toContain('bob, lab 2B: 0 of 100');
  });

  it('has no grade if the grading did not reach its end', async () => {
    const { term, fill } = termWith(onlyAda);
    rmSync(term.at('2B/grades.csv'));
    expect(await fill()).toMatchObject({
      grades: { ada: 20 },
      text: expect.stringMatching(/not complete.*\n {2}Bob Marsh/),
    });
  });

  it.each([
    [onlyAda, 'No submission was found'],
    [[...onlyAda, { id: 'bob', people: [bob], unreadable: NOTHING }], 'Nothing was handed in'],
  ])('gets 0 for it if the grading is complete, and is named: %#', async (second, reason) => {
    const { fill } = termWith(second);
    expect(await fill()).toMatchObject({
      grades: { ada: 20, bob: 10 },
      text: expect.stringContaining(reason),
    });
  });
});

describe('late days', () => {
  function gradebook(submissions: Parameters<Term['results']>[2], times: string, policy = '') {
    const term = new Term();
    const file = term.write('policy.json', JSON.stringify(POLICY).replace(/}$/, `${policy}}`));
    const late = ['--late', file, '--due', DUE, '--submitted', term.write('times.csv', times)];
    return term.gradebook(term.results('results', ['2A'], submissions, 1), ...late);
  }
  const onTime = alone.map((one) => ({ ...one, isLate: false }));

  it.each([
    'Username,SIS User ID,Submitted\nbob,4101',
    'Name,SIS User ID,Submitted\nBob Marsh,4101',
  ])('refuse a row that names two students: %j', async (start) => {
    const { code, text, file } = await gradebook(onTime, `${start},2026-12-04 10:00`);
    expect(text).toMatch(
      /error: times.csv, line 2 names more than one student: (ada and bob|bob and ada)/,
    );
    expect([code, file]).toEqual([2, '']);
  });

  it('are in doubt for a student whom only the list calls late', async () => {
    const { code, text, table } = await gradebook(onTime, 'bob,2026-12-04 10:00');
    expect([code, ...table.map((row) => row['2A'])]).toEqual([3, '100', 'not graded']);
    expect(text).toMatch(
      /marks the upload as on time.*\n {2}bob, lab 2A: 2026-12-04 10:00 \(times.csv, line 1\)/,
    );
  });

  it.each([
    ['ada,2026-12-02 10:00', ',"extensions": {"ada": 2}', ['100', '80']],
    ['team-red,2026-11-30 10:00\nada,2026-12-02 10:00', '', ['80', '100']],
    ['ada,2026-12-03 10:00\nbob,2026-11-20 10:00', '', ['70', '100']],
  ])(
    'are those of the group, unless a member has a row or an extension: %j',
    async (times, more, points) => {
      const { table } = await gradebook([{ id: 'team-red', people: [ada, bob] }], times, more);
      expect(table.map((row) => row['2A'])).toEqual(points);
    },
  );

  it('count a later row that names a student by another id', async () => {
    const { text } = await gradebook(alone, 'ada,2026-11-30 10:00\n4101,2026-12-02 10:00');
    expect(text).toMatch(/ada, lab 2A: 80 of 100/);
  });

  it.each([[[bob, ada]], [[bob]]])('follow a team name to its new members: %#', async (people) => {
    const term = new Term();
    const { text } = await term.gradebook(
      term.results('2A', ['2A'], [{ id: 'team-1', people: [ada] }], 1),
      term.results('2B', ['2B'], [{ id: 'team-1', people }], 1),
      ...['--late', term.write('policy.json', JSON.stringify(POLICY)), '--due', DUE, '--submitted'],
      term.write('2A.csv', 'team-1,2026-11-30 10:00'),
      term.write('2B.csv', 'team-1,2026-12-01 10:00'),
    );
    expect(text).toContain('Bob Marsh, lab 2B: 90 of 100');
  });

  it.each([
    ['"extensions": {"bob": {"2": 2}}', 'policy.json:1: there is no lab "2"'],
    ['"due": {"2Z": "2026-11-01 10:00 UTC"}', 'there is no lab "2Z"'],
    ['"extensions": {"bob": 2, "bob": 1}', '"bob" appears twice'],
    ['"extensions": {"bob": 2, "4102": 1}', 'has two extensions'],
  ])('refuse a policy with %s', async (more, says) => {
    const { code, text } = await gradebook(onTime, 'bob,2026-12-02 10:00', `,${more}`);
    expect([code, text]).toEqual([2, expect.stringContaining(says)]);
  });
});

it('a row of an export that names two students gets no grade, and takes none from others', async () => {
  const term = new Term();
  const file = term.export([
    { ...ada, student: bob.student },
    { ...bob, student: '' },
  ]);
  const { text, grades } = await term.gradebook(
    term.results('results', ['2A'], alone, 1),
    '--export',
    file,
    '--into',
    'Raft',
  );
  expect(grades).toEqual({ bob: 20 });
  expect(text).toMatch(/no certain row in export.csv.*\n {2}the upload ada, lab 2A\n {2}Ada Quill/);
});

it('a submission that names two students gives neither of them a grade', async () => {
  const term = new Term();
  const cy = { name: 'Cy Fern', login: 'cy', student: '4103' };
  const contested = alone.map((one) => ({
    ...one,
    unreadable: NOTHING,
    match: 'contested' as const,
  }));
  const mixed = {
    id: 'upload',
    people: [{ login: 'ada', student: '4102' }],
    match: 'none',
  } as const;
  const results = term.results(
    'results',
    ['2A'],
    [...contested, mixed, { id: 'cy', people: [cy] }],
    1,
  );
  const { text, grades } = await term.gradebook(
    results,
    '--export',
    term.export([ada, bob, cy]),
    '--into',
    'Raft',
  );
  expect(grades).toEqual({ cy: 20 });
  expect(text).toMatch(/not all known: upload\.\n {2}Ada Quill.*\n {2}Bob Marsh/);
});

it('a long list of reasons becomes a summary and a file', async () => {
  const term = new Term();
  const unsafe = Array.from({ length: 21 }, (_, at) => ({ id: `s${at}`, isUnsafe: true }));
  const { text } = await term.gradebook(term.results('results', ['2A'], unsafe, 5));
  expect(text).toContain('of 21 students: 21 capped.\nSee import-reasons.txt.');
  expect(
    readFileSync(term.at('import-reasons.txt'), 'utf8').match(/lab 2A: 70 of 100/g),
  ).toHaveLength(21);
  await term.gradebook(term.results('few', ['2A'], alone, 1));
  expect(readFileSync(term.at('import-reasons.txt'), 'utf8')).not.toContain('70 of 100');

  // The instructor's own file of that name stays.
  term.write('import-reasons.txt', 'my notes');
  expect(await term.gradebook(term.at('few'))).toMatchObject({ code: 0 });
  expect(await term.gradebook(term.at('results'))).toMatchObject({ code: 2, file: '' });
  expect(readFileSync(term.at('import-reasons.txt'), 'utf8')).toBe('my notes');
});

describe('two gradings', () => {
  function gradebook(...all: readonly Parameters<Term['results']>[2][]) {
    const term = new Term();
    const folders = ['2A', '2B'].map((lab, at) => term.results(lab, [lab], all[at] ?? [], 1));
    return term.gradebook(...folders);
  }

  it.each([
    [ada, bob],
    [{ login: 'ada' }, { login: 'bob' }],
    [
      { name: 'chenwei', canvas: '1' },
      { name: 'chenwei', canvas: '2' },
    ],
  ])('keep apart two people whose submissions have one name: %j', async (...people) => {
    const { text } = await gradebook(...people.map((one) => [{ id: 'team-1', people: [one] }]));
    expect(text).toContain('2 students: 2 without a submission');
  });

  it('give no 0 to namesakes whom no id tells apart', async () => {
    const namesake = (moodle: string) => ({ id: moodle, people: [{ name: 'Chen Wei', moodle }] });
    const { text } = await gradebook(['11', '12'].map(namesake), ['21', '22'].map(namesake));
    expect(text).toMatch(/but several students do.*4 grades wait/s);
  });
});

it.each([
  [{ submitted: '2026-12-02 09:00' }, /Earlier labs used 2 days of the budget.*\n.*This leaves 80/],
  [{ isUngraded: true }, /late days of lab 2A are uncertain.*\n {2}bob, lab 2B/],
])('--lab says how another lab affects the budget of late days: %j', async (first, line) => {
  const term = new Term();
  const { text } = await term.gradebook(
    term.results('2A', ['2A'], [{ id: 'bob', ...first }], 1),
    term.results('2B', ['2B'], [{ id: 'bob', submitted: '2026-12-02 10:00' }], 1),
    ...['--late', term.write('policy.json', JSON.stringify({ ...POLICY, budgetDays: 2 }))],
    ...['--due', DUE, '--lab', '2B'],
  );
  expect(text).toMatch(line);
});

it('errors pass no control character to the terminal', async () => {
  const term = new Term();
  const id = 'a\u009b31m';
  const results = term.results('results', ['2A'], [{ id }], 1);
  const twice = [id, 'b'].map((one) => ({ id: one, people: [ada] }));
  for (const args of [
    [results, term.results('again', ['2A'], [{ id }], 1)],
    [term.results('twice', ['2A'], twice, 1)],
    [results, '--late', term.write('policy.json', JSON.stringify({ ...POLICY, [id]: 1 }))],
  ]) {
    const { code, text } = await term.gradebook(...args);
    expect([code, text.includes('\u009b')]).toEqual([2, false]);
  }
});

it.each([
  ['--to', '--to canvas-feedback --student ada'],
  ['--to', '--to canvas --student ada'],
  ['--audience', '--audience after --student ada'],
  ['--export', '--to moodle-worksheet --worksheet a.csv --export b.csv'],
  ['--into', '--to moodle-feedback --worksheet a.csv --into Raft'],
  ['--date-order', '--date-order dmy --export a.csv'],
  ['--columns', '--columns login=1'],
  ['--encoding', '--encoding windows-1252'],
])('%s is refused in %s', async (flag, line) => {
  const term = new Term();
  const results = term.results('results', ['2A'], alone, 1);
  const { code, text } = await term.gradebook(results, ...line.split(' '));
  expect([code, text]).toEqual([2, expect.stringContaining(`${flag} has no effect`)]);
});
