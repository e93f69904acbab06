/** Zeros, lowered grades and late days in `class gradebook`, on generated classes. */
import fc from 'fast-check';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { each, PEOPLE, Term } from './term.test-helper.ts';

const FATES = {
  fine: {},
  absent: { unreadable: NOTHING },
  unreadable: { unreadable: 'no raft.ts' },
  broken: { error: 'raft.ts:1: Expected ";"' },
  late: { submitted: '2026-12-02 10:00' },
  lost: { submitted: '2026-12-09 10:00' },
} as const;
const REASONS = {
  absent: 'nothing was handed in',
  unreadable: 'cannot be read',
  broken: 'does not compile',
  lost: 'of late days',
};
const LATE_COURSE = `version: 1
labs: { 2A: { due: 2026-11-30 23:59 UTC } }
late: { percentPerDay: 10, daysMax: 5 }`;

const fates = each(
  fc.record({
    fate: fc.constantFrom(...(Object.keys(FATES) as (keyof typeof FATES)[])),
    before: fc.constantFrom('', '', '0', '18', '20', 'EX'),
    /** The platform has given the student more time. */
    hasOverride: fc.boolean(),
  }),
);

it('the warnings name each 0, each lowered grade and each penalty in doubt, and nobody else', () =>
  fc.assert(
    fc.asyncProperty(fates, async (all) => {
      const term = new Term();
      const made = all.map((one, at) => {
        const person = PEOPLE[at] ?? expect.fail();
        return { ...one, person, facts: { submitted: '2026-11-30 10:00', ...FATES[one.fate] } };
      });
      const submissions = made.map(({ person, facts }) => ({
        id: person.login,
        people: [person],
        ...facts,
      }));
      const times = made
        .filter(({ fate }) => fate !== 'absent')
        .map(({ person, facts, hasOverride }) =>
          [
            person.login,
            hasOverride ? '2026-12-01 23:59' : '2026-11-30 23:59',
            facts.submitted,
          ].join(),
        );
      const rows = made.map(
        ({ person, before }) => `${person.name},,${person.student},${person.login},A,${before}`,
      );
      const head = [
        'Student,ID,SIS User ID,SIS Login ID,Section,Raft 2A (1)',
        'Points Possible,,,,,20',
      ];
      const { code, text, grades } = await term.gradebook(
        term.results('2A', ['2A'], submissions, 1),
        ...['--course', term.write('course.yaml', LATE_COURSE)],
        ...['--submitted', term.write('times.csv', ['login,due,submitted', ...times].join('\n'))],
        ...['--export', term.write('export.csv', [...head, ...rows].join('\n'))],
      );
      expect(code, text).toBe(0);
      const warnings = text
        .slice(text.search(/^Warning|$(?!.)/ms))
        .trim()
        .split('\n');
      for (const { person, fate, before, hasOverride } of made) {
        const grade = grades[person.login] ?? NaN;
        const expected = [
          ...(grade === 0 ? [REASONS[fate as keyof typeof REASONS]] : []),
          ...(Number(before) > grade ? ['lowers'] : []),
          ...(hasOverride && ['late', 'lost'].includes(fate) ? ['later due date'] : []),
        ];
        const own = warnings.filter((line) => new RegExp(`\\b${person.login}\\b`).test(line));
        expect(own, text).toHaveLength(expected.length);
        for (const reason of expected) expect(own.join(), text).toContain(reason);
      }
    }),
    { numRuns: 30 },
  ));

const LABS = ['2A', '2B', '2C', '2D', '2E'];

const uploads = fc.record({
  /** The results folder of each lab but the last. One upload counts for all of them. */
  folders: fc.array(fc.nat(2), { minLength: 1, maxLength: 4 }),
  days: fc.tuple(fc.nat(4), fc.nat(4)),
  budgetDays: fc.nat(5),
  freeDays: fc.nat(1),
});

it('an upload spends the same late days, however many labs and folders it counts for', () =>
  fc.assert(
    fc.asyncProperty(uploads, async ({ folders, days, budgetDays, freeDays }) => {
      const term = new Term();
      const first = LABS.slice(0, folders.length);
      const handedIn = (month: number, late: number) => [
        { id: 'ada', submitted: `2026-${month}-1${late} 10:00` },
      ];
      const dates = [
        ...first.map((lab) => `${lab}: { due: 2026-10-10 23:59 UTC }`),
        '2E: { due: 2026-11-10 23:59 UTC }',
      ];
      const late = JSON.stringify({ percentPerDay: 10, budgetDays, freeDays });
      const { file, text } = await term.gradebook(
        term.results('last', ['2E'], handedIn(11, days[1]), 1),
        ...[...new Set(folders)].map((folder) => {
          const labs = first.filter((_, at) => folders[at] === folder);
          return term.results(`${folder}`, labs, handedIn(10, days[0]), 1);
        }),
        ...['--course', term.write('course.yaml', `version: 1\nlabs: { ${dates} }\nlate: ${late}`)],
      );
      const [row] = papa.parse<Record<string, string>>(file, { header: true }).data;
      const [one = 0, other = 0] = days.map((count) => Math.max(0, count - freeDays));
      const kept = (count: number, budget: number) => `${100 - 10 * Math.max(0, count - budget)}`;
      for (const lab of first) expect(row?.[`${lab} percent`], text).toBe(kept(one, budgetDays));
      expect(row?.['2E percent'], text).toBe(kept(other, Math.max(0, budgetDays - one)));
    }),
    { numRuns: 30 },
  ));

it("class grade names code that does not compile, and a group that Canvas's gradebook lacks", async () => {
  const term = new Term();
  term.write('uploads/teamred_4101_9001_raft.ts', 'export const = 1;');
  const grade = async (name: string, list: string) => {
    const options = ['--scenario', '2A.1', '2B.1', '--seeds', '1', '--out', term.at(name)];
    const roster = ['--roster', term.write(`${name}.csv`, list)];
    return (await raftLab('class', 'grade', term.at('uploads'), ...roster, ...options)).text;
  };
  const alone = await grade(
    'alone',
    'Student,ID,SIS Login ID\n"Quill, Ada",4101,ada\n"Marsh, Bob",4102,bob',
  );
  expect(alone).toContain("Canvas's list of groups as --roster: teamred_4101.");
  expect(alone).toContain('because the code does not compile or load: 1 (teamred_4101).');
  const { text } = await term.gradebook(term.at('alone'));
  expect(text).toMatch(/^Warning: .*does not compile.*: teamred_4101 \(lab 2A \+ 2B\)\.$/m);
  const together = await grade(
    'together',
    `name,canvas_user_id,user_id,login_id,sections,group_name,canvas_group_id,group_id
"Quill, Ada",4101,S1,ada,A,Team Red,7,
"Marsh, Bob",4102,S2,bob,A,Team Red,7,`,
  );
  expect(together).toMatch(/the points of a partner's submission: marshbob/);
  expect(together).not.toMatch(/Handed in nothing|list of groups/);
});
