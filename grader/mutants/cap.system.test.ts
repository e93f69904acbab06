import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { gradeLab } from '../run/points.ts';
import { failureText } from '../run/report/failure-text.ts';
import { hintsFor } from '../student/round/hints.ts';
import { graderOf, safeHabits } from './cap.test-helper.ts';

it.each([
  ['ignores-below-commit', '2B.17', 'handles-whole-request'],
  ['ignores-below-commit', '2B.63', 'match-index-as-shown'],
  ['ignores-below-commit-and-acknowledges-it', '2C.16', 'handles-whole-request'],
  ['ignores-below-commit-and-acknowledges-it', '2D.12', 'handles-whole-request'],
] as const)('%s fails %s without a cap, and is told why', async (habit, id, rule) => {
  const lab = labWith(labs, id);
  const scenario = (await graderOf(safeHabits[habit], lab))(scenarioIn(labs, id), 1);
  const run = scenario.violation ?? expect.fail('no rule was broken');
  expect(run.rule?.id).toBe(rule);
  expect(gradeLab(lab, [scenario]).cap).toBe(null);
  const why = /loses no data, so it does not cap.*below commitIndex.*scripted leaders/;
  expect(failureText({ scenario, run, replay: null }).join('\n')).toMatch(why);
  expect(hintsFor(rule)[0]?.join('\n')).toMatch(why);
});
