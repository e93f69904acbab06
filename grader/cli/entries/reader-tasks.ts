/** The tasks of a reader other than bundling. */

import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { raftLabs } from '../../run/lab.ts';
import type { TaskHandler } from '../../worker/reader/serve.ts';
import { traceFileHandlers } from '../../worker/reader/trace-files.ts';
import { traceChecking } from '../../worker/reader/trace-judge.ts';
import { classHandlers } from './intake-handlers.ts';

export const handlers: readonly TaskHandler[] = [
  traceChecking(allLabs, library),
  ...traceFileHandlers(raftLabs(allLabs)),
  ...classHandlers,
];
