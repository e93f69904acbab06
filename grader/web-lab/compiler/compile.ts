/** Bundles a submission in a browser, where esbuild would be a download of megabytes. */
import { SubmissionError } from '../../run/submission-error.ts';
import type { Bundle } from '../../sandbox/bundle.ts';
import { checked } from '../../sandbox/checked.ts';
import { MAIN_FILE, type SourceFiles } from '../lab-site.ts';
import { link } from './link.ts';
import { modulesFrom } from './module-graph.ts';

/**
 * The counterpart of `bundle` in `sandbox/bundle.ts`. `compile.test.ts` compares the two.
 *
 * @param files - The files of the submission and of the contract.
 * @throws {@link SubmissionError} for a missing `raft.ts`, a syntax error, and forbidden imports or names.
 */
export function compile(files: SourceFiles): Bundle {
  if (!Object.hasOwn(files, MAIN_FILE)) {
    throw new SubmissionError(
      `there is no ${MAIN_FILE}. Add it, with \`export const raft: Raft = { ... }\`.`,
    );
  }
  const { script, sourceMap } = link(modulesFrom(MAIN_FILE, files));
  return { name: 'skeleton', ...checked(script, sourceMap), sourceMap };
}
