/** The hints of the optional labs. They are apart from `index.ts`, so that the lab page can load them late. */
import { diskHints } from './disk.ts';
import type { Hint } from './hint.ts';
import { jointHints } from './joint.ts';
import { serviceHints } from './service.ts';
import { hints as specificationHints } from './specification.ts';
import { steadyHints } from './steady.ts';

export const optionalHints: readonly Hint[] = [
  ...steadyHints,
  ...jointHints,
  ...diskHints,
  ...specificationHints,
  ...serviceHints,
];
