/** The root of the kit. This file must lie two levels below it, like the built code that contains it. */
import { fileURLToPath } from 'node:url';

export const ROOT: string = fileURLToPath(new URL('../../', import.meta.url));
