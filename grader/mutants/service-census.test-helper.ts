/** The mistakes of the census of lab 3, and their first failures. */
import { bundle, type Edit } from '../grade/sandbox/bundle.ts';
import { type LoadedService, loadService } from '../grade/sandbox/load-service.ts';
import { playServiceRun, type ServiceRunChoice } from '../grade/worker/play-service.ts';
import { isServiceScenario } from '../service/scenario.ts';
import { changedLines } from './census.test-helper.ts';
import { allEditsOf, folderOf } from './mutation-test.ts';
import { allOmissions, scenariosUpTo } from './omissions.test-helper.ts';
import { hostOf, wrongServices } from './services.ts';

/** Later seeds seldom change the first failure, and take most of the time. */
const SEEDS_MAX = 3;

export interface ServiceMistake {
  readonly id: string;
  /** A step such as `3B-2`, or `3B` for the end of that lab. */
  readonly step: string;
  readonly folder: string;
  readonly edits: readonly Edit[];
  /** The lines of the changed functions. */
  readonly changed: readonly string[];
}

export function mutantMistakes(lab: string): readonly ServiceMistake[] {
  return wrongServices
    .filter((mutant) => mutant.lab === lab)
    .map((mutant) => {
      const [folder, edits] = [folderOf(mutant), allEditsOf(mutant)];
      const changed = changedLines(folder, hostOf(mutant), edits);
      return { id: mutant.id, step: lab, folder, edits, changed };
    });
}

/** The omissions of the plain service, each in the step that first has its code. */
export async function omissionMistakes(): Promise<readonly ServiceMistake[]> {
  return (await allOmissions(/^3/))
    .flatMap((versions) => versions.slice(0, 1))
    .map(({ name, step, folder, edit }) => {
      const changed = changedLines(folder, [], [edit]);
      return { id: `${step} ${name}`, step, folder, edits: [edit], changed };
    });
}

/** The first run that fails in the handout's order, without the search; `null` if there is none. */
export async function firstFailureOf({
  step,
  folder,
  edits,
}: ServiceMistake): Promise<(ServiceRunChoice & { readonly subject: LoadedService }) | null> {
  const subject = loadService(await bundle(folder, { main: 'kv.ts', edits }));
  for (const scenario of scenariosUpTo(step).scenarios.filter(isServiceScenario)) {
    for (let seed = 1; seed <= Math.min(scenario.seeds, SEEDS_MAX); seed++) {
      const choice = { subject, scenario, seed };
      if (playServiceRun(choice, false).verdict !== 'passed') return choice;
    }
  }
  return null;
}
