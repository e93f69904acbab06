/**
 * Judges a student's rule, such as `LogUpToDate(s, m)`, by comparing its value with that of `Raft.tla` on many inputs.
 *
 * The report shows the first input on which they differ. A server's state is large, so the report has only the fields
 * in `words`: those that the student's formula names, and those that the exercise always shows.
 */
import { field } from '../conformance/values.ts';
import { show } from '../tla/values/print.ts';
import type { Value } from '../tla/values/value.ts';
import { atSize, type ExerciseAttempt, type ExerciseFailure, refused } from './attempt.ts';
import { breakingRun } from './breaking-run.ts';
import { Refusal } from './refusal.ts';
import type { RuleExercise } from './rules.ts';
import { fieldNames, isRecord, serverLines, sketched, table } from './shown.ts';
import { LARGE, type TrialSize, USUAL } from './sizes.ts';

/** Returns the failure on the first input that has one. */
export function judgeRule(
  attempt: ExerciseAttempt,
  exercise: RuleExercise,
): ExerciseFailure | null {
  for (const size of [USUAL, ...Object.values(LARGE)]) {
    const failure = failureAt(size, attempt, exercise);
    if (failure !== null) return failure;
  }
  return null;
}

/** Tries all inputs of one size, and describes the first on which the rule is wrong. */
function failureAt(
  size: TrialSize,
  attempt: ExerciseAttempt,
  exercise: RuleExercise,
): ExerciseFailure | null {
  const { name, formula, evidence } = atSize(attempt, size);
  // `effect` normalizes a result, for a rule whose different results can mean the same.
  const { effect = (value) => value, shown = [] } = exercise;
  const words = new Set([...shown, ...formula.words]);
  for (const { args, right } of evidence.casesOf(name, exercise, size)) {
    const expected = effect(right, args);
    const input = () => [
      ...serverLines(size),
      'The input:',
      ...inputLines(formula.params, args, words),
    ];
    let value: Value;
    try {
      value = formula.call(args);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      // A correct formula can be too costly for large inputs.
      if (error.verdict === 'out of budget' && size !== USUAL) continue;
      const failure = refused(attempt, error);
      return { ...failure, lines: [...failure.lines, ...input()] };
    }
    if (effect(value, args) === expected) continue;
    const run = attempt.record && size === USUAL ? breakingRun(attempt) : null;
    return {
      verdict: 'wrong',
      text: `${name} differs from the specification: ${differenceOf(value, expected)}`,
      lines: [...input(), ...valueLines(value, expected, words), ...(run?.lines ?? [])],
      recording: run?.recording ?? null,
    };
  }
  return null;
}

/** Says in a few words how a value differs from the correct one. */
function differenceOf(value: Value, expected: Value): string {
  const fields = differingFields(value, expected);
  if (fields !== null) return `it has another value in ${fields.join(', ')}`;
  const [yours, right] = [value, expected].map((one) => sketched(one, new Set()));
  const isShort = `${yours}${right}`.length <= 80 && yours !== right;
  return isShort ? `it is ${yours} where it must be ${right}` : 'it has another value';
}

/** The names of the fields in which two records differ; `null` unless both are records with the same fields. */
function differingFields(one: Value, other: Value): string[] | null {
  if (!isRecord(one) || !isRecord(other) || one.domain !== other.domain) return null;
  return fieldNames(one).filter((name) => field(one, name) !== field(other, name));
}

/** Prints the arguments, a line for each field of a record. Of the server `s`, it prints only the fields in `words`. */
function inputLines(
  params: readonly string[],
  args: readonly Value[],
  words: ReadonlySet<string>,
): string[] {
  const rows = args.flatMap((value, place): [string, string][] => {
    const param = params[place] ?? '';
    if (!isRecord(value)) return [[param, sketched(value, words)]];
    return fieldNames(value)
      .filter((name) => param !== 's' || words.has(name))
      .map((name) => [`${param}.${name}`, sketched(field(value, name), words)]);
  });
  return table(rows);
}

/** Prints the student's result above the correct one. Of two records, it prints only the fields that differ. */
function valueLines(value: Value, expected: Value, words: ReadonlySet<string>): string[] {
  const pair = (part: string, yours: Value, right: Value): [string, string][] => {
    const differsWhenShort = sketched(yours, words) !== sketched(right, words);
    const printed = (one: Value): string => (differsWhenShort ? sketched(one, words) : show(one));
    return [
      [`your ${part}`, printed(yours)],
      [`right ${part}`, printed(right)],
    ];
  };
  const rows = differingFields(value, expected)?.flatMap((name) =>
    pair(name, field(value, name), field(expected, name)),
  );
  return ['The result:', ...table(rows ?? pair('value', value, expected))];
}
