/** The options that all rounds on the student's machine share. */
import { codeIn } from '../../grade/code.ts';
import { MAIN_CODE } from '../../run/lab-kinds.ts';
import type { RoundOptions } from '../../student/round/round.ts';
import { typeErrors } from '../../student/type-check/type-errors.ts';
import { inFiles } from './in-files.ts';

export function localOptions(
  folder: string,
): Pick<RoundOptions, 'keeper' | 'typeErrors' | 'checksDeterminism'> {
  // Only this check finds a loop over a map, or a global variable. A grading would take points for them.
  const checksDeterminism = MAIN_CODE.some((main) => codeIn(folder, main).isModule);
  return { keeper: inFiles, typeErrors, checksDeterminism };
}
