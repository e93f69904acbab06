/** The tasks of a reader other than bundling. */

import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { classHandlers } from '../../class/intake/reader-handlers.ts';
import type { TaskHandler } from '../../grade/reader/serve.ts';
import { traceFileHandlers } from '../../grade/reader/trace-files.ts';
import { traceChecking } from '../../grade/reader/trace-judge.ts';
import { raftLabs } from '../../run/lab.ts';

export const handlers: readonly TaskHandler[] = [
  traceChecking(allLabs, library),
  ...traceFileHandlers(raftLabs(allLabs)),
  ...classHandlers,
];
