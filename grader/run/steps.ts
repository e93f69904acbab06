/** Finds scenarios in the steps that the handouts suggest. A test compares the steps with the handouts. */
import type { Lab } from './lab.ts';

export interface HandoutStep {
  /** Starts at 1. */
  readonly number: number;
  /** The number of steps in its lab. */
  readonly of: number;
  readonly text: string;
}

/** The first step that names one of these scenarios. */
export function firstStepFor(
  { steps: texts = [] }: Lab,
  scenarios: readonly string[],
): HandoutStep | null {
  const at = texts.findIndex((text) => scenarios.some((id) => isNamed(text, id)));
  const text = texts[at];
  return text === undefined ? null : { number: at + 1, of: texts.length, text };
}

/** The id of a scenario, such as `2A.11`, or a range, such as `2A.11 to 2A.15`. The groups are the ids. */
const ID_OR_RANGE = /([0-9A-Z]+\.\d+)(?: to ([0-9A-Z]+\.\d+))?/g;

/** True if a step names a scenario, alone or in a range such as `2A.11 to 2A.15`. */
export function isNamed(step: string, scenario: string): boolean {
  const [lab] = scenario.split('.');
  const number = numberOf(scenario);
  return [...step.matchAll(ID_OR_RANGE)].some(
    ([, first = '', last = first]) =>
      first.startsWith(`${lab}.`) && numberOf(first) <= number && number <= numberOf(last),
  );
}

function numberOf(scenario: string): number {
  return Number(scenario.split('.')[1]);
}
