import { expect, it } from 'vitest';
import type { Random } from '../grader/index.ts';
import { cluster } from './clusters.ts';

it('a cluster has as many servers as it asks for', () => {
  const unshuffled = { shuffle: (items: readonly string[]) => items } as unknown as Random;
  expect(cluster(9)(unshuffled).servers.join(' ')).toBe('s1 s2 s3 s4 s5 s6 s7 s8 s9');
});
