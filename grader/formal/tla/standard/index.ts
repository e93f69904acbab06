/** The standard modules, which need no file. */
import type { Builtin } from '../semantics/builtin.ts';
import { bagOperators } from './bags.ts';
import { finiteSetOperators } from './finite-sets.ts';
import { naturalNumbers, wholeNumbers } from './numbers.ts';
import { sequenceOperators } from './sequences.ts';
import { tlcOperators } from './tlc.ts';

export const standardModules: ReadonlyMap<string, readonly Builtin[]> = new Map([
  ['Naturals', naturalNumbers],
  ['Integers', wholeNumbers],
  ['Sequences', sequenceOperators],
  ['FiniteSets', finiteSetOperators],
  ['TLC', tlcOperators],
  ['Bags', bagOperators],
]);

/**
 * Operators of standard modules that this checker does not have. A definition may mention them if the model does not
 * use it.
 */
export const unsupportedNames: ReadonlyMap<string, readonly string[]> = new Map([
  ['TLC', ['JavaTime', 'TLCFP']],
]);
