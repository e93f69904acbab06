/** Compiles a submission. */

import { BUNDLE } from '../../grade/bundle-task.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { contractNotes } from '../../sandbox/files/contract.ts';
import { handlerOf, type TaskHandler } from './serve.ts';

export const bundling: TaskHandler = handlerOf(BUNDLE, async ({ folder, ...options }) => ({
  bundle: await bundle(folder, options),
  notes: await contractNotes(folder),
}));
