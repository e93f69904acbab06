import { strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { read, zipped } from './exports.test-helper.ts';
import { raft, under } from './shapes.test-helper.ts';

it('a submission with too many files, or two of the same name, hides no other', async () => {
  const many = Array.from({ length: 20_001 }, (_, at) => [`${at}.txt`, new Uint8Array()] as const);
  const twice = ['\u00e9.ts', 'e\u0301.ts'].map((name) => [name, strToU8('')] as const);
  const { all } = await read(
    zipped('class.zip', {
      ...under('ada', { ...raft('a'), ...Object.fromEntries(many) }),
      ...under('bob', { ...raft('b'), ...Object.fromEntries(twice) }),
      ...under('cleo', {
        'raft.ts': strToU8("import './\u00e9.ts';"),
        ...Object.fromEntries(twice),
      }),
    }),
  );
  expect(all).toEqual([
    { id: 'ada', people: [], rafts: ['too many files'] },
    { id: 'bob', people: [], rafts: ['b'] },
    { id: 'cleo', people: [], rafts: ['a link or a device'] },
  ]);
});
