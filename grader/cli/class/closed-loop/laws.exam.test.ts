/** The laws of a term on many drawn terms. */
import { it } from 'vitest';
import { LONG_MS, shard } from '../../../testing/exam.test-helper.ts';
import { type CourseSetup, SETUPS } from './drawn-terms.test-helper.ts';
import { withoutProcesses } from './instructor.test-helper.ts';
import { lawsHold } from './laws.test-helper.ts';

withoutProcesses();

it.each(shard(Object.keys(SETUPS) as CourseSetup[], []))(
  'if %s',
  (setup) => lawsHold(setup, 20),
  LONG_MS,
);
