import { expect, it } from 'vitest';
import { readListOfClass } from './read-list.ts';

async function firstOf(text: string, ...ids: readonly string[]) {
  const attempts = [{ submitted: null, isLate: null, files: async () => [] }];
  const submissions = async () => ids.map((id) => ({ id, people: [], attempts }));
  return (await readListOfClass(Buffer.from(text), 'list.csv', { submissions })).list[0];
}

it.each([
  [
    'Name,NetID,UIN\nAda L,al,6501\nBo B,bb,6502',
    '6501',
    { name: 'Ada L', login: 'al', student: '6501' },
  ],
  ['Name,Kürzel\nAda L,axl\nBo B,bxb', 'lab-axl-final', { name: 'Ada L', login: 'axl' }],
  ['Login,Jina\nal,Ada Love\nbb,Bo Baker', 'Ada Love', { name: 'Ada Love', login: 'al' }],
  ['ID,Login,PUID\n11,al,6501\n12,bb,6502', '6501', { login: 'al', student: '6501' }],
  ['UIN\n6501\n6502', '6501', { student: '6501' }],
  ['Name;UIN\nAda L;650 001\nBo B;650 002', '650001', { name: 'Ada L', student: '650 001' }],
])('finds the column of the submissions in %j', async (text, id, person) => {
  expect(await firstOf(text, id)).toEqual(person);
});

it.each([
  ['Name,UIN\nAda L,6501\nBo B,6502', 'Ada L'],
  ['Name,Seat\nAda L,1\nBo B,2', 'lab-2-cy'],
])('uses no other column of %j for %s', async (text, id) => {
  expect(await firstOf(text, id)).toEqual({ name: 'Ada L' });
});

it('refuses unknown headings if no column matches', async () => {
  await expect(firstOf('UIN\n6501\n6502', 'ada')).rejects.toThrow('these headings are unknown');
});
