/** The results of a grading. All formats are made from them. */
import type { Grade, LabGrade } from '../../run/points.ts';

/** The content of a results file. */
export type Results = Grade;

export function labOf({ labs }: Results, wanted: string): LabGrade | undefined {
  return labs.find(({ id }) => id === wanted);
}

/** Results that cannot be converted. The message is one sentence for the user. */
export class ResultsError extends Error {
  override readonly name = 'ResultsError';
}
