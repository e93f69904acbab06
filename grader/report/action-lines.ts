/** The steps of runs, counted by the actions of the specification. */

type Counts = Readonly<Record<string, number>>;

export function actionLines(actions: Counts): readonly string[] {
  return ['Steps by the action that allows them:', ...countLines(actions)];
}

export function countLines(counts: Counts): readonly string[] {
  return Object.entries(counts).map(([name, count]) => `  ${name}: ${count}`);
}
