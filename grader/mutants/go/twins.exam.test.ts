import { expect, it } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { expectFailureOfTwin } from './compare.test-helper.ts';
import { goTwins } from './twins.test-helper.ts';

it.each(shard(Object.keys(goTwins), []))(
  '%s fails in Go like its twin in TypeScript',
  async (id) => {
    const { text } = await expectFailureOfTwin(id);
    expect(text.includes('The shortest run')).toBe(id !== 'deposed-leader-sleeps');
  },
);
