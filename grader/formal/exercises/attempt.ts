/** An answer to an exercise, and its failure. */
import type { Recording, Verdict } from '../../run/verdict.ts';
import { placeText } from '../tla/error.ts';
import type { Answers } from './answers.ts';
import type { Evidence } from './evidence.ts';
import { StudentFormula } from './formula.ts';
import type { Refusal } from './refusal.ts';
import { quoted } from './shown.ts';
import { type TrialSize, USUAL } from './sizes.ts';

/** One definition of a student's module, ready to be judged. */
export interface ExerciseAttempt {
  /** The id of the scenario. */
  readonly id: string;
  readonly name: string;
  readonly answers: Answers;
  readonly formula: StudentFormula;
  readonly evidence: Evidence;
  /** Asks for a run that shows the failure. */
  readonly record: boolean;
}

export interface ExerciseFailure {
  /** See `RunResult`. */
  readonly file?: string;
  readonly verdict: Verdict;
  readonly text: string;
  readonly lines: readonly string[];
  readonly recording?: Recording | null;
}

/** The attempt at another size, with a budget of its own. */
export function atSize(attempt: ExerciseAttempt, size: TrialSize): ExerciseAttempt {
  if (size === USUAL) return attempt;
  const { name, answers, evidence } = attempt;
  return { ...attempt, formula: new StudentFormula(name, answers, evidence, size) };
}

export function refused(
  { name, answers }: Pick<ExerciseAttempt, 'name' | 'answers'>,
  { verdict, at, message }: Refusal,
): ExerciseFailure {
  if (verdict === 'not written yet') return { verdict, text: message, lines: [] };
  const place = at === null ? '' : ` (${placeText(at)})`;
  const text = `${name} cannot be evaluated${place}: ${message}`;
  if (at === null) return { verdict, text, lines: [] };
  return { verdict, text, lines: quoted(answers.text, at), file: at.file };
}
