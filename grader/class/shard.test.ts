import { expect, it } from 'vitest';
import { ClassError } from './class-error.ts';
import { readShard } from './shard.ts';

it('shards are written i/n', () => {
  expect(readShard('2/5')).toEqual({ index: 2, of: 5 });
  for (const text of ['0/2', '3/2', '1', '1/0', 'a/b', '-1/2', '1/2/3', '']) {
    expect(() => readShard(text)).toThrow(ClassError);
  }
});
