/** Linked models: `Core.tla` runs beside a model of Raft, and must keep up with it (`spec/Shadow.tla`). */
import { type DefaultJob, needsWalks } from './default-check.ts';
import { type Job, modelJob, withoutChecks } from './models.ts';

/** The action in which Raft waits for Core. */
export const CORE_STEP = 'CoreStep';

/** The models that check the link of a module which `spec prove` does not prove. */
const LINK_MODELS: Readonly<Record<string, readonly string[]>> = {
  Raft: [
    'MCFigure8',
    'MCTour',
    'MCTwoRightChanges',
    'MCSnapshotOverConflict',
    'MCNewcomer',
    'MCChoices',
    'MCWide',
  ],
  RaftJoint: ['MCJoint', 'MCJointWide'],
};

/** The number of walks of each wide model. They are deeper than usual, because Core's steps count too. */
const WALKED: Readonly<Record<string, number>> = { MCWide: 30, MCJointWide: 10 };
const DEPTH = 300;

export const linkModelsOf = (modules: readonly string[]): string[] =>
  modules.flatMap((module) => LINK_MODELS[module] ?? []);

/** Returns the checks of these models, each with Core beside it. */
export async function linkJobs(
  spec: string,
  models: readonly string[],
): Promise<readonly DefaultJob[]> {
  return await Promise.all(
    models.map(async (model) => {
      const behaviours = WALKED[model];
      const walks = behaviours === undefined ? null : { seed: 1, behaviours, depth: DEPTH };
      return { job: linked(await modelJob(spec, model)), walks };
    }),
  );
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
