/** `raft-lab hint`: explains a scenario without running it. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { Lab } from '../run/lab.ts';
import type { Scenario } from '../run/scenario.ts';
import { paint, print } from './common/terminal.ts';
import { handoutOf } from './places.ts';

const PUPPETS = 'Your code runs on one server only, "the server". The scenario plays its peers.';

export function addHint(program: CommandUnknownOpts): void {
  program
    .command('hint')
    .description('Explain a scenario, and say where to read more.')
    .argument('<scenario>', 'such as 2A.3')
    .action(async (id) => {
      const { selectLabs } = await import('./common/selection.ts');
      for (const lab of selectLabs({ scenario: [id] })) {
        for (const scenario of lab.scenarios) print(await hintLines(lab, scenario));
      }
    });
}

async function hintLines(lab: Lab, scenario: Scenario): Promise<readonly string[]> {
  const { firstStepFor } = await import('../../labs/steps.ts');
  const { wrapText } = await import('../report/terminal.ts');
  const { milestoneClauses } = await import('../run/milestones.ts');
  const { Stream } = await import('../sim/random.ts');
  const { id, name, title, story, sometimes, points, kind } = scenario;
  const { servers, puppets = [] } = scenario.setup(new Stream(id, 'hint'), 1);
  const step = firstStepFor(lab, [id]);
  const handout = handoutOf(lab.id);
  const needs = sometimes.map((milestone) => milestoneClauses[milestone]);
  return [
    paint('bold', `${id} ${name}: ${title}`),
    '',
    ...(servers.length > 1 && puppets.length === servers.length - 1 ? [PUPPETS, ''] : []),
    ...wrapText(story),
    '',
    ...(needs.length === 0
      ? []
      : wrapText(`A run counts only if this happens: ${needs.join('; ')}.`)),
    ...wrapText(
      step === null
        ? `${id} belongs to the last step in ${handout}.`
        : `${id} belongs to step ${step.number} of ${step.of} in ${handout}. ${step.text}`,
    ),
    `${id} tests ${kind}, and is worth ${points} of 100 points.`,
    `To run it: npx raft-lab lab ${lab.id} --test ${id}`,
  ];
}
