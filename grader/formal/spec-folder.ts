/**
 * The path of the folder `spec/`, which holds the TLA+ specification. The path is relative to this file. It also works
 * in a built kit, because the bundled code lies two folders below the root as well.
 */
import { fileURLToPath } from 'node:url';

export const SPEC: string = fileURLToPath(new URL('../../spec', import.meta.url));
