import { describe } from 'vitest';
import { shard } from '../testing/exam.test-helper.ts';
import { attackAt, levels } from './attack-room.test-helper.ts';
import { hostile } from './attacks-run.test-helper.ts';
import { harmless } from './harmless.test-helper.ts';

describe.each(levels.filter((level) => level !== 'ses'))('at level %s', (level) =>
  attackAt(level, shard([...hostile, ...harmless])),
);
