/** Finds a run in which a mutant breaks a property, to test and measure the code that explains failures. */
import { readFileSync } from 'node:fs';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import type { Subject } from '../run/subject.ts';
import type { Recording, RunResult } from '../run/verdict.ts';
import type { Bundle } from '../sandbox/bundle.ts';
import { load } from '../sandbox/load.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { codeOf } from './mutation-test.ts';

export interface FailedRun {
  readonly subject: Subject;
  readonly properties: Lab['properties'];
  readonly result: RunResult;
  readonly recording: Recording;
}

const PAGE = new URL('../../docs/mutants.md', import.meta.url);

/** Returns a run in which the mutant breaks a property or one of its handlers crashes; `null` if there is none. */
export async function failedRun(mutant: Mutant): Promise<FailedRun | null> {
  const failed = await clearestRun(mutant);
  return failed !== null && isBroken(failed) ? failed : null;
}

/** Like `failedRun`, but falls back to any other failed run. Prefers runs with short logs. */
export async function clearestRun(mutant: Mutant): Promise<FailedRun | null> {
  const others: FailedRun[] = [];
  for (const failed of failedRuns(mutant, await codeOf(mutant))) {
    if (isBroken(failed) && hasShortLogs(failed)) return failed;
    others.push(failed);
  }
  return others.find(isBroken) ?? others.find(hasShortLogs) ?? others[0] ?? null;
}

/** The first failed run of each scenario that kills the mutant, cheapest scenario first. */
function* failedRuns(mutant: Mutant, code: Bundle): Generator<FailedRun> {
  const lab = labOf(mutant);
  const { properties, scenarios } = lab;
  const subject = load(code);
  const killers = killersOf(mutant);
  for (const id of killers) {
    const scenario = scenarios.find((one) => one.id === id);
    // A search takes seconds, so it is the last resort.
    if (scenario?.search !== undefined && killers.length > 1) continue;
    for (let seed = 1; scenario !== undefined && seed <= scenario.seeds; seed++) {
      const result = play({ scenario, seed, subject, properties, record: true });
      const { verdict, recording } = result;
      if (verdict === 'passed' || recording === null) continue;
      yield { subject, properties, result, recording };
      break;
    }
  }
}

/** True for a crash or a broken property. Only properties blame a server; a scenario's rule may share their ids. */
function isBroken({ result: { rule, server, verdict } }: FailedRun): boolean {
  return (rule !== null && server !== null) || verdict === 'crashed';
}

/** True if all logs stay short enough to read. Even a run with few events can have hundreds of entries. */
function hasShortLogs({ recording }: FailedRun): boolean {
  return recording.events.every((event) => event.kind !== 'step' || event.state.log.length < 100);
}

/** The scenarios that kill a mutant, in the order of docs/mutants.md. */
function killersOf({ id }: Mutant): readonly string[] {
  const row = readFileSync(PAGE, 'utf8')
    .split('\n')
    .find((line) => line.startsWith(`| \`${id}\` |`));
  return row?.split('|').at(-2)?.trim().split(' ') ?? [];
}
