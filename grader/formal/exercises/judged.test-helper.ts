/** Judges modules in tests. */
import { readFileSync } from 'node:fs';
import { lab } from '../../../labs/2S/lab.ts';
import { tlaParser } from '../tla/load.ts';
import { readAnswers } from './answers.ts';
import { type ExerciseResult, judgeExercise } from './judge.ts';
import { judgeSource } from './source.ts';

const readText = (file: string): string => readFileSync(new URL(file, import.meta.url), 'utf8');

export const STUBS = readText('../../../skeleton/Specify.tla');
export const SOLUTION = readText('../../../labs/solutions/2S/Specify.tla');
export const EXERCISES = lab.scenarios.map(({ definition = '' }) => definition);

export const parse = await tlaParser();
export const source = await judgeSource();

/** The stubs, with a body for some exercises. Lines of a body before a line `---` are helpers above the exercise. */
export function moduleWith(bodies: Readonly<Record<string, string>>): string {
  return STUBS.replace(/^(\w+)(.*) == NotWrittenYet$/gm, (stub, name: string, params: string) => {
    const [body, helpers = ''] = bodies[name]?.split('\n---\n').reverse() ?? [];
    return body === undefined ? stub : `${helpers}\n${name}${params} ==\n    ${body}`;
  });
}

export function judged(name: string, text: string, record = false): ExerciseResult {
  const scenario = lab.scenarios.find(({ definition }) => definition === name);
  if (scenario === undefined) throw new Error(`there is no exercise ${name}`);
  return judgeExercise({ scenario, seed: 1, record }, readAnswers(text, parse), source);
}

/** Judges one exercise in a module that has no other answer. */
export function judgedAlone(name: string, body: string, record = false): ExerciseResult {
  return judged(name, moduleWith({ [name]: body }), record);
}

/** The text of each exercise that does not pass. */
export function failuresOf(text: string): Record<string, string> {
  const results = EXERCISES.map((name) => [name, judged(name, text)] as const);
  const failed = results.filter(([, { verdict }]) => verdict !== 'passed');
  return Object.fromEntries(failed.map(([name, result]) => [name, result.text]));
}
