/** Linked models: `Core.tla` runs beside a model of Raft, and must keep up with it (`spec/Shadow.tla`). */
import { type DefaultJob, needsWalks } from './default-check.ts';
import { type Job, modelJob, withoutChecks } from './models.ts';

/** The action in which Raft waits for Core. */
export const CORE_STEP = 'CoreStep';

/** The models that compare rules and evaluate assumptions. They need no link. */
const UNLINKED: readonly string[] = ['MCLogs', 'MCRules', 'MCJointRules'];

const SEARCHED: readonly string[] = [
  'MCFigure8',
  'MCTour',
  'MCTwoRightChanges',
  'MCSnapshotOverConflict',
  'MCNewcomer',
  'MCChoices',
  'MCJoint',
];

/** The number of walks of each model. They are deeper than usual, because Core's steps count too. */
const WALKED: Readonly<Record<string, number>> = { MCWide: 30, MCJointWide: 10 };
const DEPTH = 300;

/** The models that {@link linkJobs} reads. */
export const LINK_MODELS: readonly string[] = [...UNLINKED, ...SEARCHED, ...Object.keys(WALKED)];

/** Returns the checks that connect the proof with `Raft.tla` and `RaftJoint.tla`. */
export async function linkJobs(spec: string): Promise<readonly DefaultJob[]> {
  const link = async (model: string): Promise<Job> => linked(await modelJob(spec, model));
  return await Promise.all([
    ...UNLINKED.map(async (model) => ({ job: await modelJob(spec, model), walks: null })),
    ...SEARCHED.map(async (model) => ({ job: await link(model), walks: null })),
    ...Object.entries(WALKED).map(async ([model, behaviours]) => ({
      job: await link(model),
      walks: { seed: 1, behaviours, depth: DEPTH },
    })),
  ]);
}

/** `LinkedFigure8` for `MCFigure8`. */
export function linkedName(name: string): string {
  return name.replace(/^(MC)?/, 'Linked');
}

/** True if a job takes the steps of `MCRaft.tla` or of `MCWide.tla`. */
export function canBeLinked({ config }: Job): boolean {
  return /^SPECIFICATION (MC|Wide)Spec$/m.test(config) && /\bMayStand\b/.test(config);
}

/** Adds Core to a model or a weakening. The result checks only `CoreKeepsUp`, and the goals of the model. */
export function linked(job: Job): Job {
  const root = linkedName(job.name);
  const [spec, init, next, vars] = needsWalks(job)
    ? ['LinkedWideSpec', 'MCInit /\\ connected = Server', 'WideNext', '<<mcVars, connected>>']
    : ['LinkedSpec', 'MCInit', 'MCNext', 'mcVars'];
  const view = /^VIEW (\w+)/m.exec(job.config)?.[1] ?? vars;
  const text = String.raw`---- MODULE ${root} ----
EXTENDS ${job.root}, Shadow
RaftStep == IsLevel /\ ${next} /\ UNCHANGED coreVars
${CORE_STEP} == ~IsLevel /\ UNCHANGED ${vars} /\ CatchUp
${spec} == ${init} /\ C!Init /\ [][RaftStep \/ ${CORE_STEP}]_<<${vars}, coreVars>>
LinkedView == <<${view}, CoreView>>
====
`;
  const config = withoutChecks(job.config)
    .replace(/^(INVARIANT|PROPERTY) .*\n/gm, '')
    .replace(/^SPECIFICATION .*/m, `SPECIFICATION ${spec}`)
    .replace(/^VIEW .*/m, 'VIEW LinkedView');
  const modules = { ...job.modules, [`${root}.tla`]: text };
  return { name: root, root, config: `${config}INVARIANTS\n    CoreKeepsUp\n`, modules };
}
