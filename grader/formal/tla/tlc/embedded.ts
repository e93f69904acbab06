/** Loads a job into the kit's own checker. */
import type { Model } from '../check/model.ts';
import { loadModel, type ModelFiles } from '../load.ts';
import { needsWalks } from './default-check.ts';
import { type Job, moduleFolders, specFile } from './models.ts';
import { withNewActions } from './new-actions.ts';

/** Makes a walk of `MCWide.tla` check the new actions of `Next` in every state. */
const IN_EVERY_STATE = '\nCONSTANT OffersNewAction = TRUE\nACTION_CONSTRAINT FewNewActions\n';

/** Shortens the states of `MCRules.tla`. Its configuration cannot, because TLC before 1.8 refuses ALIAS. */
function aliasOf({ config }: Job): string {
  return /\bRulesReplications\b/.test(config) && !/^ALIAS\b/m.test(config) ? '\nALIAS Shown\n' : '';
}

/** Reads and compiles a job. Throws a `SpecError` if the checker does not support something in it. */
export async function loadJob(
  spec: string,
  job: Job,
  manner: Pick<ModelFiles, 'coverage' | 'kept' | 'stepsOnly'> = {},
): Promise<Model> {
  const following = await withNewActions(spec, job, manner.kept);
  const triesAll = following !== job && needsWalks(job);
  return await loadModel({
    module: specFile(spec, `${job.root}.tla`),
    folders: moduleFolders(spec),
    config: `${job.name}.cfg`,
    configText: following.config + (triesAll ? IN_EVERY_STATE : '') + aliasOf(job),
    modules: following.modules ?? {},
    ...manner,
  });
}
