/** Properties of `class gradebook` on generated classes. They use only the command, its files and its output. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Term } from './term.test-helper.ts';

const PEOPLE = ['Ada Quill', 'Bob Marsh', 'Cyd Fern', 'Dan Oak', 'Eve Pine'].map((name, at) => ({
  name,
  login: name.replace(/ .*/, '').toLowerCase(),
  student: `410${at}`,
}));

const each = <T>(one: fc.Arbitrary<T>) =>
  fc.array(one, { minLength: PEOPLE.length, maxLength: PEOPLE.length });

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
      const remarks = text.match(/^Lines of times\.csv .*/gm)?.join() ?? '';
      const lines = [...used, ...remarks.matchAll(/(\d+) \("/g)].map(([, line]) => Number(line));
      expect(new Set(lines), text).toEqual(new Set(rows.map((_, at) => at + 2)));
    }),
    RUNS,
  ));
