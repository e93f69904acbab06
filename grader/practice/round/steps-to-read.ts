/** No failure leads a student to a step that passes without new code, so the output names such steps. */
import type { Lab } from '../../run/lab.ts';
import { doneLabs, type LabResults } from './results.ts';

/** `Read step 3 of lab 2B too: it can pass without new code.` It stands beside the next step, or a lab that is done. */
export function readingLines(results: LabResults): readonly string[] {
  const done = doneLabs(results).at(-1);
  if (done !== undefined) return readingLinesUpTo(done, done.steps?.length ?? 0);
  const { next } = results;
  return next?.step ? readingLinesUpTo(next.lab, next.step.number - 1) : [];
}

function readingLinesUpTo({ id, stepsToRead = [] }: Lab, last: number): readonly string[] {
  if (!stepsToRead.includes(last)) return [];
  let first = last;
  while (stepsToRead.includes(first - 1)) first--;
  const [steps, they] =
    first === last ? [`step ${last}`, 'it'] : [`steps ${first} to ${last}`, 'they'];
  return [`Read ${steps} of lab ${id} too: ${they} can pass without new code.`];
}
