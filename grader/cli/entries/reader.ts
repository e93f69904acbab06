/** The entry point of a reader, the sandboxed process that parses untrusted files. See `grade/reader-messages.ts`. */

import { bundling } from '../../worker/reader/bundling.ts';
import { serveReader } from '../../worker/reader/serve.ts';

await serveReader([bundling], async () => (await import('./reader-tasks.ts')).handlers);
