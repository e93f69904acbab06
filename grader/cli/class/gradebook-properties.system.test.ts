/** Properties of `class gradebook` on generated classes. They use only the command, its files and its output. */
import fc from 'fast-check';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { each, PEOPLE, Term } from './term.test-helper.ts';

const classes = fc.record({
  /** The group of each student. Its number selects the facts of its submissions. */
  groups: each(fc.nat(PEOPLE.length - 1)),
  isUnsafe: each(fc.boolean()),
  secondLab: each(fc.constantFrom('graded', 'graded', 'ungraded', 'absent')),
  daysLate: each(fc.nat(3)),
  extensions: each(fc.constantFrom(0, 0, 1)),
});

type Class = typeof classes extends fc.Arbitrary<infer T> ? T : never;
type Row = readonly [login: string, student: string, daysLate: number | null];

/** A row in which a typing error can give a field of another student, or of nobody. */
const typos = fc.record({
  row: fc.nat(PEOPLE.length - 1),
  field: fc.constantFrom(0, 1, 2),
  other: fc.nat(PEOPLE.length),
});

function rowsOf({ daysLate }: Pick<Class, 'daysLate'>): Row[] {
  return PEOPLE.map(({ login, student }, at) => [login, student, daysLate[at] ?? 0]);
}

function withTypo(
  rows: readonly Row[],
  typo: { row: number; field: number; other: number },
): Row[] {
  const { login = 'zed', student = '9999' } = PEOPLE[typo.other] ?? {};
  const wrong: Row = [login, student, typo.other];
  const pick = <F extends 0 | 1 | 2>(row: Row, field: F) =>
    (field === typo.field ? wrong : row)[field];
  return rows.map((row, at) =>
    at === typo.row ? [pick(row, 0), pick(row, 1), pick(row, 2)] : row,
  );
}

/** Stores a class. Returns a function that runs the command with a list of times for lab 2A. */
function store({ groups, isUnsafe, secondLab, extensions }: Class) {
  const term = new Term();
  const submissions = [...new Set(groups)].map((group) => ({
    id: `team-${group}`,
    people: PEOPLE.filter((_, at) => groups[at] === group),
    isLate: false,
    group,
  }));
  const first = submissions.map(({ group, ...one }) => ({ ...one, isUnsafe: isUnsafe[group] }));
  const second = submissions.flatMap(({ group, ...one }) =>
    secondLab[group] === 'absent' ? [] : { ...one, isUngraded: secondLab[group] === 'ungraded' },
  );
  const days = PEOPLE.flatMap(({ login }, at) => (extensions[at] ? [[login, extensions[at]]] : []));
  const policy = { version: 1, graceMinutes: 0, freeDays: 0, percentPerDay: 10, daysMax: 9 };
  const args = [
    term.results('2A', ['2A'], first, 5),
    term.results('2B', ['2B'], second, 1),
    ...['--export', term.export(PEOPLE), '--into', 'Raft', '--due', '2026-12-10T23:59Z'],
    ...[
      '--late',
      term.write(
        'policy.json',
        JSON.stringify({ ...policy, extensions: Object.fromEntries(days) }),
      ),
    ],
    ...['--submitted', term.at('times.csv'), term.write('none.csv', 'Username,Submitted\nada,')],
  ];
  return async (rows: readonly Row[]) => {
    const lines = rows.map(
      ([login, student, late]) =>
        `${login},${student},${late === null ? '' : `2026-12-1${late} 10:00`}`,
    );
    term.write('times.csv', ['Username,Student ID,Submitted', ...lines].join('\n'));
    const result = await term.gradebook(...args);
    // This line only shows how a list was read.
    return { ...result, text: result.text.replace(/ *First student: .*/g, '') };
  };
}

const RUNS = { numRuns: 15 };

it('a grade equals the earned points, unless the output names the student', () =>
  fc.assert(
    fc.asyncProperty(classes, fc.option(typos, { freq: 2 }), async (made, typo) => {
      const rows = typo === null ? rowsOf(made) : withTypo(rowsOf(made), typo);
      const { code, text, grades } = await store(made)(rows);
      expect(code === 0 || (code === 2 && typo !== null), text).toBe(true);
      for (const [at, { name, login }] of code === 0 ? PEOPLE.entries() : []) {
        const group = made.groups[at] ?? 0;
        const earned = made.isUnsafe[group] ? 18 : 20;
        const names =
          made.groups.filter((one) => one === group).length > 1 ? name : `team-${group}`;
        if (grades[login] !== earned) expect(text).toContain(`${names}, lab`);
        if (made.secondLab[group] === 'ungraded') expect(grades[login]).toBeUndefined();
      }
    }),
    RUNS,
  ));

