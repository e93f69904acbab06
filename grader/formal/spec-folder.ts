/** The folder of the specification. This file must lie two levels below the kit's root, like the built code. */
import { fileURLToPath } from 'node:url';

export const SPEC: string = fileURLToPath(new URL('../../spec', import.meta.url));
