/** An id matches only an id of its own kind. The tests go from the folders of an export to the import file. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { unzipSync } from 'fflate';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { findCohort } from '../../class/intake/cohort.ts';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { classListOf } from '../../class/lists/class-list.ts';
import { readTable } from '../../class/lists/table.ts';
import { Term } from './term.test-helper.ts';

const NAMES = ['Ada Lovelace', 'Bob Marsh', 'Cat Cole', 'Dan Dorn'];
const GROUPS = ['Team Red', 'Team Blue', 'R&D: a_b', 'Cole'];
const IN_FOLDERS = ['Team Red', 'Team Blue', 'Ramp;D a b', 'Cole'];
const PAIRS = ['Team Red', 'Team Red', 'Team Blue', 'Team Blue'];

function worksheet(numbers: readonly number[], groups: readonly string[] | null): string {
  const head = `Identifier,Full name,Status,${groups ? 'Group,' : ''}Grade,Maximum Grade,Grade can be changed,Last modified (grade),Feedback comments`;
  const rows = NAMES.map(
    (name, at) =>
      `Participant ${numbers[at]},${name},Submitted,${groups ? `${groups[at]},` : ''},20.00,Yes,-,`,
  );
  return [head, ...rows].join('\n');
}

/** Matches the folders as `class grade` does, and stores full points for all but those of Team Blue. */
async function graded(term: Term, folders: readonly string[], roster: string | null) {
  for (const folder of folders) term.write(`subs/${folder}_assignsubmission_file/raft.ts`, '');
  const list =
    roster === null
      ? null
      : classListOf(readTable(Buffer.from(roster), 'list.csv')).students.map((one) => one.person);
  const { submissions } = await findCohort({ folder: term.at('subs'), list, attempt: 'last' });
  const all = submissions.map(({ attempts, ...one }) => ({
    ...one,
    unreadable: attempts.length === 0 ? NOTHING : null,
    ...(one.id.startsWith('Team Blue') && { error: 'broken' }),
  }));
  const path = term.results('results', ['2A'], all, 1);
  for (const { id } of all) term.write(`results/submissions/${id}/student.txt`, id);
  return path;
}

async function filled(term: Term, results: string, sheet: string) {
  const options = ['--to', 'moodle-worksheet', '--worksheet', term.write('sheet.csv', sheet)];
  const { code, text, file } = await term.gradebook(results, ...options);
  const { data } = papa.parse<Record<string, string>>(file, { header: true, skipEmptyLines: true });
  const gradeOf = (name: string) =>
    data.find((row) => row['Full name'] === name)?.['Grade']?.replace('0.00001', '0') ?? '';
  return { code, text, grades: NAMES.map(gradeOf) };
}

it("a group's number is never a participant's", async () => {
  const numbers = fc.shuffledSubarray([1, 2, 3, 4, 5, 6], { minLength: 4, maxLength: 4 });
  const classes = fc.record({
    participants: numbers,
    ids: numbers,
    groups: fc.array(fc.nat(3), { minLength: 4, maxLength: 4 }),
    roster: fc.constantFrom('worksheet', 'worksheet', 'without groups', 'none'),
  });
  const property = fc.property(classes, async ({ participants, ids, groups, roster }) => {
    const term = new Term();
    const sheet = worksheet(
      participants,
      groups.map((at) => GROUPS[at] ?? ''),
    );
    const folders = groups.map((at) => `${IN_FOLDERS[at]}_${ids[at]}`);
    const list = { worksheet: sheet, 'without groups': worksheet(participants, null), none: null };
    const { code, text, grades } = await filled(
      term,
      await graded(term, folders, list[roster]),
      sheet,
    );
    if (roster === 'worksheet') expect(grades).toEqual(groups.map((at) => (at === 1 ? '0' : '20')));
    else if (code === 2) expect(text).toContain('--roster <grading worksheet>');
    else {
      expect(grades).toEqual(['', '', '', '']);
      for (const name of NAMES) expect(text).toContain(`  ${name}, lab 2A`);
    }
  });
  await fc.assert(property, { numRuns: 25 });
});

