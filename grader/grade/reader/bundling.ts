/** Compiles a submission. */

import { BUNDLE } from '../bundle-task.ts';
import { bundle } from '../sandbox/bundle.ts';
import { contractNotes } from '../sandbox/contract.ts';
import { handlerOf, type TaskHandler } from './serve.ts';

export const bundling: TaskHandler = handlerOf(BUNDLE, async ({ folder, ...options }) => ({
  bundle: await bundle(folder, options),
  notes: await contractNotes(folder),
}));
