/** The files of a running Moodle, from the folders of a download to the import. Their cells are as Moodle 4.5 writes them. */
import { expect, it } from 'vitest';
import { findCohort } from '../../class/intake/cohort.ts';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { readListOfClass } from '../../class/lists/read-list.ts';
import { readRecord } from '../../class/upgrade/record.ts';
import { uploadFactsOf } from '../../class/uploads/upload-history.ts';
import { recordFor, Term } from './term.test-helper.ts';

const ENGLISH =
  'Identifier,"Full name",Status,Grade,"Maximum grade","Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"';
const MONDAY = '"Monday, 30 November 2026, 10:15 PM"';

/** Stores full points for each folder, with the records of `class grade`. */
async function graded(folders: readonly string[], lines: readonly string[]) {
  const term = new Term();
  term.write(
    'course.yaml',
    'version: 5\nlabs: { 2A: { due: 2026-11-30 23:59 Europe/Berlin } }\nmoodleAttempts: manual',
  );
  for (const folder of folders) term.write(`up/${folder}_assignsubmission_file/raft.ts`, '');
  const text = lines.join('\n');
  const sheet = term.write('sheet.csv', text);
  const roster = await readListOfClass(Buffer.from(text), sheet, { submissions: async () => [] });
  const { submissions } = await findCohort({ folder: term.at('up'), ...roster, attempt: 'last' });
  const all = submissions.map((submission) => {
    const { attempts, rows: _, ...owners } = submission;
    const facts = uploadFactsOf(submission, { at: 0, hash: '', from: attempts[0] ?? null });
    return { ...owners, ...facts, unreadable: attempts.length === 0 ? NOTHING : null };
  });
  const results = term.results('results', ['2A'], all, 1);
  return {
    term,
    results,
    all,
    fill: (...more: string[]) => term.gradebook(results, '--worksheet', sheet, ...more),
  };
}

it('the time of a grade gets a form and a zone that Moodle reads', async () => {
  const sheet = (time: string) => [
    'ID,"Vollständiger Name",Status,Bewertung,Bestwertung,"Bewertung kann geändert werden","Zuletzt geändert (Abgabe)","Zuletzt geändert (Bewertung)","Feedback als Kommentar"',
    `Teilnehmer/in19,"Ada Quill","Zur Bewertung abgegeben -  - ",,"100,00",Ja,"Montag, 30. November 2026, 22:15","${time}",`,
    'Teilnehmer/in20,"Bob Marsh","Zur Bewertung abgegeben -  - ",,"100,00",Ja,"Montag, 30. November 2026, 22:15",-,',
  ];
  const fill = async (time: string) =>
    (await graded(['Ada Quill_19', 'Bob Marsh_20'], sheet(time))).fill();
  const { table } = await fill('Mittwoch, 2. Dezember 2026, 07:04');
  const times = table.map((row) => row['Zuletzt geändert (Bewertung)']);
  expect(times).toEqual(['2026-12-02 06:04 UTC', '-']);
  const { code, text } = await fill('2 Frimaire 2026, 07:04');
  expect([code, text]).toEqual([2, expect.stringContaining('Moodle would skip this row')]);
});

