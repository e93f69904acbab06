/** Bundles a submission in a browser, where esbuild would be a download of megabytes. */

import { RAFT_FILE } from '../../run/lab.ts';
import { kindOfFile, type MainFile } from '../../run/lab-kinds.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { checked } from '../../sandbox/compile/checked.ts';
import type { SourceFiles } from '../lab-site.ts';
import { link } from './link.ts';
import { modulesFrom } from './module-graph.ts';

/**
 * The counterpart of `bundle` in `sandbox/compile/bundle.ts`. `compile.exam.test.ts` compares the two.
 *
 * @param files - The files of the submission and of the contract.
 * @throws {@link SubmissionError} for a missing main file, a syntax error, and forbidden imports or names.
 */
export function compile(files: SourceFiles, main: MainFile = RAFT_FILE): Bundle {
  if (!Object.hasOwn(files, main)) {
    throw new SubmissionError(`there is no ${main}. Add it, with ${kindOfFile(main).exports}.`);
  }
  const { script, sourceMap } = link(modulesFrom(main, files));
  // A bundle is named after its folder. The page has no folders, so it uses the name of the one that students edit.
  return { name: 'skeleton', ...checked(script, sourceMap), sourceMap, sources: files };
}
