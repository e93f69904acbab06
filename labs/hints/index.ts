/** The hints of all labs. */
import { everyLabHints } from './every-lab.ts';
import type { Hint } from './hint.ts';

export const hints: readonly Hint[] = [...everyLabHints];
