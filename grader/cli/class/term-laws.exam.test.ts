/** The laws of a gradebook on many terms. */
import { describe, it } from 'vitest';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { LAWS } from './term-laws.test-helper.ts';

describe.each(shard(LAWS, []))('%s', (_, check) => {
  it('holds for 200 terms', () => check(200), LONG_MS);
});
