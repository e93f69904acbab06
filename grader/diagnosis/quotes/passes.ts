/** The passes through a line in one call of a handler, such as the rounds of a loop. */
import { fieldOf, resultOf, type StepPath } from '../origin.ts';
import type { ProbeReading } from '../probed-code.ts';

/** With more passes, a line has no values in a quote or a crash: a stack overflows at different depths. */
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

/** The index of the reading at which the effect of a path was complete. Any other part is complete at the end. */
export function madeAt(readings: readonly ProbeReading[], path: StepPath): number {
  const effect = path[0] === 'effects' && path.slice(0, 2).reduce(fieldOf, resultOf(readings));
  const content = fieldOf(effect, 'message') ?? effect;
  const made = content ? readings.findIndex(({ value }) => value === content) : -1;
  return made < 0 ? readings.length : made;
}
