/** The steps of runs, counted by the actions of the specification. */

type ActionCounts = Readonly<Record<string, number>>;

export function actionLines(actions: ActionCounts): readonly string[] {
  return ['Steps by the action that allows them:', ...countLines(actions)];
}

export function countLines(counts: ActionCounts): readonly string[] {
  return Object.entries(counts).map(([name, count]) => `  ${name}: ${count}`);
}
