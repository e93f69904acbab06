/** The steps of runs, counted by the actions of the specification. */

type StepCounts = Readonly<Record<string, number>>;

export function actionLines(actions: StepCounts): readonly string[] {
  return ['Steps by the action that allows them:', ...countLines(actions)];
}

export function countLines(counts: StepCounts): readonly string[] {
  return Object.entries(counts).map(([name, count]) => `  ${name}: ${count}`);
}
