/**
 * Splits what a line did in one call of a handler into passes. A pass is one execution of the line, so a line in a loop
 * has several. A quote shows the readings of one pass: the values that the line's probes have recorded.
 */

import { fieldOf, resultOf } from '../origin.ts';
import type { ProbeReading } from '../probed-code.ts';
import type { StepPath } from '../step-code.ts';

/**
 * A line with more passes is shown without values. It may be in an endless recursion, and the stack overflows at
 * another depth on each machine, while a report must be the same everywhere.
 */
export const PASSES_MAX = 1_000;

/** Splits the readings of a line. Each pass begins at the same probe. */
export function passesIn(readings: readonly ProbeReading[]): readonly (readonly ProbeReading[])[] {
  const passes: ProbeReading[][] = [];
  for (const reading of readings) {
    if (reading.site === readings[0]?.site) passes.push([]);
    passes.at(-1)?.push(reading);
  }
  return passes.length > PASSES_MAX ? [] : passes;
}

/** `(pass 2 of 3)`; empty if the line ran once. */
export function passNote(number: number, passes: number): string {
  return passes > 1 ? `(pass ${number} of ${passes})` : '';
}

/**
 * Returns the index of the first reading whose value is the effect of a path, or its message. Later readings cannot
 * have influenced it. For a path into the state, it returns the number of readings.
 */
export function madeAt(readings: readonly ProbeReading[], path: StepPath): number {
  if (path[0] !== 'effects') return readings.length;
  const effect = path.slice(0, 2).reduce(fieldOf, resultOf(readings));
  const content = fieldOf(effect, 'message') ?? effect;
  const made = content ? readings.findIndex(({ value }) => value === content) : -1;
  return made < 0 ? readings.length : made;
}
