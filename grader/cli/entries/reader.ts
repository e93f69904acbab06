/** The entry point of a reader, the sandboxed process that parses untrusted files. See `grade/reader-messages.ts`. */
import { labs } from '../../../labs/index.ts';
import { classHandlers } from '../../class/intake/reader-tasks.ts';
import { bundling } from '../../grade/bundle-task.ts';
import { serveReader } from '../../grade/reader/serve.ts';
import { traceChecking } from '../../grade/trace-check.ts';
import { traceFileHandlers } from '../../grade/trace-file.ts';

await serveReader([bundling, traceChecking(labs), ...traceFileHandlers, ...classHandlers]);
