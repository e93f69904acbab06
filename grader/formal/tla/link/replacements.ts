/**
 * Finds the replacements with which a module is proved. An extension such as RaftJoint.tla changes rules of Raft.tla by
 * lines such as `Belongs <- JointBelongs` in the `.cfg` files of its models: `JointBelongs` then stands for `Belongs`
 * everywhere. The proof reads the same lines, so that it is about the same algorithm that TLC checks.
 */
import { STANDARD } from '../proof/modules.ts';
import { refuse } from '../proof/symbolic.ts';
import type { Definition } from '../syntax/ast.ts';
import type { Config } from '../syntax/config.ts';
import { familyOf } from '../tlc/models.ts';

/**
 * The definitions in which Raft.tla leaves a choice open. A model may replace them with its own, to have fewer choices.
 * The proof ignores that, because it covers all choices.
 */
const CHOICES = [
  'Remains',
  'Answers',
  'Replications',
  'RetryIndexes',
  'ReplyIndexes',
  'RestartIndexes',
  'Installs',
  'MayDisregard',
  'FirstEntries',
];

/**
 * Other replacements that the proof ignores, and makes no claim about. With them, the models for random walks add
 * pre-votes, and MCThreeCandidates loses old messages.
 */
const OF_MODELS = [
  'VoteCounts <- WideVoteCounts',
  'Step <- StepAndLose',
  'Receive <- ReceiveAndLose',
];

/** Returns the models of a module: for RaftJoint.tla, those whose names begin with `MCJoint`. */
export function modelsOf(link: { readonly model: string }, all: readonly string[]): string[] {
  return [...new Set([link.model, ...all])].filter(
    (name) => name.startsWith('MC') && familyOf(name) === familyOf(link.model),
  );
}

/**
 * Returns the replacements of one definition of the module by another, as a map from the old name to the new one.
 *
 * @param rules - The definitions of the module, and of those that it extends.
 * @param configs - Its models, by file name.
 * @throws SpecError unless all models have the same replacements.
 */
export function replacementsOf(
  rules: readonly Definition[],
  configs: ReadonlyMap<string, Config>,
): Record<string, string> {
  const isRule = (name: string): boolean => rules.some((each) => each.name === name);
  const all = [...configs.values()].flatMap(({ constants }) =>
    constants.flatMap(({ name, to, at }) => {
      // Skip the constants, and the definitions that only the model has.
      if (!isRule(name) && !STANDARD.some((each) => each.name === name)) return [];
      // A line `name = value` names no definition. `by` is then empty, and matches no rule.
      const by = 'definition' in to ? to.definition : '';
      if (isRule(name) && isRule(by)) return [{ name, by, at }];
      if (CHOICES.includes(name) || OF_MODELS.includes(`${name} <- ${by}`)) return [];
      return refuse(
        { at },
        `the proof does not cover this meaning of ${name}; define it in the module, or move this model to models/`,
      );
    }),
  );
  for (const { name, by, at } of all) {
    if (all.some((other) => other.name === by))
      refuse({ at }, `${by} cannot replace ${name}, because it is replaced itself`);
    for (const file of configs.keys()) {
      const isShared = all.some(
        (other) => other.at.file === file && other.name === name && other.by === by,
      );
      if (!isShared)
        refuse({ at }, `${file} lacks ${name} <- ${by}; all models of a module must share it`);
    }
    if (all.some((other) => other.name === name && other.by !== by))
      refuse({ at }, `${name} has two replacements; remove one`);
  }
  return Object.fromEntries(all.map(({ name, by }) => [name, by]));
}
