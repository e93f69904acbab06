import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { canvas } from '../formats/csv.ts';
import type { Person } from '../formats/person.ts';
import { LOSSES, sample } from '../formats/samples.test-helper.ts';
import { NOTHING } from '../intake/open-submission.ts';
import { readClassList } from '../lists/read-list.ts';
import { type CsvTable, readTable } from '../lists/table.ts';
import { stored } from '../samples.test-helper.ts';
import { type Account, resultsOf } from './account.ts';
import { accountsFor, quiet } from './accounts.test-helper.ts';
import { gradingsOf } from './feedback.ts';
import { gradebookCsv, onlyLabs, warnOfMissingIds } from './gradebook.ts';
import { feedbackZip, fillWorksheet as fill } from './moodle.ts';
import type { Remarks } from './remarks.ts';

const fillWorksheet = (all: readonly Account[], table: CsvTable | null, remarks = quiet()) =>
  fill(all, table, remarks);

const kept = (...gradings: Parameters<typeof accountsFor>[0]) => accountsFor(gradings);

function submission(id: string, people: readonly Person[], labs = sample().labs) {
  return { ...stored(id, { ...sample(), labs }), people };
}

const { labs } = sample();
const ada = { name: 'Ada Lovelace', moodle: '101' };
const bo = { name: 'Bo Li', moodle: '102' };

describe('a gradebook', () => {
  it('has no feedback about labs that were not chosen', () => {
    const of = (...ids: readonly string[]) => ({
      manifest: { labs: ids.map((id) => ({ id, scenarios: [] })) },
    });
    expect(gradingsOf(['2A'], [of('2A'), of('2B')])).toEqual([of('2A')]);
    expect(() => gradingsOf(['2A'], [of('2A', '2B')])).toThrow('also covers lab 2B');
  });

  it('has all labs of a student, also from several gradings', () => {
    const all = kept(
      [submission('ada_1', [{ name: 'ada', canvas: '7' }], labs.slice(0, 1))],
      [submission('ada_2', [{ canvas: '7', login: 'al' }], labs.slice(1))],
    );
    expect(gradebookCsv(all)).toBe(
      'submission,name,login,canvas,2A earned,2A days late,2A percent,2A,2B earned,2B days late,2B percent,2B,points,counts\r\n' +
        'ada_1,ada,al,7,6,0,100,6,1.5,0,100,1.5,19.5,7.5\r\n',
    );
    const twice = [submission('ada', []), submission('ada', [])].map((one) => [one]);
    expect(() => kept(...twice)).toThrow('ada has two grades for lab 2A');
  });

  it('names both submissions of a student who handed in twice', () => {
    expect(() => kept([submission('ada', [ada]), submission('ada (1)', [ada])])).toThrow(
      '"ada" and "ada (1)" belong to the same student',
    );
  });

  /** Returns the late days of each student. */
  function daysLate(list: string, remarks?: Remarks): readonly (number | undefined)[] {
    const ames = { name: 'amesann', canvas: '11' };
    const team = [{ login: 'cy' }, { login: 'di' }];
    const grading = [submission('amesann_11', [ames]), submission('team', team)];
    const students = accountsFor([grading], { times: [list], remarks });
    return students.map((student) => student.labs[0]?.days);
  }

  it.each(['11', 'amesann', 'amesann_11'])('finds a time by %s, and by a partner', (key) => {
    expect(daysLate(`${key},2026-12-01T10:00Z\ndi,2026-12-02T10:00Z`)).toEqual([1, 2, 2]);
  });

  it("takes the latest time of a student, also from a row with the name of the group's submission", () => {
    const list = '11,2026-12-03T10:00Z\n11,2026-12-01T10:00Z\nteam,2026-12-02T10:00Z';
    expect(daysLate(list)).toEqual([3, 2, 2]);
  });

  it('names the rows of a list of times that match nobody', () => {
    const remarks = quiet();
    const list = 'ann,2026-12-01T10:00Z\ndi,2026-12-02T10:00Z';
    expect(() => daysLate(list, remarks)).toThrow('no submission time found for amesann_11;');
    expect(remarks.warnings()).toEqual([
      'Warning: lines of times.csv that match nobody, and are not used: 1 ("ann").',
    ]);
  });

  it('warns if an import will not recognize a student', () => {
    const all = kept([submission('ada_101', [ada]), submission('cy', [{ login: 'cy' }])]);
    for (const format of ['moodle', 'canvas']) {
      const remarks = quiet();
      warnOfMissingIds(format, all, remarks);
      expect(remarks.warnings()).toEqual([expect.stringContaining('students: ada_101.')]);
    }
  });

  it('takes the time of each grading from its own list, also by the name of the submission', () => {
    const gradings = labs.map((lab) => [submission('ada_101', [ada], [lab])]);
    const times = ['Ada Lovelace,2026-11-30T10:00Z', 'ada_101,2026-12-02T10:00Z'];
    const [student] = accountsFor(gradings, { times });
    expect(student?.labs.map(({ days }) => days)).toEqual([0, 2]);
  });

  it('has a row for each person of a group', () => {
    const all = kept([submission('Ada + Bo', [ada, bo])]);
    const people = new Map(all.map(({ id, person }) => [id, [person]]));
    const rows = canvas(all.map(resultsOf), { people }).split('\r\n').slice(2, 4);
    expect(rows).toEqual(['Ada Lovelace,,,,,6,1.5', 'Bo Li,,,,,6,1.5']);
  });
});

