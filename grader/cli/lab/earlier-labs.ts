/** Detects when a change for one lab breaks an earlier one. */
import { labs as allLabs } from '../../../labs/index.ts';
import type { Lab } from '../../run/lab.ts';
import { paint, print } from '../common/terminal.ts';
import { type LabRun, playAll } from './play-labs.ts';

/** The maximum number of scenarios that a line names. */
const NAMES_MAX = 4;

/** The scenarios that passed the last time. `--watch` remembers them. */
export type PassedBefore = Set<string>;

/** Plays the labs before the first of `labs`, each scenario with one seed, and prints a line or two about them. */
export async function playEarlierLabs(run: LabRun, passedBefore: PassedBefore): Promise<void> {
  const [first] = run.labs;
  const earlier = allLabs.slice(
    0,
    allLabs.findIndex(({ id }) => id === first?.id),
  );
  const intact: Lab[] = [];
  for (const lab of earlier) {
    // The search of the later lab takes the steps of this one, too.
    const scenarios = lab.scenarios.map(({ search: _, ...scenario }) => scenario);
    const grades = await playAll({ ...lab, scenarios }, run, 1);
    const failed = grades.filter(({ verdict }) => verdict !== 'passed').map(({ id }) => id);
    if (failed.length === 0) intact.push(lab);
    else print([paint('yellow', brokenText(lab, failed, passedBefore))]);
    for (const { id } of grades) {
      if (failed.includes(id)) passedBefore.delete(id);
      else passedBefore.add(id);
    }
  }
  if (intact.length > 0) {
    const names = intact.map(({ id }) => id).join(', ');
    print([`${names}: all scenarios still pass.`]);
  }
}

/** `2A: 37 of 38 passed; 2A.33 fails since your last change.` */
function brokenText(
  { id, scenarios }: Lab,
  failed: readonly string[],
  passedBefore: PassedBefore,
): string {
  const broken = failed.filter((scenario) => passedBefore.has(scenario));
  const named = broken.length > 0 ? broken : failed;
  const names = named.slice(0, NAMES_MAX).join(', ');
  const who = named.length > NAMES_MAX ? `${names} and others` : names;
  const verb = named.length === 1 ? 'fails' : 'fail';
  const since = broken.length > 0 ? ' since your last change' : '';
  const passed = scenarios.length - failed.length;
  return `${id}: ${passed} of ${scenarios.length} passed; ${who} ${verb}${since}.`;
}
