/** `class gradebook` with inputs that are missing, that contradict each other, or that hold other people's entries. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { type MadeUpSubmission, Term } from './term.test-helper.ts';

const COURSE = `moodleAttempts: manual
version: 1
labs: { 2A: { due: 2026-11-30 23:59 Europe/Berlin }, 2B: { due: 2026-12-14 23:59 Europe/Berlin } }
late: { percentPerDay: 10, daysMax: 5 }`;

describe('with Canvas', () => {
  const eve = { name: 'Evans, Eve', canvas: '4105', student: 'S4105', login: 'eve' };
  const hal = { name: 'Hart, Hal', canvas: '4108', student: 'S4108', login: 'hal' };
  const EXPORT = `Student,ID,SIS User ID,SIS Login ID,Section,Raft 2A (1),Raft 2B (2)
Points Possible,,,,,20,20
"Evans, Eve",4105,S4105,eve,A,,
"Hart, Hal",4108,S4108,hal,A,EX,`;

  function gradebook(
    times: string,
    { lab = '2A', course = COURSE, isLate = true, more = [''], error = '' } = {},
  ) {
    const term = new Term();
    const submissions = [
      { id: 'eve', people: [eve], isLate, error },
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
    expect(grades).toEqual({});
    expect(text).toMatch(/marks the upload as late.*\n.*\(eve\), lab 2A: .*times.csv, line 1/);
  });

  it.each([
    ['2B', 'eve,2026-12-16 18:00', undefined],
    ['2A', 'eve,2026-12-02 18:00', 20],
  ])('a budget of late days needs the earlier labs: %s', async (lab, times, grade) => {
    const course = COURSE.replace('5 }', '5, budgetDays: 2 }');
    expect((await gradebook(times, { lab, course })).grades['eve']).toBe(grade);
  });

  const report = (...rows: readonly (readonly string[])[]) =>
    [
      'Student Name,Student ID,Assignment Name,Due Date,Submitted Date',
      ...rows.map(
        ([name, day, due = 'Nov 30']) =>
          `"Evans, Eve",4105,${name},"${due}, 2026, 11:59:00 PM CET","Dec ${day}, 2026, 6:00:00 PM CET"`,
      ),
    ].join('\n');

  it("the report of late assignments counts with Canvas's ids, and only for its lab", async () => {
    const { grades, text } = await gradebook(
      report(['Raft 2A', '2'], ['Quiz', '8'], ['Lab2B', '20']),
    );
    expect(grades).toEqual({ eve: 16 });
    expect(text).toContain(
      'Times of other assignments: "Quiz" in times.csv, "Lab2B" in times.csv.',
    );
  });

  it.each([
    [
      [
        ['Elections', '2'],
        ['Quiz', '8', 'Dec 5'],
      ],
      0,
      16,
    ],
    [
      [
        ['Elections', '2'],
        ['Quiz', '8'],
      ],
      2,
      undefined,
    ],
    [
      [
        ['Raft 2A', '2'],
        ['Quiz 2A', '8'],
      ],
      2,
      undefined,
    ],
    [[['Raft 2B', '20']], 3, undefined],
    [[['', '2']], 0, 16],
    [[['Quiz', '8', 'Dec 5']], 3, undefined],
    // A later due date on the platform counts.
    [[['Raft 2A', '4', 'Dec 3']], 0, 18],
    // An earlier one is no extension, so one of the two dates is a mistake.
    [[['Raft 2A', '1', 'Nov 29']], 3, undefined],
  ])('the report %j gives the exit code %d', async (rows, code, grade) => {
    const outcome = await gradebook(report(...rows));
    expect([outcome.code, outcome.grades['eve']], outcome.text).toEqual([code, grade]);
  });

  it('a new upload on a free late day is a doubt if the graded one has lost points', async () => {
    const settings = { course: COURSE.replace('5 }', '5, freeDays: 2 }'), isLate: false };
    const late = report(['Raft 2A', '1']);
    expect((await gradebook(late, settings)).grades).toEqual({ eve: 20 });
    const { grades, text } = await gradebook(late, { ...settings, error: 'Expected ;' });
    expect(grades).toEqual({});
    expect(text).toMatch(/a newer upload.*class grade/s);
  });

  it('an uncertain time needs the earlier labs if only the budget makes it harmless', async () => {
    const course = COURSE.replace('5 }', '5, budgetDays: 2 }');
    const settings = { lab: '2B', course, isLate: false };
    const { grades, text } = await gradebook('eve,2026-12-16 18:00', settings);
    expect(grades).not.toHaveProperty('eve');
    expect(text).toContain('Lab 2A has no results here');
  });

  it('a report of two quizzes is enough if nobody is late', async () => {
    const quizzes = report(['Quiz 1', '2', 'Dec 1'], ['Quiz 2', '8', 'Dec 7']);
    const { grades, text } = await gradebook(quizzes, { isLate: false });
    expect(grades).toEqual({ eve: 20 });
    expect(text).toContain('Times of other assignments');
  });

  it.each([
    ['teamred', true, true],
    ['teamred', false, true],
    ['evanseve', true, false],
    ['evanseve', false, false],
  ])('the download of %s, with a class list: %s', async (name, isListed, isGroup) => {
    const term = new Term();
    const record = { name, canvas: eve.canvas };
    const own = { id: name, version: 3, people: [isListed ? eve : record], exported: [record] };
    const absent = { id: 'hal', people: [hal], unreadable: NOTHING };
    const { code, text, grades } = await term.gradebook(
      term.results('results', ['2A'], isListed ? [own, absent] : [own], 1),
      ...['--export', term.write('export.csv', EXPORT.replace('EX', ''))],
    );
    expect(code, text).toBe(isGroup ? 3 : 0);
    expect(grades).toEqual({ eve: 20, ...(isListed && !isGroup && { hal: 0 }) });
  });

  it.each(['login,submitted\n', report(), ''])(
    'the list %j is enough if nobody is late',
    async (times) => {
      expect(await gradebook(times, { isLate: false })).toMatchObject({ grades: { eve: 20 } });
      expect((await gradebook(times)).text).toMatch(
        /time of the upload is unknown.*eve.*--submitted/s,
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
    expect(text).toContain('Kept in "Raft 2A": Evans, Eve (eve) EX');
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

  it('a late report leaves the time of an earlier Raft in doubt, unless that is known', async () => {
    const { code, file } = await gradebook({}, { hasSkippedUpload: true });
    expect([code, file.includes('Cat')]).toEqual([3, false]);
    const known = await gradebook({}, { hasSkippedUpload: true, submitted: '2026-12-01 10:00' });
    expect(known.file).toContain('grading,18,20.00');
  });

  it.each([
    [{}, 0],
    // The newer upload may have better code.
    [{ stalls: { '2A': 9 } }, 3],
  ])(
    'another time with the same late days is a doubt only if points were lost: %j',
    async (facts, code) => {
      expect(await gradebook({}, { submitted: '2026-12-03 10:00', ...facts })).toMatchObject({
        code,
      });
    },
  );

  it('a newer upload is a doubt without a late policy too', async () => {
    const course = COURSE.replace(/late.*/, '');
    const broken = { error: 'raft.ts:1: Expected ;', submitted: '2026-11-30 10:00' };
    const { code, text, file } = await gradebook({}, broken, course);
    expect([code, file.includes('Cat')]).toEqual([3, false]);
    expect(text).toMatch(/a newer upload.*class grade/s);
    const regraded = { ...broken, submitted: '2026-12-03 22:15' };
    expect((await gradebook({}, regraded, course)).file).toContain('grading,0.00001,20.00');
  });

  it('the list dates an upload whose name has a time in an unknown language', async () => {
    const { file } = await gradebook({}, { submitted: '3 Desemba 2026 1015 jioni' });
    expect(file).toContain('grading,14,20.00');
  });

  it('code that was changed by hand has no time, and the doubt names a correction', async () => {
    const previous = { submitted: '2026-12-03 22:15', isLate: null };
    expect((await gradebook({}, { previous })).text).toContain('changed the upload yourself');
  });

  it('a draft is graded, and the reasons say so', async () => {
    const { code, text } = await gradebook({ status: 'Draft (not submitted)' });
    expect([code, text]).toEqual([
      0,
      expect.stringContaining('The upload is a draft. (worksheet.csv, line 2)'),
    ]);
  });

  it('an extension in an unknown language is a doubt, until the late policy has it', async () => {
    const status = 'Kiendelezi hadi: Ijumaa, 4 Desemba 2026, 23:59';
    expect(await gradebook({ status })).toMatchObject({ code: 3 });
    const granted = await gradebook(
      { status },
      {},
      COURSE.replace('5 }', '5, extensions: { cat: 4 } }'),
    );
    expect(granted.file).toContain(',20,20.00');
  });

  it('a quoted line of code stays text in the comment', async () => {
    const { file } = await gradebook({}, { error: 'raft.ts:1: for (;i<count && a>b' });
    expect(file).toContain('i&lt;count &amp;&amp; a&gt;b');
  });

  it.each([
    'Submitted for grading - Extension granted until: Friday, 4 December 2026, 11:59 PM',
    'Zur Bewertung abgegeben - Erweiterung der Abgabe möglich bis: Freitag, 4. Dezember 2026, 23:59',
    '提出済み - 次の日時まで延長が許可されました: 2026年 12月 4日(金曜日) 23:59',
  ])('an extension counts: %s', async (status) => {
    expect((await gradebook({ status })).file).toContain(',20,20.00');
  });

  it.each([
    'Good names. See me about your timers.',
    '- handed in by mail',
    'Your grade: 5 of 20 points.',
    'Lab 2A: 50 of 100 points. See me.',
  ])("a tutor's words stay, because the import has no comments: %s", async (comment) => {
    expect((await gradebook({ comment })).file).toMatch(/\(grade\)\r\n.*,14,20.00,.*,-\r\n$/);
  });

  it.each([
    ['Freitag, 4. Dezember 2026, 23:59', true],
    ['Montag, 30. November 2026, 23:59', false],
  ])('a worksheet with overrides has the due date %s under any heading', async (due, isLater) => {
    const term = new Term();
    const sheet = `ID,Vollständiger Name,Status,Ab,Bis,Ende,Bewertung,Bestwertung,Zuletzt geändert (Abgabe),Feedback
Teilnehmer/in103,Cat Cole,Abgegeben,"Montag, 2. November 2026, 00:00","${due}","Montag, 7. Dezember 2026, 23:59",,"20,00","Donnerstag, 3. Dezember 2026, 22:15",`;
    const { code, text, file } = await term.gradebook(
      term.results('results', ['2A'], [{ id: 'cat', people: [cat] }]),
      ...['--course', term.write('course.yaml', COURSE), '--to', 'moodle-worksheet'],
      ...['--worksheet', term.write('worksheet.csv', sheet)],
    );
    expect(code, text).toBe(0);
    expect(file).toContain(`Your grade: ${isLater ? 20 : 14} of 20`);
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

it('a grading with --scenario counts as the whole lab, and says so', async () => {
  const term = new Term();
  const results = term.results('results', ['2A'], [{ id: 'ada' }], { trial: 1 });
  const { text } = await term.gradebook(
    results,
    '--export',
    term.export([{ login: 'ada' }]),
    '--into',
    'Raft',
  );
  expect(text).toMatch(/^results has only some scenarios.*: 1 scenario of lab 2A\.$/m);
});

it('in a class of 200, the output is short, and prints one --replace that settles all entries', async () => {
  const term = new Term();
  const people = Array.from({ length: 200 }, (_, at) => ({
    name: `N${at}`,
    login: `s${at}`,
    student: `9${at}`,
  }));
  const all = people.map((one) => ({ id: one.login, people: [one] }));
  const earlier = readFileSync(term.export(people), 'utf8').replaceAll(',A,', ',A,10');
  const args = [
    term.results('results', ['2A'], all, 1),
    '--export',
    term.write('export.csv', earlier),
    '--into',
    'Raft',
  ];
  const { code, text } = await term.gradebook(...args);
  expect([code, text.split('\n').length < 30]).toEqual([3, true]);
  expect(text).toContain('and 190 more in import-reasons.txt');
  expect(
    readFileSync(term.at('import-reasons.txt'), 'utf8').match(/10 there, 20 here/g),
  ).toHaveLength(200);
  const [replace = ''] = /--replace .*/.exec(text) ?? [];
  const replaced = await term.gradebook(...args, ...replace.split(' '));
  expect([replaced.code, Object.keys(replaced.grades).length]).toEqual([0, 200]);
});
