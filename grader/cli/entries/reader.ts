/** The entry point of a reader, the sandboxed process that parses untrusted files. See `grade/reader-messages.ts`. */

import { labs } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { classHandlers } from '../../class/intake/reader-handlers.ts';
import { bundling } from '../../grade/reader/bundling.ts';
import { serveReader } from '../../grade/reader/serve.ts';
import { traceFileHandlers } from '../../grade/reader/trace-files.ts';
import { traceChecking } from '../../grade/reader/trace-judge.ts';

await serveReader([
  bundling,
  traceChecking(allLabs, library),
  ...traceFileHandlers(labs),
  ...classHandlers,
]);
