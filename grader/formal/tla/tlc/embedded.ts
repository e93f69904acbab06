/** Loads a job into the kit's own checker. */
import type { Model } from '../check/model.ts';
import { loadModel, type ModelFiles } from '../load.ts';
import { type Job, moduleFolders, specFile } from './models.ts';
import { withNewActions } from './new-actions.ts';

/** Reads and compiles a job. Throws a `SpecError` if the checker does not support something in it. */
export async function loadJob(
  spec: string,
  job: Job,
  manner: Pick<ModelFiles, 'coverage' | 'kept'> = {},
): Promise<Model> {
  const { modules = {} } = await withNewActions(spec, job, manner.kept);
  return await loadModel({
    module: specFile(spec, `${job.root}.tla`),
    folders: moduleFolders(spec),
    config: `${job.name}.cfg`,
    configText: job.config,
    modules,
    ...manner,
  });
}
