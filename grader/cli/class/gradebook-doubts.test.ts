/** `class gradebook` with inputs that are missing, that contradict each other, or that hold other people's entries. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { type MadeUpSubmission, Term } from './term.test-helper.ts';

const COURSE = `version: 1
labs: { 2A: { due: 2026-11-30 23:59 Europe/Berlin }, 2B: { due: 2026-12-14 23:59 Europe/Berlin } }
late: { percentPerDay: 10, daysMax: 5 }`;

const lastLine = (text: string) => text.trimEnd().split('\n').at(-1);

describe('with Canvas', () => {
  const eve = { name: 'Evans, Eve', canvas: '4105', student: 'S4105', login: 'eve' };
  const hal = { name: 'Hart, Hal', canvas: '4108', student: 'S4108', login: 'hal' };
  const EXPORT = `Student,ID,SIS User ID,SIS Login ID,Section,Raft 2A (1),Raft 2B (2)
Points Possible,,,,,20,20
"Evans, Eve",4105,S4105,eve,A,,
"Hart, Hal",4108,S4108,hal,A,EX,`;

  function gradebook(
    times: string,
    { lab = '2A', course = COURSE, isLate = true, more = [''] } = {},
  ) {
    const term = new Term();
    const submissions = [
      { id: 'eve', people: [eve], isLate },
      { id: 'hal', people: [hal], unreadable: NOTHING },
    ];
    return term.gradebook(
      term.results('results', [lab], submissions),
      ...[
        '--course',
        term.write('course.yaml', course),
        '--export',
        term.write('export.csv', EXPORT),
      ],
      ...['--submitted', term.write('times.csv', times), ...more.filter(Boolean)],
    );
  }

  it('a punctual time for a late upload is a doubt', async () => {
    const { grades, text } = await gradebook('eve,2026-11-30 18:00');
    expect(grades).toEqual({ eve: 20 });
    expect(lastLine(text)).toMatch(
      /^Warning: .*eve \(lab 2A: on time in times.csv, line 1, but marked as late/,
    );
  });

  it.each([
    ['2B', 'eve,2026-12-16 18:00', /^Warning: lab 2A has no results.*budget.*: eve in lab 2B\.$/m],
    ['2A', 'eve,2026-12-02 18:00', /^(?!.*Warning)/s],
  ])('a budget of late days needs the earlier labs: %s', async (lab, times, says) => {
    const course = COURSE.replace('5 }', '5, budgetDays: 2 }');
    expect((await gradebook(times, { lab, course })).text).toMatch(says);
  });

  const report = (...rows: readonly (readonly string[])[]) =>
    [
      'Student Name,Student ID,Assignment Name,Due Date,Submitted Date',
      ...rows.map(
        ([name, day, due = 'Nov 30']) =>
          `"Evans, Eve",4105,${name},"${due}, 2026","Dec ${day}, 2026, 6:00:00 PM CET"`,
      ),
    ].join('\n');

  it("the report of late assignments counts with Canvas's ids, and only for its lab", async () => {
    const { grades, text } = await gradebook(
      report(['Raft 2A', '2'], ['Quiz', '8'], ['Lab2B', '20']),
    );
    expect(grades).toEqual({ eve: 16 });
    expect(text).toContain('Assignments in times.csv that are not lab 2A: "Quiz", "Lab2B".');
    expect(text).not.toContain('Warning');
  });

  it.each([
    [
      [
        ['Elections', '2'],
        ['Quiz', '8'],
      ],
      2,
      'times.csv has no row for lab 2A, only for "Elections", "Quiz"',
    ],
    [
      [
        ['Raft 2A', '2'],
        ['Quiz 2A', '8'],
      ],
      2,
      'the column "Assignment Name" has several assignments',
    ],
    [[['Raft 2B', '20']], 2, 'Warning: times.csv has no row for lab 2A, only for: "Raft 2B".'],
    [
      [['', '2']],
      0,
      'Warning: lines of times.csv that name no assignment, and count for lab 2A: 2.',
    ],
    [[['Quiz', '2']], 0, 'Warning: the rows of "Quiz" in times.csv count for lab 2A.'],
    [
      [['Raft 2A', '4', 'Dec 3']],
      0,
      'later due date for these students: eve (lab 2A: 4 days late, but due Dec 3',
    ],
  ])('the report %j is in doubt', async (rows, code, says) => {
    expect(await gradebook(report(...rows))).toMatchObject({
      code,
      text: expect.stringContaining(says),
    });
  });

  it.each([
    ['Dec 1, 2026, 11:59:00 PM CET', true],
    ['Nov 30, 2026, 11:59:00 PM CET', false],
  ])('a due date with seconds beside the due date %s', async (due, isLater) => {
    const times = report(['Raft 2A', '2', 'X']).replace('X, 2026', due);
    const { text } = await gradebook(times, { course: COURSE.replace('23:59', '23:59:59') });
    expect(text.includes('a later due date for these students: eve')).toBe(isLater);
  });

  it('a report of two quizzes is enough if nobody is late', async () => {
    const quizzes = report(['Quiz 1', '2'], ['Quiz 2', '8']);
    const { grades, text } = await gradebook(quizzes, { isLate: false });
    expect(grades).toEqual({ eve: 20 });
    expect(text).toContain('times.csv has no row for lab 2A');
  });

  it.each([
    ['teamred', true, true],
    ['teamred', false, true],
    ['evanseve', true, false],
    ['evanseve', false, false],
  ])('the download of %s, with a class list: %s', async (name, isListed, isGroup) => {
    const term = new Term();
    const record = { name, canvas: eve.canvas };
    const own = { id: name, people: [isListed ? eve : record], exported: [record] };
    const absent = { id: 'hal', people: [hal], unreadable: NOTHING };
    const { text } = await term.gradebook(
      term.results('results', ['2A'], isListed ? [own, absent] : [own], 1),
      ...['--export', term.write('export.csv', EXPORT.replace('EX', ''))],
    );
    expect(/^Warning: .*Canvas's list of groups as --roster: teamred\.$/m.test(text)).toBe(isGroup);
    expect(text.includes('groups')).toBe(isGroup);
  });

  it.each(['login,submitted\n', report(), ''])(
    'the list %j is enough if nobody is late',
    async (times) => {
      expect(await gradebook(times, { isLate: false })).toMatchObject({ grades: { eve: 20 } });
      expect((await gradebook(times)).text).toMatch(
        /no submission time found for eve;.*Late Assignments/,
      );
    },
  );

  it('the account of an excused student says so', async () => {
    const { file, text } = await gradebook('', { isLate: false, more: ['--student', 'hal'] });
    expect(file).toBe('Points of Hart, Hal\n\nRaft 2A (lab 2A): excused (EX in the gradebook)\n');
    expect(text).not.toContain('0 of');
  });

  it('an exemption in the second row of a student stays', async () => {
    const term = new Term();
    const { grades, text } = await term.gradebook(
      term.results('results', ['2A'], [{ id: 'eve', people: [eve] }], 1),
      ...['--export', term.write('export.csv', `${EXPORT}\n"Evans, Eve",4105,S4105,eve,B,EX,`)],
    );
    expect(grades).toEqual({});
    expect(lastLine(text)).toMatch(/^Warning: .*Evans, Eve \("" in line 3 and "EX" in line 5\)/);
  });
});

describe("with Moodle's worksheet", () => {
  const cat = { name: 'Cat Cole', moodle: '103' };

  function gradebook(
    cells: { status?: string; comment?: string },
    facts?: Partial<MadeUpSubmission>,
    course = COURSE,
  ) {
    const term = new Term();
    const { status = 'Submitted for grading', comment = '' } = cells;
    const sheet = `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade),Feedback comments
Participant 103,Cat Cole,"${status}",,20.00,"Thursday, 3 December 2026, 10:15 PM",-,"${comment}"`;
    return term.gradebook(
      term.results('results', ['2A'], [{ id: 'cat', people: [cat], ...facts }]),
      ...['--course', term.write('course.yaml', course), '--to', 'moodle-worksheet'],
      ...['--worksheet', term.write('worksheet.csv', sheet)],
    );
  }

  it('a late report does not make an earlier Raft late', async () => {
    const { file, text } = await gradebook({}, { hasSkippedUpload: true });
    expect(file).toContain('grading,20,20.00');
    expect(lastLine(text)).toMatch(/^Warning: an earlier upload was graded.*: cat\.$/);
  });

  it.each([
    'Submitted for grading - Extension granted until: Friday, 4 December 2026, 11:59 PM',
    'Zur Bewertung abgegeben - Erweiterung der Abgabe möglich bis: Freitag, 4. Dezember 2026, 23:59',
    '提出済み - 次の日時まで延長が許可されました: 2026年 12月 4日(金曜日) 23:59',
  ])('an extension is a doubt until the late policy has it: %s', async (status) => {
    const { text } = await gradebook({ status });
    expect(lastLine(text)).toMatch(
      /^Warning: .*cat \(lab 2A: 3 days late, but due .*2026.* in worksheet.csv, line 2/,
    );
    const granted = await gradebook(
      { status },
      {},
      COURSE.replace('5 }', '5, extensions: { cat: 4 } }'),
    );
    expect(granted.file).toContain(',20,20.00');
    expect(granted.text).not.toContain('Warning');
  });

  it.each([
    ['Good names. See me about your timers.', 'With a comment that stays: cat.'],
    ['- handed in by mail', 'With a comment that stays: cat.'],
    ['Lab 2A: 50 of 100 points. See me.', 'Warning: these comments state old points'],
    ['Your grade: 5 of 20 points.', 'With a comment that stays: cat.'],
  ])("a tutor's comment stays: %s", async (comment, says) => {
    const { file, text } = await gradebook({ comment });
    expect(file).toContain(`,-,${comment}\r\n`);
    expect(text).toContain(says);
  });

  it.each([
    ['Freitag, 4. Dezember 2026, 23:59', true],
    ['Montag, 30. November 2026, 23:59', false],
  ])('a worksheet with overrides has the due date %s under any heading', async (due, isLater) => {
    const term = new Term();
    const sheet = `ID,Vollständiger Name,Status,Ab,Bis,Ende,Bewertung,Bestwertung,Zuletzt geändert (Abgabe),Feedback
Teilnehmer/in103,Cat Cole,Abgegeben,"Montag, 2. November 2026, 00:00","${due}","Montag, 7. Dezember 2026, 23:59",,"20,00","Donnerstag, 3. Dezember 2026, 22:15",`;
    const { code, text } = await term.gradebook(
      term.results('results', ['2A'], [{ id: 'cat', people: [cat] }]),
      ...['--course', term.write('course.yaml', COURSE), '--to', 'moodle-worksheet'],
      ...['--worksheet', term.write('worksheet.csv', sheet)],
    );
    expect(code, text).toBe(0);
    expect(text.includes('a later due date for these students: cat')).toBe(isLater);
  });

  it.each([
    'Lab 2A: 96 of 100 points. 100 points, minus 4 for harmless rules (a, b).',
    'Lab 2A: 93 of 100 points. [−4 points: 2A.2 failed (crashed). −3 points: 2A.3 broke a rule (a).]',
    'Lab 2A: 63 of 100 points, 1 day late. 80 points, capped at 70: 2A.1 broke a safety rule.',
    'Lab 2A: 0 of 100 points. This submission cannot be graded: nothing was handed in.',
    'Lab 2A: 0 of 100 points. Lab 2B: 0 of 100 points. Lab 2A cannot be graded: nothing was handed in.',
    'Lab 2A: 0 of 100 points. [This submission cannot be graded: raft.ts:3: Expected ;]',
    'Lab 2A: 900 of 1,000 points. Lab 2C: 0 of 50 points of extra credit. Your grade: 18 of 20 points.',
  ])("the kit's earlier comment is replaced: %s", async (comment) => {
    expect((await gradebook({ comment })).file).toMatch(
      /,-,"Lab 2A: 70 of 100 points, 3 days late\. \[−30 points: the penalty for 3 late days\.\] Your grade: 14 of 20 points\."\r\n$/,
    );
  });
});

it('a trial with --scenario is a doubt', async () => {
  const term = new Term();
  const results = term.results('results', ['2A'], [{ id: 'ada' }], { trial: 1 });
  const { text } = await term.gradebook(
    results,
    '--export',
    term.export([{ login: 'ada' }]),
    '--into',
    'Raft',
  );
  expect(lastLine(text)).toMatch(
    /^Warning: results has only .* --scenario.*: 1 scenario of lab 2A\.$/,
  );
});

it.each([
  [['2A=First', '2B=Second'], ['ada (lab 2A)']],
  [['2B=Second'], []],
  [['Both'], ['ada (lab 2A), bob (lab 2B)']],
])('the columns %j without an export name only the zeros in the file', async (into, zeros) => {
  const term = new Term();
  const { text } = await term.gradebook(
    term.results('first', ['2A'], [{ id: 'ada', unreadable: NOTHING }, { id: 'bob' }], 1),
    term.results('second', ['2B'], [{ id: 'ada' }], 1),
    ...['--to', 'canvas', '--out-of', '20', '--into', ...into],
  );
  expect(text).toContain('this file replaces all earlier entries');
  expect(text.match(/(?<=^Warning: 0 points.*: ).*(?=\.$)/gm) ?? []).toEqual(zeros);
});

it('15 zeros are counted, and the file of reasons names them all', async () => {
  const term = new Term();
  const all = Array.from({ length: 40 }, (_, at) => ({
    id: `s${10 + at}`,
    unreadable: at < 15 ? NOTHING : null,
  }));
  const { text } = await term.gradebook(term.results('results', ['2A'], all, 1));
  expect(lastLine(text)).toMatch(
    /^Warning: 0 points.* \(15\): s10 .* and 5 more in import-reasons\.txt\.$/,
  );
  expect(readFileSync(term.at('import-reasons.txt'), 'utf8')).toMatch(/^Warning: 0 points.*s24 /m);
});

it('in a class of 200, the routine is counted, and the one doubt comes last', async () => {
  const term = new Term();
  const people = Array.from({ length: 200 }, (_, at) => ({
    name: `N${at}`,
    login: `s${at}`,
    student: `9${at}`,
  }));
  const all = people.map((one, at) => ({ id: one.login, people: [one], isLate: at < 15 }));
  const times = people.slice(0, 16).map(({ login }) => `${login},2026-12-02 09:30`);
  const earlier = readFileSync(term.export(people), 'utf8').replaceAll(',A,', ',A,10');
  const { text } = await term.gradebook(
    term.results('results', ['2A'], all, 1),
    ...[
      '--course',
      term.write('course.yaml', COURSE),
      '--submitted',
      term.write('times.csv', times.join('\n')),
    ],
    ...['--export', term.write('export.csv', earlier), '--into', 'Raft'],
  );
  expect(text).toContain('Replaced in "Raft": 200, see import-reasons.txt.');
  expect(text.match(/^Warning.*/gm)).toEqual([lastLine(text)]);
  expect(lastLine(text)).toContain('s15 (lab 2A: 2 or 0 days late)');
  expect(text.length).toBeLessThan(24 * 80);
  const reasons = readFileSync(term.at('import-reasons.txt'), 'utf8');
  expect([/ 10 → /g, /: 80 of 100/g].map((one) => reasons.match(one)?.length)).toEqual([200, 16]);
});
