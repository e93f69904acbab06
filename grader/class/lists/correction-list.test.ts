import { expect, it } from 'vitest';
import { readCorrections } from './correction-list.ts';
import { readTable } from './table.ts';

const read = (text: string) => readCorrections(readTable(Buffer.from(text), 'fix.csv'), ['2A']);

it('finds the headings below a row that groups them', () => {
  const list =
    'Details,,Values,,\nstudent,lab,add,set,reason\nada,2A,-2.5,,late\nbob,2A,,80,oral\n';
  expect(read(list)).toMatchObject([
    { id: 'ada', points: -2.5, isTotal: false },
    { id: 'bob', points: 80, isTotal: true },
  ]);
});

// `--columns` does not apply to corrections, so the message must not suggest it.
it.each([
  'who,lab,add,reason\nada,2A,1,x\n',
  'lab,add,reason\n2A,1,x\n',
  'student,lab,add,reason\n,2A,1,x\n',
])('asks for the column of the students in %j', (list) => {
  expect(() => read(list)).toThrow('line 2: no student is named; write a login under "student"');
});
