import { describe, expect, it } from 'vitest';
import { LOSSES, sample } from '../../grade/formats/samples.test-helper.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import { NOTHING } from '../intake/open-submission.ts';
import { readTable } from '../lists/table.ts';
import { stored } from '../samples.test-helper.ts';
import { resultsOf } from './account.ts';
import { accountsFor, gradingFor } from './accounts.test-helper.ts';
import { Facts } from './facts.ts';
import { gradingsOf } from './feedback.ts';
import { asPlatformSheet, readAssignmentSheet, writeWorksheet } from './fill-worksheet.ts';
import { linesOf } from './lines.ts';
import { writeTable } from './table.ts';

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
    expect(gradingsOf(['2A'], [of('2A'), of('2B')], ['2A'])).toEqual([of('2A')]);
    expect(() => gradingsOf(['2A'], [of('2A', '2B')], ['2A'])).toThrow('also covers lab 2B');
  });

  it('has all labs of a student, also from several gradings', () => {
    const all = kept(
      [submission('ada_1', [{ name: 'ada', canvas: '7' }], labs.slice(0, 1))],
      [submission('ada_2', [{ canvas: '7', login: 'al' }], labs.slice(1))],
    );
    expect(writeTable(all, ['2A', '2B'])).toBe(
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
  function daysLate(list: string, facts = new Facts()): readonly (number | undefined)[] {
    const ames = { name: 'amesann', canvas: '11' };
    const team = [{ login: 'cy' }, { login: 'di' }];
    const grading = [submission('amesann_11', [ames]), submission('team', team)];
    const students = accountsFor([grading], { times: { 'times.csv': list }, facts });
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
    const facts = new Facts();
    daysLate('ann,2026-12-01T10:00Z\ndi,2026-12-02T10:00Z', facts);
    expect(facts.lines()).toContain(
      'Lines of times.csv that name nobody in the results: 1 ("ann").',
    );
  });

  it('takes the time of each grading from its own list, also by the name of the submission', () => {
    const gradings = labs.map((lab) => [submission('ada_101', [ada], [lab])]);
    const times = {
      '2B.csv': 'ada_101,2026-12-02T10:00Z',
      'times_2A.csv': 'Ada Lovelace,2026-11-30T10:00Z',
    };
    const [student] = accountsFor(gradings, { times });
    expect(student?.labs.map(({ days }) => days)).toEqual([0, 2]);
  });

  it('has a row for each person of a group', () => {
    const all = kept([submission('Ada + Bo', [ada, bo])]);
    expect(writeTable(all, ['2A', '2B'])).toMatch(/\nAda Lovelace,.*,7.5\r\nBo Li,.*,7.5\r\n$/);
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
  const upload = submission('Ada Lovelace_101', [ada]);

  function fill(text: string, one: StoredSubmission = upload, outOf: number | null = null) {
    const [gradings, facts] = [[gradingFor([one])], new Facts()];
    const sheet = readAssignmentSheet(readTable(Buffer.from(text), 'w.csv'), gradings);
    const columns = asPlatformSheet(sheet, { wanted: [], selected: ['2A', '2B'], outOf });
    const rules = { gradings, excess: 'cap', replaced: new Set<string>() } as const;
    return writeWorksheet(sheet, linesOf(accountsFor([[one]]), columns, { rules, facts }), {
      facts,
      due: null,
      mayReopen: false,
    });
  }

  it.each([
    'ID,Name,Status,Bewertung,Bestwertung,Änderbar,Zuletzt geändert (Bewertung),Feedback als Kommentar',
    'Identificador,Nombre completo,Estado,Calificación,Calificación máxima,Cambiable,Última modificación,Comentarios de retroalimentación',
    'Identifiant,Nom complet,Statut,Note,Note maximale,Modifiable,Dernière modification (note),Commentaires',
  ])('is filled in any language, and has only the rows with a grade: %s', (head) => {
    const text = `${head}\nTeilnehmer/in101,Ada Lovelace,Zur Bewertung abgegeben,,"100,00",Ja,-,\nTeilnehmer/in103,Cleo Quist,,,"100,00",Ja,-,`;
    expect(fill(text).split('\r\n').slice(1)).toEqual([
      `Teilnehmer/in101,Ada Lovelace,Zur Bewertung abgegeben,38.46,"100,00",Ja,-,"Lab 2A: 6 of 18 points. [${LOSSES.join(' ')}] Lab 2B: 1.5 of 1.5 points. Your grade: 38.46 of 100 points."`,
      '',
    ]);
    expect(fill(text.replace('Ja', 'Nein'))).not.toContain('Ada');
    expect(fill(fill(text))).not.toContain('Ada');
  });

  it.each([
    ['Maximum grade,Status,Identifier,Grade', '20,x,Participant 101,', '20,x,Participant 101,7.69'],
    ['ID,Bewertung,Gruppe,Bestwertung', 'Teilnehmer/in101,,,20', 'Teilnehmer/in101,7.69,,20'],
  ])('is filled if its columns were moved: %s', (head, row, filled) => {
    expect(fill(`${head}\n${row}`)).toBe(`${head}\r\n${filled}\r\n`);
  });

  const sheetOf = (grade: string, maximum: string): string =>
    `Identifier;Grade;Maximum\nParticipant 101;${grade};${maximum}`;

  it.each([
    ['100', null, 38.46],
    ['1.000,00', null, 384.62],
    ['1 000', null, 384.62],
    ['100.000', null, 38.46],
    ['1,000', 1000, 384.62],
  ])('reads the maximum grade %s', (maximum, outOf, grade) => {
    expect(fill(sheetOf('', maximum), upload, outOf)).toContain(`101,${grade},`);
  });

  it('keeps an entry, also of a student who handed in nothing', () => {
    for (const one of [upload, { ...upload, unreadable: NOTHING }])
      expect(fill(sheetOf('12,00', '20'), one)).toBe('Identifier,Grade,Maximum\r\n');
  });

  it('can have a title', () => {
    expect(fill(`sep=;\nRaft labs\n${sheetOf('', '20')}`)).toBe(
      'Identifier,Grade,Maximum\r\nParticipant 101,7.69,20\r\n',
    );
  });

  it.each([
    [sheetOf('', '1,000'), 'can mean 1000 or 1'],
    [`${sheetOf('', '20')}\nParticipant 102;;n/a`, 'w.csv, line 3, column 3: "n/a" is not'],
    [
      sheetOf('', '20').replace('101', '999'),
      'participant numbers of w.csv are not those of results-0',
    ],
    [sheetOf('', '"Fail\nPass"').replace('Maximum', 'Escala'), 'graded on a scale'],
    ['name,grade\nada,1', 'is not a grading worksheet'],
  ])('refuses %j', (text, says) => {
    expect(() => fill(text)).toThrow(says);
  });
});
