/** The mistakes of the census of lab 3, and their first reports. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { loadService } from '../../sandbox/load/load-service.ts';
import { ROOT } from '../../sandbox/root.ts';
import { isServiceScenario } from '../../service/scenario.ts';
import { PICTURED_EVENTS } from '../../viewer/recorder/flight.ts';
import { type AnyService, describeService } from '../../worker/describe/describe-service.ts';
import { playServiceRun } from '../../worker/play-service.ts';
import { allEditsOf, folderOf } from '../mutation-test.ts';
import { allOmissions, scenariosUpTo } from '../omissions.test-helper.ts';
import { asInLab3C, inService } from '../service-edits.ts';
import { hostOf, wrongServices } from '../services.ts';
import { type CensusRow, censusRow, type FirstReport, reportOf } from './census.test-helper.ts';
import type { CodeChange } from './changed-code.test-helper.ts';

/** Later seeds seldom change the first failure, and take most of the time. */
const SEEDS_MAX = 3;

export interface ServiceMistake extends CodeChange {
  readonly id: string;
  /** A step such as `3B-2`, or `3B` for the end of that lab. */
  readonly step: string;
}

export function mutantMistakes(lab: string): readonly ServiceMistake[] {
  return wrongServices
    .filter((mutant) => mutant.lab === lab)
    .map((mutant) => ({
      id: mutant.id,
      step: lab,
      folder: folderOf(mutant),
      right: hostOf(mutant),
      wrong: allEditsOf(mutant),
    }));
}

/** Further model-written mistakes. They differ too little from a wrong service to join its catalogue. */
export function furtherMistakes(lab: string): readonly ServiceMistake[] {
  const edit = inService.client(
    's.leaderId === null ? s.guesses',
    's.leaderId !== null ? s.guesses',
  );
  const mistake = { id: 'same-server-again', step: '3B', folder: join(ROOT, 'reference') };
  return lab === mistake.step
    ? [{ ...mistake, right: asInLab3C, wrong: [...asInLab3C, edit] }]
    : [];
}

/** The omissions of the plain service, each in the step that first has its code. */
export async function omissionMistakes(): Promise<readonly ServiceMistake[]> {
  return (await allOmissions(/^3/))
    .flatMap((versions) => versions.slice(0, 1))
    .map(({ name, step, folder, edit }) => ({
      id: `${step} ${name}`,
      step,
      folder,
      wrong: [edit],
    }));
}

/** Returns `null` if no run fails. */
export async function serviceRowOf(mistake: ServiceMistake): Promise<CensusRow | null> {
  const { id, step, folder, wrong: edits } = mistake;
  const subject = loadService(await bundle(folder, { main: 'kv.ts', edits, isQuoted: true }));
  const report = firstServiceReport(step, subject);
  const text = report?.rows.join('\n') ?? '';
  if (text.includes('Verdict: no progress')) expect.soft(text, id).toMatch(/server +role +term/);
  return report && censusRow(id, report, mistake);
}

/** The report of the first run that fails in the handout's order, without the search; `null` if there is none. */
export function firstServiceReport(step: string, subject: AnyService): FirstReport | null {
  const { lab, scenarios } = scenariosUpTo(step);
  for (const scenario of scenarios.filter(isServiceScenario)) {
    for (let seed = 1; seed <= Math.min(scenario.seeds, SEEDS_MAX); seed++) {
      const choice = { subject, scenario, seed };
      if (playServiceRun(choice, false).verdict === 'passed') continue;
      const described = describeService(choice, { traceUpTo: PICTURED_EVENTS, alive() {} });
      return reportOf(lab, scenario, described);
    }
  }
  return null;
}
