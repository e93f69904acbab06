/** The options that all rounds on the student's machine share. */
import type { RoundOptions } from '../../practice/round/round-options.ts';
import { typeErrors } from '../../practice/type-check/type-errors.ts';
import { inFiles } from './in-files.ts';

export const LOCAL_OPTIONS: Pick<RoundOptions, 'keeper' | 'typeErrors'> = {
  keeper: inFiles,
  typeErrors,
};
