/** The `describe` blocks of a lab's suite, in the kit and in the students' folder. */

import { pathOf } from '../../practice/round/path.ts';
import type { Lab } from '../../run/lab.ts';
import type { Scenario } from '../../run/scenario.ts';
import { kitText } from './kit-files.ts';

interface SuiteStep {
  /** The heading in the handout, such as `Step 3: Vote`. */
  readonly title: string;
  readonly scenarios: readonly Scenario[];
}

export async function suiteSteps(lab: Lab): Promise<readonly SuiteStep[]> {
  // The text of each heading such as `### Step 3: Vote`.
  const titles = (await kitText(`labs/${lab.id}/README.md`)).match(/(?<=^### )Step \d+: .*/gm);
  const isWholeLab = true;
  return pathOf(lab, isWholeLab).map(({ step, scenarios }) => {
    const number = step?.number ?? 1;
    return { title: titles?.[number - 1] ?? `Step ${number}`, scenarios };
  });
}