describe('students with the same name', () => {
  const [one, other] = [
    { name: 'Ada Li', login: 'al1' },
    { name: 'Ada Li', login: 'al2' },
  ];

  it.each([
    ['alone', { al1: [one], al2: [other] }],
    ['with others', { red: [one, bo], blue: [other, ada] }],
  ])('have a row each if they hand in %s', (_, submissions) => {
    const gradings = [labs.slice(0, 1), labs.slice(1)].map((graded) =>
      Object.entries(submissions).map(([id, people]) => submission(id, people, graded)),
    );
    const people = kept(...gradings).filter(({ person }) => person.name === 'Ada Li');
    expect(people.map(({ person }) => person.login)).toEqual(['al1', 'al2']);
    expect(people.map((each) => resultsOf(each).labs.length)).toEqual([2, 2]);
    expect(new Set(people.map(({ id }) => id)).size).toBe(2);
  });

  it('have a row each if only their numbers differ', () => {
    const people = ['101', '102'].map((moodle) => ({ name: 'Ada Li', moodle }));
    const all = kept(people.map((person) => submission(`Ada Li_${person.moodle}`, [person])));
    expect(all.map(({ person }) => person.moodle)).toEqual(['101', '102']);
  });
});

it('gives an earlier lab to neither of two namesakes without ids', () => {
  const wei = { name: 'Wei Chen' };
  const students = accountsFor([
    [submission('Wei Chen_2-8', [wei], labs.slice(0, 1))],
    ['Wei Chen_1-9', 'Wei Chen_2-9'].map((id) => submission(id, [wei], labs.slice(1))),
  ]);
  expect(students.map((one) => resultsOf(one).labs.length)).toEqual([1, 1, 1]);
});

