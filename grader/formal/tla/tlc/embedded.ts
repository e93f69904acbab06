/** Loads a job, which is a root module with its configuration, into the kit's own model checker. */
import type { Model } from '../check/model.ts';
import { loadModel, loadOutline, type ModelFiles } from '../load.ts';
import type { Module } from '../syntax/ast.ts';
import type { ModelOutline } from '../verdict/outline.ts';
import { needsWalks } from './default-check.ts';
import { drawsStories, type Job, moduleFolders, specFile } from './models.ts';
import { withNewActions } from './new-actions.ts';

/**
 * Lines for the configuration of a random walk, if a user has added actions to `Next` (see `new-actions.ts`). With
 * them, the walk checks the new actions in every state, but still takes them only now and then.
 */
const IN_EVERY_STATE = '\nCONSTANT OffersNewAction = TRUE\nACTION_CONSTRAINT FewNewActions\n';

/**
 * Returns the line that makes a counterexample of `MCRules.tla` print shorter states; nothing for other models. The
 * line is not in the `.cfg` file, because TLC before 1.8 refuses ALIAS.
 */
function aliasOf({ config }: Job): string {
  const usesRules = /\bRulesReplications\b/.test(config);
  const hasAlias = /^ALIAS\b/m.test(config);
  return usesRules && !hasAlias ? '\nALIAS Shown\n' : '';
}

/** Reads and compiles a job. Throws a `SpecError` if the checker does not support something in it. */
export async function loadJob(
  spec: string,
  job: Job,
  options: Pick<ModelFiles, 'coverage' | 'kept' | 'stepsOnly'> = {},
): Promise<Model> {
  const extended = await withNewActions(spec, job, options.kept);
  const walksWithNewActions = extended !== job && needsWalks(job) && !drawsStories(job);
  const config = extended.config + (walksWithNewActions ? IN_EVERY_STATE : '') + aliasOf(job);
  return await loadModel({ ...filesOf(spec, { ...extended, config }), ...options });
}

/**
 * Reads what a job asks for, as its configuration is written.
 *
 * @throws SpecError if a module has a syntax error, if the configuration has an entry without effect,
 *   or if the translation of a PlusCal algorithm is out of date.
 */
export async function jobOutline(spec: string, job: Job): Promise<ModelOutline> {
  // The folder in which the parsed modules are cached.
  const kept = process.env['RAFT_LAB_BUILT'];
  const outline = await loadOutline({ ...filesOf(spec, job), ...(kept !== undefined && { kept }) });
  const translations: Module[] = [];
  for (const module of outline.translations) {
    const { confirmTranslation } = await import('./translation.ts');
    if (!(await confirmTranslation(module))) translations.push(module);
  }
  return { ...outline, translations };
}

function filesOf(spec: string, { name, root, config, modules = {} }: Job): ModelFiles {
  return {
    module: specFile(spec, `${root}.tla`),
    folders: moduleFolders(spec),
    config: `${name}.cfg`,
    configText: config,
    modules,
  };
}
