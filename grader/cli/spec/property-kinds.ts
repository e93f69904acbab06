/** Says what a failed property means for the safety of a changed Raft. */
import { definitionsOf } from '../../formal/tla/mistakes/expressions.ts';
import type { Module } from '../../formal/tla/syntax/ast.ts';
import { type Job, withoutGoals } from '../../formal/tla/tlc/models.ts';

const INVARIANTS = ['ElectionSafety', 'LogMatching', 'LeaderCompleteness', 'StateMachineSafety'];
const OF_STEPS = 'LeaderAppendOnly';

/** No checker can check this form of Election Safety, which quantifies over all terms. */
export const PROVED = 'OneLeaderEver';
export const PROVED_LINE = `${PROVED} is proved, and no model can check it. To prove it again: npx raft-lab spec prove`;

const MEANINGS = {
  'Figure 3': 'a property of Figure 3, so this Raft is unsafe.',
  helper:
    'a helper, not a property of Figure 3. The safety of the usual Raft rests on it, but a safe idea can break it.',
  duty: 'a duty, not a property of Figure 3. Without it, a cluster can stop making progress.',
  model:
    'a check of the model, not a property of Figure 3. The model adds a step that Raft lacks, or lacks one that Raft has.',
} as const;

export type PropertyKind = keyof typeof MEANINGS;

const BY_NAME: readonly (readonly [PropertyKind, RegExp])[] = [
  ['Figure 3', new RegExp(`^(${[...INVARIANTS, OF_STEPS, 'OneLeaderATerm'].join('|')})$`)],
  ['duty', /^(NobodyIsStuck|SomebodyCanLead|\w+CanBeHandled|FairnessHidesNothing)$/],
  [
    'model',
    /^(Choices(OnlyNarrow|AllowThePaper)|StepsAre(Raft|Steady|Joint|Disk)|IsPrefixIsRight|HistoryIsTrue)$/,
  ],
];

const BY_MODULE: readonly (readonly [PropertyKind, RegExp])[] = [
  ['duty', /^(Duties|MCLiveness)$/],
  ['helper', /^(RaftProperties|JointProperties|MC(Raft|Rules|JointRules|Steady|Disk))$/],
];

/** Returns `null` for a user's own property, and for a model that is not about Raft. */
export function kindOf(property: string, modules: readonly Module[]): PropertyKind | null {
  if (!modules.some(({ name }) => name === 'RaftProperties')) return null;
  const homes = modules.filter((one) => definitionsOf(one).some(({ name }) => name === property));
  const [kind = null] =
    BY_NAME.find(([, names]) => names.test(property)) ??
    BY_MODULE.find(([, names]) => homes.some(({ name }) => names.test(name))) ??
    [];
  return kind;
}

export function kindLine(property: string, kind: PropertyKind): string {
  return `${property} is ${MEANINGS[kind]}`;
}

/** The same model with only the five properties of Figure 3. */
export function withFigure3Alone(job: Job): Job {
  // A list of properties ends at the next keyword, and all keywords are in capitals.
  const lists = /^\s*(INVARIANTS?|PROPERTY|PROPERTIES)\b[\s\S]*?(?=^\s*[A-Z_]{4,}\s|(?![\s\S]))/gm;
  const config = `${job.config.replace(lists, '')}\nINVARIANTS ${INVARIANTS.join(' ')}\nPROPERTY ${OF_STEPS}\n`;
  return withoutGoals({ ...job, config });
}
