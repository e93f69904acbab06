/** The laws of a gradebook on a few terms. The exam checks them on many. */
import { it } from 'vitest';
import { LAWS } from './term-laws.test-helper.ts';

it.each(LAWS)('%s', (_, check) => check(4));
