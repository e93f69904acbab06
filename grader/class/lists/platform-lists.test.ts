import { describe, expect, it } from 'vitest';
import type { Person } from '../formats/person.ts';
import { readClassList } from './read-list.ts';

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