it("a change in one student's row changes no grade outside their group", () =>
  fc.assert(
    fc.asyncProperty(classes, typos, async (made, typo) => {
      const run = store(made);
      // Canvas marks who was on time, so a list needs only some rows.
      const listed = (rows: readonly Row[]) =>
        rows.filter((_, at) => at === typo.row || at !== typo.other);
      const before = await run(listed(rowsOf(made)));
      const after = await run(listed(withTypo(rowsOf(made), typo)));
      expect(before.code, before.text).toBe(0);
      if (after.code === 2) return void expect(after.text).toMatch(/error: times\.csv, line \d/);
      const others = PEOPLE.filter((_, at) => made.groups[at] !== made.groups[typo.row]);
      for (const { login } of others) expect(after.grades[login], login).toBe(before.grades[login]);
    }),
    RUNS,
  ));

const STRAYS: readonly Row[] = [
  ['zed', '9999', 3],
  ['yan', '9998', null],
  ['ada', '4100', 2],
  ['bob', '', 4],
];

it('each row of a list of times is the source of a deduction, or is named with its reason', () =>
  fc.assert(
    fc.asyncProperty(classes, fc.shuffledSubarray([...STRAYS]), async (made, strays) => {
      const rows = [...strays, ...rowsOf({ daysLate: made.daysLate.map((days) => days + 3) })];
      const { code, text } = await store(made)(rows);
      expect(code, text).toBe(0);
      const used = [...text.matchAll(/\(times\.csv, line (\d+);/g)];
      const remarks = text.match(/^(Warning: l|L)ines of times\.csv .*/gm)?.join() ?? '';
      const lines = [...used, ...remarks.matchAll(/(\d+) \("/g)].map(([, line]) => Number(line));
      expect(new Set(lines), text).toEqual(new Set(rows.map((_, at) => at + 2)));
    }),
    RUNS,
  ));

const terms = fc.record({
  /** Canvas only marks the late uploads, and lists have their times. Other platforms have the times. */
  isCanvas: fc.boolean(),
  daysLate: fc.tuple(each(fc.nat(3)), each(fc.nat(3))),
  /** The student whose row is left out or wrong. */
  who: fc.nat(PEOPLE.length - 1),
});

const FAULTS = ['course', 'results', 'lists', 'row', 'early row', 'late row', 'student'] as const;

/** Returns the grades of the second lab, with one input missing or wrong. */
function secondLab(made: typeof terms extends fc.Arbitrary<infer T> ? T : never, fault = '') {
  const { isCanvas, daysLate, who } = made;
  const term = new Term();
  const labs = ['2A', '2B'].map((lab, month) => {
    const timeOf = (days = 0): string => `2026-1${month}-1${days} 10:00`;
    const submissions = PEOPLE.map((person, at) => {
      const days = daysLate[month]?.[at] ?? 0;
      const facts = isCanvas ? { isLate: days > 0 } : { submitted: timeOf(days) };
      return { id: person.login, people: [person], ...facts };
    });
    const rows = PEOPLE.flatMap(({ login }, at) => {
      const days = daysLate[month]?.[at] ?? 0;
      const wrong = { row: null, 'early row': 0, 'late row': 5 }[fault];
      const listed = at === who && wrong !== undefined ? wrong : days || null;
      return listed === null ? [] : `${login},${timeOf(listed)}`;
    });
    const list = term.write(`${lab}.csv`, ['login,submitted', 'zed,', ...rows].join('\n'));
    return { folder: term.results(lab, [lab], submissions, 1), list };
  });
  const used = fault === 'results' ? labs.slice(1) : labs;
  const course = `version: 1
labs: { 2A: { due: 2026-10-10 23:59 UTC }, 2B: { due: 2026-11-10 23:59 UTC } }
late: { percentPerDay: 10, budgetDays: 2 }`;
  const listed = PEOPLE.filter((_, at) => fault !== 'student' || at !== who);
  const hasLists = fault !== 'lists' && (isCanvas || fault.endsWith('row'));
  return term.gradebook(
    ...used.map(({ folder }) => folder),
    ...['--lab', '2B', '--export', term.export(listed), '--into', 'Raft'],
    ...(fault === 'course' ? [] : ['--course', term.write('course.yaml', course)]),
    ...(hasLists ? ['--submitted', ...used.map(({ list }) => list)] : []),
  );
}

it.each(FAULTS)('a missing or contradicting %s changes no grade in silence', (fault) =>
  fc.assert(
    fc.asyncProperty(terms, async (made) => {
      const [before, after] = [await secondLab(made), await secondLab(made, fault)];
      expect(before.code, before.text).toBe(0);
      const lines = after.text.split('\n').filter((line) => !before.text.includes(line));
      // A later time for an upload that is marked as late contradicts nothing, and has its reason.
      const start =
        fault === 'late row' ? /^\w+, lab 2B|^Warning/ : /^(Warning|error|No late days)/;
      const doubts = lines.filter((line) => start.test(line)).join();
      const input = { course: 'late policy|a policy', lists: '--submitted' }[fault as string];
      for (const { login } of PEOPLE) {
        if (after.grades[login] === before.grades[login]) continue;
        const named = input ?? (after.code === 2 ? PEOPLE[made.who]?.login : login);
        expect(doubts, after.text).toMatch(new RegExp(`${named}`));
      }
    }),
    { numRuns: 6 },
  ),
);

const OWN_COMMENT = 'Lab 2A: 70 of 100 points, 3 days late.';
const words = fc.constantFrom(...'-=+@ ,"\né\u200Bx', 'e\u0301', ', "', OWN_COMMENT);
const entries = each(
  fc.record({
    hasSubmission: fc.boolean(),
    grade: fc.constantFrom('', '12.00', '7,50'),
    comment: fc.oneof(fc.constant(OWN_COMMENT), fc.string({ unit: words, maxLength: 4 })),
  }),
);

it("a worksheet changes only the kit's grades and its own comments", () =>
  fc.assert(
    fc.asyncProperty(entries, async (all) => {
      const term = new Term();
      const submissions = PEOPLE.map((person, at) => ({
        id: person.login,
        people: [{ ...person, moodle: `10${at}` }],
        unreadable: all[at]?.hasSubmission ? null : NOTHING,
      }));
      const head = ['Identifier', 'Full name', 'Grade', 'Maximum Grade', 'Feedback comments'];
      const rows = all.map(({ grade, comment }, at) => {
        return [`Participant 10${at}`, PEOPLE[at]?.name, grade, '20.00', comment];
      });
      const { file } = await term.gradebook(
        term.results('2A', ['2A'], submissions, 1),
        ...['--to', 'moodle-worksheet', '--worksheet'],
        term.write('worksheet.csv', papa.unparse([head, ...rows])),
      );
      const expected = all.map(({ hasSubmission, grade, comment }, at) => {
        const row = rows[at] ?? [];
        if (!hasSubmission && grade !== '') return row;
        const isOwn = /^[\s\u200B]*$/.test(comment.replaceAll(OWN_COMMENT, ''));
        const text = expect.stringMatching(`^Lab 2A: ${hasSubmission ? 100 : 0} of 100 points\\.`);
        return [row[0], row[1], hasSubmission ? '20' : '0', row[3], isOwn ? text : comment];
      });
      expect(papa.parse(file, { skipEmptyLines: true }).data).toEqual([head, ...expected]);
    }),
    RUNS,
  ));

const marks = each(
  fc.array(fc.constantFrom('', '-', 'EX', '9', '+'), { minLength: 3, maxLength: 3 }),
);

it('a filled export changes no exemption, and no cell of a lab that the student lacks', () =>
  fc.assert(
    fc.asyncProperty(marks, each(fc.boolean()), async (cells, hasSecond) => {
      const term = new Term();
      const all = PEOPLE.map((person) => ({ id: person.login, people: [person] }));
      // Each student is in two sections, and the third mark is that of the second row.
      const rows = PEOPLE.flatMap(({ name, student, login }, at) => {
        const [first, second, again] = cells[at] ?? [];
        return [first, again].map((mark) => `${name},,${student},${login},A,${mark},${second}`);
      });
      const head = 'Student,ID,SIS User ID,SIS Login ID,Section,Raft 2A (1),Raft 2B (2)';
      const { file } = await term.gradebook(
        term.results('2A', ['2A'], all, 1),
        term.results(
          '2B',
          ['2B'],
          all.filter((_, at) => at === 0 || hasSecond[at]),
          1,
        ),
        ...[
          '--export',
          term.write('export.csv', [head, 'Points Possible,,,,,20,20', ...rows].join('\n')),
        ],
      );
      const expected = PEOPLE.flatMap(({ name, student, login }, at) => {
        const [first, second, again] = cells[at] ?? [];
        const isGraded = second !== 'EX' && (at === 0 || hasSecond[at]);
        const grade = first === 'EX' || again === 'EX' ? 'EX' : 20;
        if (grade === 'EX' && !isGraded) return [];
        return `${name},,${student},${login},A,${grade},${isGraded ? 20 : second}`;
      });
      expect(file.split('\r\n').slice(2, -1)).toEqual(expected);
    }),
    RUNS,
  ));
