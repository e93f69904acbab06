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
  return failed !== null && isBroken(failed) ? failed : null;
}

/** Like `failedRun`, but falls back to any other failed run. Prefers runs with short logs. */
export async function clearestRun(
  mutant: Mutant,
  kills = recordedKills(mutant),
): Promise<FailedRun | null> {
  const { properties } = labOf(mutant);
  const subject = load(await codeOf(mutant));
  const { causes, killers } = kills;
  const breaksProperty =
    causes.length === 0 ||
    causes.includes('crashed') ||
    causes.some((cause) => properties.some(({ id }) => id === wholeRuleOf(cause)));
  const others: FailedRun[] = [];
  const isSlow = ({ search }: Scenario) => search !== undefined && killers.length !== 1;
  const ordered = killersFirst(mutant, kills);
  // A search takes seconds, so it is the last resort.
  for (const scenario of [...ordered.filter((one) => !isSlow(one)), ...ordered.filter(isSlow)]) {
    if (isSlow(scenario) && others.some(shrinksWell)) break;
    // The other scenarios are played if the killers do not fail as recorded.
    const isAsRecorded = breaksProperty ? others.some(isBroken) : others.length > 0;
    if (isAsRecorded && killers.length > 0 && !killers.includes(scenario.id)) continue;
    // The record lists the broken properties of all scenarios but those that only the specification judges.
    const mayBeBroken = breaksProperty || scenario.isSpecified === true;
    if (!mayBeBroken && others.some(hasShortLogs)) continue;
    const failed = firstFailedRun(scenario, { subject, properties });
    if (failed === null) continue;
    if (isBroken(failed) && hasShortLogs(failed) && shrinksWell(failed)) return failed;
    others.push(failed);
  }
  return others.find(isBroken) ?? others.find(hasShortLogs) ?? others[0] ?? null;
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

/** True for a crash or a broken property. Only properties blame a handler; a scenario's rule may share their ids. */
function isBroken({ result: { rule, handler, verdict } }: FailedRun): boolean {
  return (rule !== null && handler !== null) || verdict === 'crashed';
}

/** True if all logs stay short enough to read. Even a run with few events can have hundreds of entries. */
function hasShortLogs({ recording }: FailedRun): boolean {
  return recording.events.every((event) => event.kind !== 'step' || event.state.log.length < 100);
}

/** False for a long run with puppets. Each of their messages depends on an earlier one, so few steps can be left out. */
function shrinksWell({ recording: { run, events } }: FailedRun): boolean {
  return run.puppets.length === 0 || events.length < 2_000;
}
