/** The demo, which fits on one screen. */

import { labs } from '../../../labs/index.ts';
import { mutants } from '../../mutants/mutants.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import { writeKitFile } from '../../output/file.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { fittedReport } from '../../run/report/fitted-report.ts';
import { resultsText } from '../../run/report/results.ts';
import { totals, wrapText } from '../../run/report/terminal.ts';
import { load } from '../../sandbox/load/load.ts';
import { describeFailure, playScenario } from '../../worker/local/in-process.ts';
import { withPicture } from '../common/picture.ts';
import { selectLabs } from '../common/selection.ts';
import { paint, print } from '../common/terminal.ts';
import { gradeFolder } from '../library.ts';
import { inKit } from '../places.ts';

/** A wrong Raft, and a scenario that finds its bug in a few steps. */
const WRONG = { mutant: 'votes-before-it-persists', scenario: '2C.1' };

const COLUMNS = 100;
const DOTS_MAX = 80;

const NEXT = [
  'Next:',
  '  npx raft-lab init ../my-labs      make a folder in which you write your own Raft',
  '  npx raft-lab play reference       drive a cluster in your browser',
  '  npx raft-lab site --serve         read the reference beside the paper and the specification',
];

/** Returns true if the reference has all points and the wrong Raft fails. */
export async function runDemo(): Promise<boolean> {
  const failure = await wrongRaftLines();
  print([...(failure ?? ['The wrong Raft passed. This is a bug in the kit.']), '']);
  const isRight = await showReference();
  print(['', ...NEXT]);
  return isRight && failure !== null;
}

async function showReference(): Promise<boolean> {
  const count = labs.flatMap(({ scenarios }) => scenarios).length;
  const scenariosPerDot = Math.ceil(count / DOTS_MAX);
  print([
    `Grading the reference without the bug: ${count} scenarios on a simulated unreliable network.`,
  ]);
  process.stdout.write('  ');
  let done = 0;
  const grade = await gradeFolder(inKit('reference'), {
    // One line that grows works in a terminal and in a log.
    onScenario: () => {
      done += 1;
      if (done % scenariosPerDot === 0) process.stdout.write('.');
    },
  });
  process.stdout.write('\n');
  print(totals(grade, paint).map((line) => `  ${line}`));
  writeKitFile(inKit('out/reference.json'), resultsText(grade));
  return grade.earned === grade.points;
}

/** The failure report of the wrong Raft; `null` if it passes. */
export async function wrongRaftLines(): Promise<readonly string[] | null> {
  const mutant = mutants.find(({ id }) => id === WRONG.mutant);
  const [lab] = selectLabs({ scenario: [WRONG.scenario] });
  const [scenario] = lab?.scenarios ?? [];
  if (mutant === undefined || lab === undefined || scenario === undefined) return null;
  const subject = load(await codeOf(mutant));
  const submission = { folder: mutant.id, subject, specification: () => null };
  const seeds = 1;
  const [failure] = failuresOf([playScenario(lab, scenario, submission, seeds)]);
  if (failure === undefined) return null;
  const { details, traces } = describeFailure(failure, lab, submission);
  // The wrong Raft has no folder, so no command can play it again.
  const { about: _story, ...told } = { ...details, replay: null };
  // Nobody is graded here, so the report leaves out what the rule costs.
  const { rule } = told.run;
  const run = {
    ...told.run,
    rule: rule && { id: rule.id, sentence: rule.sentence, paper: rule.paper },
  };
  const report = await withPicture({ ...told, run }, traces);
  return [
    ...wrapText(`The reference Raft with one bug. ${mutant.story}`),
    '',
    ...fittedReport(report, { columns: COLUMNS, rows: Infinity }, paint),
  ];
}
