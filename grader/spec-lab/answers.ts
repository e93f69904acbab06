/** Reads a student's module. */
import type { Unit } from '../tla/syntax/ast.ts';
import type { Parse } from '../tla/syntax/parse.ts';

export interface Answers {
  readonly units: readonly Unit[];
}

/** Reads a module. No text makes it throw: a mistake becomes the verdict of the exercises that it affects. */
export function readAnswers(text: string, parse: Parse): Answers {
  return { units: parse(text, 'Specify.tla').units };
}
