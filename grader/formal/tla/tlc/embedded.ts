/** Loads a job into the kit's own checker. */
import type { Model } from '../check/model.ts';
import { loadModel, type ModelFiles } from '../load.ts';
import { needsWalks } from './default-check.ts';
import { type Job, moduleFolders, specFile } from './models.ts';
import { withNewActions } from './new-actions.ts';

/** Makes a walk of `MCWide.tla` check the new actions of `Next` in every state. */
const IN_EVERY_STATE = '\nCONSTANT OffersNewAction = TRUE\nACTION_CONSTRAINT FewNewActions\n';

/** Reads and compiles a job. Throws a `SpecError` if the checker does not support something in it. */
export async function loadJob(
  spec: string,
  job: Job,
  manner: Pick<ModelFiles, 'coverage' | 'kept'> = {},
): Promise<Model> {
  const following = await withNewActions(spec, job, manner.kept);
  const triesAll = following !== job && needsWalks(job);
  return await loadModel({
    module: specFile(spec, `${job.root}.tla`),
    folders: moduleFolders(spec),
    config: `${job.name}.cfg`,
    configText: triesAll ? job.config + IN_EVERY_STATE : job.config,
    modules: following.modules ?? {},
    ...manner,
  });
}