it.each([
  ['a young site', [1, 2, 3, 4], ['Team Red_1', 'Team Blue_2']],
  ['an old site', [101, 102, 103, 104], ['Team Red_1', 'Team Blue_2']],
  ['an old Moodle', [1, 2, 3, 4], NAMES.map((name, at) => `${PAIRS[at]}-${name}_${at + 1}`)],
  ['anonymous marking', [1, 2, 3, 4], PAIRS.map((group, at) => `${group}-Participant_${at + 1}`)],
])('all members get the points of their group: %s', async (_, numbers, folders) => {
  const [term, sheet] = [new Term(), worksheet(numbers, PAIRS)];
  const { grades } = await filled(term, await graded(term, folders, sheet), sheet);
  expect(grades).toEqual(['20', '20', '0', '0']);
});

it('the default group is a guess', async () => {
  const term = new Term();
  const sheet = worksheet([1, 2, 3, 4], PAIRS).replaceAll('Team Red', 'Default group');
  const results = await graded(term, ['Default group', 'Team Blue_2'], sheet);
  expect((await filled(term, results, sheet)).grades).toEqual(['', '', '0', '0']);
});

it("the feedback of a group has the group's number", async () => {
  const term = new Term();
  const results = await graded(term, ['Team Red_3', 'Team Blue_1'], worksheet([1, 2, 3, 4], PAIRS));
  await term.gradebook(results, '--to', 'moodle-feedback');
  expect(Object.keys(unzipSync(readFileSync(term.at('import.csv')))).sort()).toEqual([
    'Team Blue_1_assignsubmission_file_/raft-labs.txt',
    'Team Red_3_assignsubmission_file_/raft-labs.txt',
  ]);
});

it("doubts results in which 0.7.0 took a group's number for a participant's", async () => {
  const term = new Term();
  const people = [{ name: 'Bob Marsh', moodle: '2', group: 'Team Red' }];
  const stored = { id: 'Team Blue_2', people, exported: [{ name: 'Team Blue', moodle: '2' }] };
  const { text } = await term.gradebook(term.results('results', ['2A'], [stored], 1));
  expect(text).toMatch(/matches the student only in part.*\n.*Team Blue_2/);
});

it('the participant numbers of two assignments join nobody', async () => {
  const term = new Term();
  const one = (name: string) => [{ id: `${name}_1`, people: [{ name, moodle: '1' }] }];
  const first = term.results('first', ['2A'], one('Ada Lovelace'), 1);
  const { file } = await term.gradebook(first, term.results('second', ['2B'], one('Bob Marsh'), 1));
  expect(file.trim().split('\n')).toHaveLength(3);
});

it('a number without a heading is a student number before it is an id of a platform', async () => {
  const term = new Term();
  const all = [
    { id: 'ada', people: [{ login: 'ada', student: '11', canvas: '22' }] },
    { id: 'bob', people: [{ login: 'bob', student: '22', canvas: '11' }] },
    { id: 'cat', people: [{ login: 'cat', canvas: '33' }] },
  ];
  const policy = {
    version: 1,
    graceMinutes: 0,
    freeDays: 0,
    percentPerDay: 10,
    daysMax: 5,
    extensions: { 33: 1 },
  };
  const times = ['11', '22', '33'].map((id) => `${id},2026-12-0${id[0]} 10:00`).join('\n');
  const { table } = await term.gradebook(
    term.results('results', ['2A'], all, 1),
    ...['--late', term.write('late.json', JSON.stringify(policy))],
    ...['--due', '2026-11-30 23:59 UTC', '--submitted', term.write('times.csv', times)],
  );
  expect(table.map((row) => row['2A days late'])).toEqual(['1', '2', '2']);
});