describe('the grading worksheet of Moodle', () => {
  const all = kept([submission('Ada Lovelace_101', [ada]), submission('eve', [])]);

  it('is filled in any language, and keeps all other cells', () => {
    const german = [
      'ID,"Vollständiger Name",Status,Bewertung,Bestwertung,"Zuletzt geändert (Bewertung)","Feedback als Kommentar"',
      'Teilnehmer/in101,"Ada Lovelace",Abgegeben,,"100,00",,',
      'Teilnehmer/in103,"Cleo",,,"100,00",,',
    ];
    const rows = fillWorksheet(all, readTable(Buffer.from(german.join('\r\n')), '')).split('\r\n');
    expect(rows[1]).toBe(
      `Teilnehmer/in101,Ada Lovelace,Abgegeben,38.46,"100,00",,"Lab 2A: 6 of 18 points. [${LOSSES.join(' ')}] Lab 2B: 1.5 of 1.5 points. Your grade: 38.46 of 100 points."`,
    );
    expect(rows[2]).toBe('Teilnehmer/in103,Cleo,,,"100,00",,');
  });

  it.each([
    ['already has grades', '12.00', '100.00'],
    ['was saved by a spreadsheet', '', '100'],
  ])('is filled if it %s', (_, grade, maximum) => {
    const rows = [
      ['Identifier', 'Status', 'Grade', 'Maximum'],
      ['Participant 101', 'Graded', grade, maximum],
    ];
    const table = readTable(Buffer.from(rows.join('\n')), '');
    expect(fillWorksheet(all, table)).toContain(`Participant 101,Graded,38.46,${maximum}`);
  });

  it.each([
    ['Maximum grade,Status,Identifier,Grade', '20,x,Participant 101,', '20,x,Participant 101,7.69'],
    ['ID,Bewertung,Gruppe,Bestwertung', 'Teilnehmer/in101,,,20', 'Teilnehmer/in101,7.69,,20'],
  ])('is filled if its columns were moved: %s', (head, row, filled) => {
    const table = readTable(Buffer.from(`${head}\n${row}`), '');
    expect(fillWorksheet(all, table)).toBe(`${head}\r\n${filled}\r\n`);
  });

  const sheetOf = (grade: string, maximum: string) =>
    readTable(
      Buffer.from(`Identifier;Grade;Maximum\nParticipant 101;${grade};${maximum}`),
      'w.csv',
    );

  it.each([
    ['1.000,00', null, 384.62],
    ['1 000', null, 384.62],
    ['100.000', null, 38.46],
    ['1,000', 1000, 384.62],
  ])('reads the maximum grade %s', (maximum, outOf, grade) => {
    expect(fill(all, sheetOf('', maximum), quiet(), outOf)).toContain(`101,${grade},`);
  });

  it('does not guess the maximum grade', () => {
    expect(() => fillWorksheet(all, sheetOf('', '1,000'))).toThrow('can mean 1000 or 1');
  });

  it('names the grades that it replaces, and keeps one of a student who handed in nothing', () => {
    const remarks = quiet();
    const ann = all.slice(0, 1);
    const absent = kept([{ ...submission('Ada Lovelace_101', [ada]), unreadable: NOTHING }]);
    fillWorksheet(ann, sheetOf('12,00', '20'), remarks);
    expect(fillWorksheet(absent, sheetOf('12,00', '20'), remarks)).toContain('101,"12,00",20');
    expect(remarks.notes()).toEqual(['Kept as in the worksheet: Ada Lovelace_101 12,00.']);
    expect(remarks.warnings()).toEqual([
      expect.stringMatching(/lowers grades in the worksheet.*: Ada Lovelace_101 12,00 → 7\.69\.$/),
    ]);
  });

  it('names the students who have no row', () => {
    const remarks = quiet();
    fillWorksheet(all, null, remarks);
    expect(remarks.warnings()).toEqual([
      'Warning: if groups have handed in, this file grades the wrong students. To check, add --worksheet <csv>.',
      'Warning: graded, but not in the worksheet; enter these by hand: eve.',
    ]);
  });

  it('gets one lab of a term, with the participant numbers of its assignment', () => {
    const term = kept(
      [submission('Ada Lovelace_101', [ada], labs.slice(0, 1))],
      [submission('Ada Lovelace_201', [{ ...ada, moodle: '201' }], labs.slice(1))],
    );
    expect(fillWorksheet(onlyLabs(['2B'], term), null)).toContain(
      'Participant 201,Ada Lovelace,1.5,1.50,',
    );
    expect(() => onlyLabs(['2C'], term)).toThrow('no lab 2C, only 2A, 2B');
  });

  it('needs results with participant numbers', () => {
    expect(() => fillWorksheet(kept([submission('eve', [])]), null)).toThrow('--roster');
  });

  it('is made from the names of the submissions', () => {
    const [head, row, end] = fillWorksheet(all, null).split('\r\n');
    expect(head).toBe(
      'Identifier,Full name,Grade,Maximum grade,Last modified (grade),Feedback comments',
    );
    expect(row).toMatch(/^Participant 101,Ada Lovelace,7\.5,19\.50,,"Lab 2A/);
    expect(end).toBe('');
  });

  it('can have a title, and names a cell that was changed', () => {
    const text = 'sep=;\nRaft labs\nIdentifier;Grade;Maximum\nParticipant 101;;20\n';
    const sheet = (more: string): string =>
      fillWorksheet(all, readTable(Buffer.from(text + more), 'w.csv'));
    expect(sheet('')).toBe('Identifier,Grade,Maximum\r\nParticipant 101,7.69,20\r\n');
    expect(() => sheet('Participant 102;;n/a')).toThrow('w.csv, line 5, column 3: "n/a" is not');
  });

  it('must belong to the assignment', () => {
    const sheet = (text: string): string => fillWorksheet(all, readTable(Buffer.from(text), ''));
    expect(() => sheet('Identifier,Grade,Maximum\nParticipant 999,,100.00')).toThrow(
      'nobody in the worksheet has results',
    );
    expect(() => sheet('name,grade\nada,1')).toThrow('is not a grading worksheet');
  });

  it('has feedback files in folders with the names of the export', () => {
    const remarks = quiet();
    const zip = unzipSync(feedbackZip(all, new Map([['Ada Lovelace_101', 'Well done.']]), remarks));
    expect(Object.entries(zip).map(([path, text]) => [path, strFromU8(text)])).toEqual([
      ['Ada Lovelace_101_assignsubmission_file_/raft-labs.txt', 'Well done.'],
    ]);
    expect(remarks.warnings()).toEqual([
      'Warning: no participant number; send this feedback by hand: eve.',
    ]);
  });
});

describe('a class list', () => {
  const read = (text: string | Buffer): readonly Person[] =>
    readClassList(Buffer.from(text), 'list.csv').map(({ person }) => person);

  it.each<readonly [string, string, readonly Person[]]>([
    [
      'the gradebook of Canvas',
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 2A (99)\n,,,,,Manual Posting\n    Points Possible,,,,,100\n"Lovelace, Ada",7,s7,al,1,\n"Student, Test",9,,x,1,\n',
      [{ name: 'Lovelace, Ada', login: 'al', student: 's7', canvas: '7' }],
    ],
    [
      'the worksheet of Moodle',
      'Identifier,"Full name","Email address",Status,Grade,"Maximum Grade"\n"Participant 101","Ada Lovelace",ada@example.edu,,,100.00\n',
      [{ name: 'Ada Lovelace', email: 'ada@example.edu', moodle: '101' }],
    ],
    [
      'the roster of Gradescope',
      'First Name,Last Name,SID,Email,Sections\nAda,Lovelace,7,ada@example.edu,1\n',
      [{ name: 'Ada Lovelace', email: 'ada@example.edu', student: '7' }],
    ],
    [
      'the roster of GitHub Classroom',
      '"identifier","github_username","github_id","name"\n"s7","al","1",""\n',
      [{ login: 'al', student: 's7' }],
    ],
    ['a list with one known heading', 'Username,Room\nada,1\n', [{ login: 'ada' }]],
    ['logins without a heading', 'ada\nbob\n', [{ login: 'ada' }, { login: 'bob' }]],
    [
      'columns without a heading',
      'Ada Lovelace;ada@example.edu\nBo;bo@example.edu',
      [
        { name: 'Ada Lovelace', email: 'ada@example.edu' },
        { name: 'Bo', email: 'bo@example.edu' },
      ],
    ],
  ])('can be %s', (_, text, people) => {
    expect(read(text)).toEqual(people);
    expect(read(`\uFEFF${text.replaceAll('\n', '\r\n')}`)).toEqual(people);
    expect(read(Buffer.from(`\uFEFF${text}`, 'utf16le'))).toEqual(people);
  });

  it('can have a title above the headings, and line ends of several systems', () => {
    const text = 'sep=,\nRaft labs\n\nStudent,Email\r\nAda,ada@gmail.com\nBo,bo@gmail.com\r\n';
    expect(read(text)).toEqual([
      { name: 'Ada', email: 'ada@gmail.com' },
      { name: 'Bo', email: 'bo@gmail.com' },
    ]);
  });

  it('must be text, and must name somebody', () => {
    expect(() => read(Buffer.from([0xc8, 0xe2, 0xe0, 0xed]))).toThrow(
      'the file is not text in UTF-8',
    );
    expect(() => read('Student,ID\n')).toThrow('list.csv names nobody');
  });
});
