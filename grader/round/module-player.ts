/** Does the jobs of a round for a lab that judges a TLA+ module. */
import { asDescribed, type RunDescription } from '../grade/jobs.ts';
import type { Lab } from '../run/lab.ts';
import { gradeScenario } from '../run/points.ts';
import type { Scenario } from '../run/scenario.ts';
import type { LabJobs } from './jobs.ts';
import type { JobPlayer } from './player.ts';

/**
 * Judges one exercise on one version of the module, see `grade/worker/describe-exercise.ts`.
 *
 * @param record - Also looks for a run that shows the failure.
 */
export type ExerciseJudge = (scenario: Scenario, record: boolean) => Promise<RunDescription>;

export function modulePlayer(lab: Lab, judge: ExerciseJudge): JobPlayer {
  const scenarioOf = (id: string): Scenario => {
    const scenario = lab.scenarios.find((one) => one.id === id);
    if (scenario === undefined) throw new Error(`lab ${lab.id} has no scenario ${id}`);
    return scenario;
  };
  const handlers: {
    [Kind in keyof LabJobs]: (input: LabJobs[Kind][0]) => Promise<LabJobs[Kind][1]>;
  } = {
    async play({ scenario: id }) {
      const scenario = scenarioOf(id);
      return gradeScenario(scenario, [(await judge(scenario, false)).result]);
    },
    async describe({ scenario: grade, result }) {
      const scenario = scenarioOf(grade.id);
      const described = await judge(scenario, true);
      const [run, { steps, trace }] = [asDescribed(result, described), described];
      return {
        details: { scenario: grade, run, steps, about: scenario.story, replay: null },
        traces: { shortest: null, whole: trace },
      };
    },
    // A module has no runs of its own.
    hash: async () => '',
    playSaved: async () => ({ passed: 0, failed: [], problems: [] }),
    explain: async () => [],
  };
  return { size: 1, do: ({ kind, input }) => handlers[kind](input) };
}
