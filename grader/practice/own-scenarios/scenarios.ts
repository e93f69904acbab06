/** Checks a student's file of scenarios before anything is played. */
import { isObject } from '../../base/objects.ts';
import type { Scenario } from '../../run/scenario.ts';

/** The id of the lab in which students write scenarios. It is no `Lab`, because it has no scenarios of its own. */
export const TESTING_LAB = '2T';

/** The maximum number of seeds per scenario. More seeds take longer and show nothing new. */
const SEEDS_MAX = 20;

/** A file without usable scenarios. The message is for the student. */
export class UnusableFile extends Error {}

/**
 * Returns the scenarios that a file exports.
 *
 * @param exported - The result of `import()`.
 * @throws {@link UnusableFile} if there are none, or if one has the wrong shape.
 */
export function scenariosIn(exported: object): readonly Scenario[] {
  const found: unknown = Reflect.get(exported, 'scenarios');
  if (!Array.isArray(found) || found.length === 0) {
    throw new UnusableFile('it must have `export const scenarios: readonly Scenario[] = [ ... ]`');
  }
  const seen = new Set<string>();
  return found.map((scenario: unknown, place) => {
    const problem = isObject(scenario) ? problemOf(scenario) : 'is not an object';
    const named = isObject(scenario) ? nameOf(scenario) : null;
    const who = named ?? `the scenario at position ${place + 1}`;
    if (problem !== null) throw new UnusableFile(`${who} ${problem}`);
    if (seen.has(who)) throw new UnusableFile(`two scenarios have the id ${who}`);
    seen.add(who);
    return scenario as Scenario;
  });
}

function nameOf(scenario: object): string | null {
  const id: unknown = Reflect.get(scenario, 'id');
  return typeof id === 'string' && id !== '' ? id : null;
}

/** The first error in the shape of a scenario. The compiler finds the same errors, but not everybody runs it. */
function problemOf(scenario: object): string | null {
  if (nameOf(scenario) === null) return 'has no id';
  const seeds: unknown = Reflect.get(scenario, 'seeds');
  if (!Number.isInteger(seeds) || Number(seeds) < 1 || Number(seeds) > SEEDS_MAX) {
    return `must have seeds set to an integer from 1 to ${SEEDS_MAX}`;
  }
  if (!Array.isArray(Reflect.get(scenario, 'sometimes'))) return 'has no list `sometimes`';
  const search: unknown = Reflect.get(scenario, 'search');
  if (isObject(search) && 'find' in search)
    return 'has a `search`, but in this lab your own `play` must find the bugs';
  for (const part of ['setup', 'play']) {
    const value: unknown = Reflect.get(scenario, part);
    if (typeof value !== 'function') return `has no function \`${part}\``;
  }
  return null;
}