it("an import never has a tutor's comment, which the worksheet shows without its HTML", async () => {
  const row = (number: number, name: string, grade: string, comment: string) =>
    `"Participant ${number}",${name},"Submitted -  - ",${grade},100.00,Yes,${MONDAY},-,"${comment}"`;
  const fill = async (grade: string) => {
    const rows = [
      row(1, 'Ada', grade, ''),
      row(2, 'Bob', grade, 'Read notes: use i '),
      row(3, 'Cyd', '100', 'Lab 2A: no submission. See me.'),
    ];
    return (await graded(['Ada_1', 'Bob_2', 'Cyd_3'], [ENGLISH, ...rows])).fill();
  };
  const first = await fill('');
  expect(first.table.map((one) => one['Grade'])).toEqual(['100', '100']);
  expect(first.file).not.toContain('Feedback comments');
  expect(first.text).toMatch(/grading page: Cyd_3.*tutor's for: Bob_2.*with a new worksheet/s);
  expect((await fill('100')).table).toMatchObject([
    { 'Feedback comments': 'Lab 2A: 100 of 100 points. Your grade: 100 of 100 points.' },
  ]);
});

it('a grade that only the worksheet shows is a doubt in an export, unless it is the same', async () => {
  const row = (number: number, name: string, grade: string) =>
    `"Participant ${number}",${name},"Submitted -  - ",${grade},100.00,Yes,${MONDAY},-,`;
  const rows = [ENGLISH, row(1, 'Ada', '100.00'), row(2, 'Bob', '0.00')];
  const { term, results } = await graded(['Ada_1', 'Bob_2'], rows);
  const exported = term.write('export.csv', 'Full name,Assignment: Lab 2A (Real)\nAda,-\nBob,-');
  const lists = ['--export', exported, '--worksheet', term.at('sheet.csv')];
  const { code, table } = await term.gradebook(results, ...lists, '--out-of', '100');
  expect([code, table.map((one) => one['Full name'])]).toEqual([3, ['Ada']]);
});

it.each(['Default group', 'Standard-Gruppe', 'Groupe par défaut', 'Numatyta grupė'])(
  'the upload of "%s" gives nobody a grade',
  async (group) => {
    const row = (number: number, name: string, team: string) =>
      `Participant${number},${name},"Remis -  - ",${team},,"100,00",Oui,${MONDAY},-,`;
    const { fill } = await graded(
      ['Team Red_11', group],
      [
        ENGLISH.replace('Status', 'Status,Group'),
        ...[
          row(48, 'Ada Quill', 'Team Red'),
          row(49, 'Dee Reed', group),
          row(46, 'Eli Stone', group),
        ],
      ],
    );
    const { code, table } = await fill();
    expect([code, table.map((one) => one['Full name'])]).toEqual([3, ['Ada Quill']]);
  },
);

it('a record of version 4 that took the default group for a team is in doubt', () => {
  const people = [{ name: 'Dee Reed', moodle: '49', group: 'Numatyta grupė' }];
  const matchOf = (owner: object) =>
    readRecord(JSON.stringify({ ...recordFor({}), people, exported: [owner] })).match;
  expect(matchOf({ name: 'Numatyta grupė' })).toBe('partial');
  expect(matchOf({ name: 'Numatyta grupė', moodle: '3' })).toBeUndefined();
});

it.each(['Reopened - 1 day 9 hours late -  - ', 'Erneut geöffnet -  - '])(
  'the time of "%s" is that of no upload',
  async (status) => {
    const row = (number: number, name: string) =>
      `"Participant ${number}",${name},"${status}",,100.00,Yes,"2 December 2026, 9:00 AM",-,`;
    const { all, fill } = await graded(['Ada_1'], [ENGLISH, row(1, 'Ada'), row(2, 'Dee')]);
    const empty = { submitted: null, unseen: null, isReopened: true };
    expect(all).toMatchObject([{ listed: [empty] }, { listed: [empty] }]);
    const { table, text } = await fill();
    expect([table, text]).toEqual([
      [],
      expect.stringMatching(/hides the entry.*\n.*Ada.*: hidden, 100 here/),
    ]);
    expect((await fill('--replace', 'Ada')).table).toMatchObject([{ Grade: '100' }]);
    expect((await fill()).table).toEqual([]);
    expect(text).toMatch(/has only the student's latest one\.\n.*Dee/);
  },
);

it('an anonymous worksheet names nobody after a status, and an extension ends with its date', async () => {
  const until = 'Thursday, 3 December 2026, 11:59 PM';
  const { all } = await graded(
    ['Participant_56'],
    [
      ENGLISH.replace('"Full name",Status', 'Tila'),
      `"Participant 56","Submitted - Extension granted until: ${until} -  - ",,100.00,Yes,${MONDAY},-,`,
      '"Participant 55","No submission - Assignment is overdue by: 36 days -  - ",,100.00,Yes,-,-,',
    ],
  );
  expect(all).toMatchObject([
    { id: 'Participant_55' },
    { id: 'Participant_56', listed: [{ dues: [until] }] },
  ]);
});

it.each([
  'Devoir\u00a0Lab 1: Elections (Brut)',
  'Devoir\u00a0:\u00a0Lab 1: Elections (Brut)',
  'Aufgabe:\u00a0Lab 1: Elections (Punkte)',
  '課題:Lab 1: Elections (実データ)',
])('the heading "%s" has the name of its assignment', async (heading) => {
  const term = new Term();
  const ada = { id: 'ada', people: [{ email: 'ada@example.edu' }] };
  const exported = term.write('export.csv', `Email,${heading},x\nada@example.edu,-,1799216131`);
  const { text } = await term.gradebook(
    ...[term.results('results', ['2A'], [ada], 1), '--export', exported],
    ...['--into', 'Lab 1: Elections', '--out-of', '20'],
  );
  expect(text).toContain('"Lab 1: Elections" gets 1 grade');
});
