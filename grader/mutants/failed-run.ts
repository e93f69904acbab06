/** Finds a run in which a mutant breaks a property, to test and measure the code that explains failures. */

import { wholeRuleOf } from '../checkers/index.ts';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Subject } from '../run/subject.ts';
import type { Recording, RunResult } from '../run/verdict.ts';
import { load } from '../sandbox/load/load.ts';
import { killersFirst, recordedKills } from './killers.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { codeOf } from './mutation-test.ts';

export interface FailedRun {
  readonly subject: Subject;
  readonly properties: Lab['properties'];
  readonly result: RunResult;
  readonly recording: Recording;
}

/**
 * Returns a run in which the mutant breaks a property or one of its handlers crashes; `null` if there is none.
 *
 * @param kills - The scenarios to try first. A test passes its own, so that no record changes its run.
 */
export async function failedRun(
  mutant: Mutant,
  kills = recordedKills(mutant),
): Promise<FailedRun | null> {
  const failed = await clearestRun(mutant, kills);
  return failed !== null && crashedOrBrokeProperty(failed) ? failed : null;
}

/**
 * Returns the failed run of a mutant that is easiest to explain; `null` if no scenario fails.
 *
 * The best run crashes or breaks a property, has short logs, and can be shortened well. The first such run is returned
 * at once. The other failed runs are kept as fallbacks. The mutant's recorded kills only save work: they tell which
 * scenarios to try first, and which ones will probably give nothing better.
 */
export async function clearestRun(
  mutant: Mutant,
  kills = recordedKills(mutant),
): Promise<FailedRun | null> {
  const { properties } = labOf(mutant);
  const subject = load(await codeOf(mutant));
  const { causes, killers } = kills;
  // Without a record, assume that the mutant can crash or break a property.
  const breaksProperty =
    causes.length === 0 ||
    causes.includes('crashed') ||
    causes.some((cause) => properties.some(({ id }) => id === wholeRuleOf(cause)));
  const fallbacks: FailedRun[] = [];
  // A search takes seconds, so it is the last resort, unless the mutant has only one killer.
  const isSlow = ({ search }: Scenario) => search !== undefined && killers.length !== 1;
  const ordered = killersFirst(mutant, kills);
  const slowLast = [...ordered.filter((scenario) => !isSlow(scenario)), ...ordered.filter(isSlow)];
  for (const scenario of slowLast) {
    if (isSlow(scenario) && fallbacks.some(shrinksWell)) break;

    // Once a run has failed as the record says, trust the record, and skip the scenarios that are no killers.
    const isAsRecorded = breaksProperty
      ? fallbacks.some(crashedOrBrokeProperty)
      : fallbacks.length > 0;
    const isNoKiller = killers.length > 0 && !killers.includes(scenario.id);
    if (isAsRecorded && isNoKiller) continue;

    // If the record has no broken property, a fallback with short logs is good enough. But the record does not cover
    // a scenario that only the specification judges, so that one may still break a property.
    const mayBreakProperty = breaksProperty || scenario.isSpecified === true;
    if (!mayBreakProperty && fallbacks.some(hasShortLogs)) continue;

    const failed = firstFailedRun(scenario, { subject, properties });
    if (failed === null) continue;
    if (crashedOrBrokeProperty(failed) && hasShortLogs(failed) && shrinksWell(failed))
      return failed;
    fallbacks.push(failed);
  }
  return (
    fallbacks.find(crashedOrBrokeProperty) ?? fallbacks.find(hasShortLogs) ?? fallbacks[0] ?? null
  );
}

function firstFailedRun(
  scenario: Scenario,
  judged: Pick<FailedRun, 'subject' | 'properties'>,
): FailedRun | null {
  for (let seed = 1; seed <= scenario.seeds; seed++) {
    const result = play({ ...judged, scenario, seed, record: true });
    const { verdict, recording } = result;
    if (verdict !== 'passed' && recording !== null) return { ...judged, result, recording };
  }
  return null;
}

/**
 * True if a handler crashed or a property was broken, and false for a scenario's own rule. The id of the rule cannot
 * tell the two apart, but only a property blames a handler.
 */
function crashedOrBrokeProperty({ result: { rule, handler, verdict } }: FailedRun): boolean {
  return (rule !== null && handler !== null) || verdict === 'crashed';
}

/** True if all logs stay short enough to read. Even a run with few events can have hundreds of entries. */
function hasShortLogs({ recording }: FailedRun): boolean {
  return recording.events.every((event) => event.kind !== 'step' || event.state.log.length < 100);
}

/**
 * True if the run can probably be shortened to a few steps. A long run with puppets cannot, because each of their
 * messages depends on an earlier one.
 */
function shrinksWell({ recording: { run, events } }: FailedRun): boolean {
  return run.puppets.length === 0 || events.length < 2_000;
}
