/** Shows the note that a stored grade can have. */

import { plainly } from '../../base/text/visible.ts';
import type { ScenarioGrade } from '../points.ts';

/**
 * Returns the first note about a broken safety rule, or else the first of all. Its command is a line of its own, so
 * that no wrapping splits it.
 */
export function noteLines(scenarios: readonly ScenarioGrade[]): string[] {
  const noted = scenarios.filter(({ note }) => note);
  const { id, note } = noted.find((one) => one.note?.isUnsafe) ?? noted[0] ?? {};
  if (note === undefined) return [];
  return [
    `Note: ${note.text} To see the failure, run:`,
    `npx raft-lab debug ${id} --seed ${note.seed}`,
  ].map(plainly);
}
