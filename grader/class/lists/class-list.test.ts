import { describe, expect, it } from 'vitest';
import type { Person } from '../formats/person.ts';
import type { ListField } from './headings.ts';
import { readClassList } from './read-list.ts';

function read(text: string, named: Partial<Record<ListField, string>> = {}): readonly Person[] {
  const columns = new Map(Object.entries(named) as [ListField, string][]);
  return readClassList(Buffer.from(text), 'list.csv', { columns }).map(({ person }) => person);
}

const ada = { name: 'Ada Lovelace', student: '1001', email: 'ada@example.edu' };

describe('headings', () => {
  it.each([
    'Nombre,Apellido(s),Número de ID,Dirección de correo',
    'Vorname,Name,Matrikelnummer,E-Mail',
    'Prénom,Nom,Numéro d’identification,Adresse de courriel',
    'Nome,Cognome,Matricola,Indirizzo email',
    'Voornaam,Achternaam,ID-nummer,E-mailadres',
    'Имя,Фамилия,Индивидуальный номер,Адрес электронной почты',
    '名,姓,学籍番号,メールアドレス',
    'FIRST_NAME,LAST_NAME,OrgDefinedId,Institutional e-mail',
    'Student First Name,Student Last Name,ID,Email (university)',
  ])('are known: %s', (head) => {
    expect(read(`${head}\nAda,Lovelace,1001,ada@example.edu`)).toEqual([ada]);
  });

  it.each<readonly [string, Person]>([
    ['Course Name,Student Name\nCS520,Ada Lovelace', { name: ada.name }],
    ['ID,Name\n1001,Ada Lovelace', { name: ada.name, student: '1001' }],
    ['Advisor email,Last login,Login\nx@example.edu,never,al', { login: 'al' }],
    ['Login,Groups\nal,Red', { login: 'al', group: 'Red' }],
    ['Login,Groups,Email\nal,No groups,n/a', { login: 'al' }],
    ['OrgDefinedId,Username,End-of-Line Indicator\n#001,#al,#', { login: 'al', student: '001' }],
    ['submission,login,student\nal_1,al,1001', { login: 'al', student: '1001' }],
    ['Team Name,Member Name\nRed,Ada Lovelace', { name: ada.name, group: 'Red' }],
    ['identifier,github_username,name\nAda Lovelace,al,Addy', { name: ada.name, login: 'al' }],
    ['Last name,First name\nSum,Ada\nTotal,1 student', { name: 'Ada Sum' }],
    ['Last name,First name,Email\nNull,Ada,NULL', { name: 'Ada Null' }],
    ['Name\nLovelace, Ada', { name: 'Lovelace, Ada' }],
    ['Students\nCourse:,CS520\nName,Login\nAda,al\nTotal,1', { name: 'Ada', login: 'al' }],
  ])('mean what the cells below them say: %j', (text, person) => {
    expect(read(text)).toEqual([person]);
  });

  it.each([
    [
      'Jina,Barua pepe\nAda,ada@example.edu',
      'line 1: these headings are unknown: "Jina", "Barua pepe"',
    ],
    ['Orodha ya darasa\nJina,Nambari\nAda,1001', 'line 2: these headings are unknown'],
    ['Jina,Mtumiaji\nAda,al\nBo,bl', 'these headings are unknown: "Jina", "Mtumiaji"'],
    ['Name,Ukoo\nAda,Lovelace\nBo,Li', 'add --columns first=1 last=2'],
    ['Group,Jina\nRed,Ada', 'names no student by a name'],
    ['Email,Email\na@example.edu,b@example.edu', 'columns 1 and 2 both have the heading "Email"'],
    ['Name,Email\nada@example.edu,Ada', 'line 2, column 2: "Ada" is not an email address'],
    ['Name,Login\nLovelace, Ada,al\nBo,bl', 'line 2 has 3 cells, but line 1 has only 2 headings'],
    ['Name,SID\nAda,7\nBo,7', 'line 3, column 2: "7" also belongs to the student in line 2'],
    ['Name,SID\nAda,1.23457E+11', 'an id that a spreadsheet has rounded'],
  ])('are not guessed: %j', (text, says) => {
    expect(() => read(text)).toThrow(says);
  });

  it('can be named by text or by number', () => {
    const text = 'Jina,Nambari,Barua pepe\nAda Lovelace,1001,ada@example.edu';
    expect(read(text, { name: 'jina', student: '2', email: 'Barua pepe' })).toEqual([ada]);
    expect(read(text, { name: '1', student: '2', email: '3' })).toEqual([ada]);
    expect(read('Name,SID\nAda,7', { student: 'none' })).toEqual([{ name: 'Ada' }]);
    expect(() => read(text, { name: '4' })).toThrow('has no column "4"');
  });
});

