/** Judges one exercise of lab 2S. */
import type { Scenario } from '../run/scenario.ts';
import { type RunResult, resultWithoutRun } from '../run/verdict.ts';
import type { Module } from '../tla/syntax/ast.ts';
import type { Answers } from './answers.ts';

/** The parsed specification, see `source.ts`. The judge caches its preparations by the identity of this value. */
export type JudgeSource = readonly Module[];

export interface ExerciseOptions {
  readonly scenario: Pick<Scenario, 'id' | 'title' | 'definition'>;
  /** It is copied into the result. All seeds have the same verdict. */
  readonly seed: number;
  /** Looks for a short run that shows the failure, which takes longer. The verdict stays the same. */
  readonly record?: boolean;
}

export interface ExerciseResult extends RunResult {
  /** The lines that follow `text` in a report: the input, both values, and the meaning of the recorded run. */
  readonly lines: readonly string[];
}

/** Judges an exercise. The student's module cannot make this function throw. */
export function judgeExercise(
  { scenario, seed }: ExerciseOptions,
  _answers: Answers,
  _source: JudgeSource,
): ExerciseResult {
  const text = `${scenario.definition} is not judged by this version`;
  return { ...resultWithoutRun({ scenario: scenario.id, seed }, 'not judged', text), lines: [] };
}
