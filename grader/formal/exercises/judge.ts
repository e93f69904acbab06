/**
 * Judges one exercise of lab 2S, in which a student writes one definition in TLA+. There are two kinds:
 *
 * - A rule, such as `LogUpToDate(s, m)`, must have the same value as in `Raft.tla` on many inputs (`judge-rule.ts`).
 * - An invariant, such as `ElectionSafety`, must be TRUE in all runs of the correct Raft, become FALSE in runs of Rafts
 *   with a bug, and have the correct value in random states (`judge-invariant.ts`).
 *
 * The same module and seed always give the same result.
 */

import { shortened } from '../../base/text/shortened.ts';
import type { Scenario } from '../../run/scenario.ts';
import { type RunResult, resultWithoutRun } from '../../run/verdict.ts';
import type { Answers } from './answers.ts';
import { type ExerciseAttempt, type ExerciseFailure, refused } from './attempt.ts';
import { evidenceOf, type JudgeSource } from './evidence.ts';
import { StudentFormula } from './formula.ts';
import { invariants } from './invariants.ts';
import { judgeInvariant } from './judge-invariant.ts';
import { judgeRule } from './judge-rule.ts';
import { Refusal } from './refusal.ts';
import { rules } from './rules.ts';
import { tabWarnings } from './tabs.ts';

export type { JudgeSource } from './evidence.ts';

export interface ExerciseOptions {
  readonly scenario: Pick<Scenario, 'id' | 'title' | 'definition'>;
  /** Chooses some of the states in which an invariant is tested. */
  readonly seed: number;
  /** Looks for a short run that shows the failure, which takes longer. The verdict stays the same. */
  readonly record?: boolean;
}

export interface ExerciseResult extends RunResult {
  /** The lines that follow `text` in a report: the input, both values, and the meaning of the recorded run. */
  readonly lines: readonly string[];
}

/**
 * Judges an exercise. The student's module cannot make this function throw.
 *
 * @param source - Pass the same object each time: the runs and inputs are cached with it.
 */
export function judgeExercise(
  { scenario, seed, record = false }: ExerciseOptions,
  answers: Answers,
  source: JudgeSource,
): ExerciseResult {
  const { id, title, definition: name = '' } = scenario;
  const paper = (rules[name] ?? invariants[name])?.paper;
  if (paper === undefined) throw new Error(`${id} is not an exercise of lab 2S`);
  const failure = failureOf({ id, name, answers, seed, record, evidence: evidenceOf(source) });
  const { verdict = 'passed', text = '', lines = [], recording = null } = failure ?? {};
  const { file, line = 1 } = failure ?? {};
  return {
    ...resultWithoutRun({ scenario: id, seed }, verdict, shortAndBlanked(text)),
    rule: verdict === 'wrong' ? { id: name, sentence: `${title}.`, paper } : null,
    ...(file !== undefined && { file, problems: [{ file, line, message: shortAndBlanked(text) }] }),
    lines: lines.map(shortAndBlanked),
    recording: recording && { ...recording, run: { ...recording.run, seed } },
  };
}

function failureOf(given: Omit<ExerciseAttempt, 'formula'>): ExerciseFailure | null {
  const { name, answers, evidence } = given;
  let formula: StudentFormula;
  try {
    formula = new StudentFormula(name, answers, evidence);
  } catch (error) {
    if (error instanceof Refusal) return refused(given, error);
    throw error;
  }
  const failure = judgeFormula({ ...given, formula });
  if (failure?.verdict !== 'wrong') return failure;
  const warnings = tabWarnings(answers, [name, ...formula.words]);
  return { ...failure, lines: [...warnings, ...failure.lines] };
}

function judgeFormula(attempt: ExerciseAttempt): ExerciseFailure | null {
  const [rule, invariant] = [rules[attempt.name], invariants[attempt.name]];
  if (rule !== undefined) return judgeRule(attempt, rule);
  return invariant === undefined ? null : judgeInvariant(attempt, invariant);
}

/** Shortens a text, and blanks its control and invisible format characters. It may quote them from the module. */
function shortAndBlanked(text: string): string {
  return shortened(text).replace(/\p{Cc}|\p{Cf}/gu, ' ');
}