it.each<readonly [string, Person]>([
  ['ada\nsid\nbo', { login: 'ada' }],
  ['Students\nal,ada@example.edu', { login: 'al', email: ada.email }],
  ['ada\ns123\ns456', { login: 'ada' }],
  ['Ada\nbob\ncy', { login: 'Ada' }],
  ['sum\nbob\ncy', { login: 'sum' }],
  ['Madonna\nBo Li\nCy Dee', { name: 'Madonna' }],
  ['Madonna,m\nBo Li,bl\nCy Dee,cd', { name: 'Madonna', login: 'm' }],
  ['Ada-L\nbo\ncy', { login: 'Ada-L' }],
  ['al,Student\nbl,Student\ncy,Student', { login: 'al' }],
  ['Ada,Lovelace,1001,ada@example.edu\nBo,Li,1002,bo@example.edu', ada],
  ['Raft labs 2026\nAda Lovelace,1001,ada@example.edu', ada],
  ['Lovelace, Ada\nLi, Bo', { name: 'Lovelace Ada' }],
])('a list without headings starts with a student: %j', (text, person) => {
  expect(read(text)[0]).toEqual(person);
});

it('says how to name a first line that may have headings', () => {
  const lines: string[] = [];
  const text = 'Mtumiaji\nada\nbo';
  readClassList(Buffer.from(text), 'list.csv', { print: (line) => lines.push(line) });
  expect(lines.at(-1)).toBe(
    '  If line 1 has headings, say what they mean, such as --columns login="Mtumiaji"',
  );
  expect(read(text, { login: 'Mtumiaji' })).toEqual([{ login: 'ada' }, { login: 'bo' }]);
});

it('takes two words for a name, unless the first is named as the login', () => {
  expect(read('Ada,Red')).toEqual([{ name: 'Ada Red' }]);
  expect(read('Ada,Red', { login: '1', group: '2' })).toEqual([{ login: 'Ada', group: 'Red' }]);
});

it('says how it read a list', () => {
  const lines: string[] = [];
  const text = `Student,ID,SIS Login ID,Section,Lab 2A (99)
,,,,Manual Posting
    Points Possible,,,,20.00
"Lovelace, Ada",7,al,1,
"Student, Test",9,x,1,`;
  readClassList(Buffer.from(text), 'list.csv', { print: (line) => lines.push(line) });
  expect(lines).toEqual([
    'Read 1 student from list.csv.',
    '  Columns: name = "Student", canvas = "ID", login = "SIS Login ID"',
    '  Ignored columns: "Section", "Lab 2A (99)"',
    '  Skipped lines (about the assignments): 2 ("Manual Posting"), 3 ("Points Possible")',
    '  Skipped lines (test student): 5 ("Student, Test")',
    '  First student: Lovelace, Ada | al | 7',
  ]);
});

it('names each row that it does not use, with the reason', () => {
  const lines: string[] = [];
  const staff = Array.from({ length: 13 }, (_, at) => `ta${at},TA,`);
  const head = 'Login,Role,Group';
  const rows = ['al,,Red', 'al,,Red', 'AL,,Blue', ',,Red', head, 'Total,1,', 'Exported: today'];
  const text = ['Raft', head, ...rows, ...staff].join('\n');
  readClassList(Buffer.from(text), 'list.csv', { print: (line) => lines.push(line) });
  expect(lines.filter((line) => /^Read|Skipped/.test(line))).toEqual([
    'Read 1 student from list.csv.',
    '  Skipped lines (above the headings): 1 ("Raft")',
    '  Skipped lines (no name or id): 6 ("Red")',
    '  Skipped lines (repeated headings): 7 ("Login")',
    '  Skipped lines (total or average): 8 ("Total")',
    '  Skipped lines (title or note): 9 ("Exported: today")',
    expect.stringMatching(/\(staff\): 10 \("ta0"\), .* 22 \("ta12"\)$/),
    '  Skipped lines (repeated student): 4 (see line 3), 5 (see line 3; login "AL" is ignored; group "Blue" is ignored)',
  ]);
});

it.each([
  ['Roepnaam;Tussenvoegsel;Achternaam\nJan;de;Vries\nJo;;Smit', 'Jan de Vries'],
  ['Achternaam;Voorvoegsels;Voornaam\nde Vries;de;Jan\nSmit;;Jo', 'Jan de Vries'],
  ['First name,Prefix,Last name\nJan,de,Vries\nJo,,Smit', 'Jan de Vries'],
  ['Zoe,van der,Berg\nJo,,Smit', 'Zoe van der Berg'],
  ['First name,Last name,Prefix,Language\nJan,Vries,Dr.,de\nJo,Smit,,de', 'Jan Vries'],
  ['Nombre;Primer apellido;Segundo apellido\nAna;Ruiz;Gil\nEva;Paz;', 'Ana Ruiz Gil'],
])('keeps all parts of the name in %j', (text, name) => {
  expect(read(text)[0]).toEqual({ name });
});
