import { describe, expect, it } from 'vitest';
import { firstPlaceIn, linkedParts, placeOf } from './places.ts';

const files = {
  'raft.ts': "import { restart } from './restart.ts';",
  'restart.ts':
    '/** Calls function restart. */\r\nfunction restartAll() {}\r\nexport function restart() {}',
  'rôles/leader.ts': 'export const lead = () => {};',
  'contract/data.ts': '\nexport interface ServerState {}',
  'Toy.tla': '\\* Pay(b) == first\nPayAll == TRUE\nPay(b) ==\n  TRUE',
};

describe('placeOf', () => {
  it.each([
    ['restart', 'restart.ts', 3],
    ['lead', 'rôles/leader.ts', 1],
    ['ServerState', 'contract/data.ts', 2],
    ['restart.ts', 'restart.ts', null],
    ['skeleton/restart.ts:2:7', 'restart.ts', 2],
    ['data.ts', 'contract/data.ts', null],
    ['Pay', 'Toy.tla', 3],
    ['labs/2S/Toy.tla', 'Toy.tla', null],
    ['Toy.tla, line 4', 'Toy.tla', 4],
  ])('finds %s', (name, path, line) => {
    expect(placeOf(name, files)).toEqual({ path, line });
  });

  it.each(['votedFor', 'env.random()', 'gone.ts:3', 'constructor', '(', ''])(
    'does not find "%s"',
    (name) => {
      expect(placeOf(name, files)).toBeNull();
    },
  );
});

describe('linkedParts', () => {
  it('links the lines of a report, and keeps all its text', () => {
    const sentence = 'Look at restart.ts:2-3,9 rôles/leader.ts:1 (lead) other-raft.ts:4 <b>.';
    const parts = linkedParts(sentence, files);
    expect(parts.map(({ text }) => text).join('')).toBe(sentence);
    expect(parts.flatMap(({ place }) => place ?? [])).toEqual([
      { path: 'restart.ts', line: 2 },
      { path: 'rôles/leader.ts', line: 1 },
    ]);
  });

  it('skips names that are not declared', () => {
    expect(firstPlaceIn('It set `role` in `restart`.', files)).toEqual({
      path: 'restart.ts',
      line: 3,
    });
  });
});
