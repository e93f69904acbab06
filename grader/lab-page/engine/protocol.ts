/** The messages between the lab page and its workers. */
import type { SpecSource } from '../../formal/conformance/spec-query.ts';
import type { JobBatch } from '../../practice/round/batch.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import type { SourceFiles } from '../lab-site.ts';

export type WebRequest =
  /**
   * The first message. `inspector` is the script that formats the output of `console`. It comes now, because it must
   * run before the worker freezes the built-in objects.
   */
  | { readonly kind: 'start'; readonly specification: SpecSource; readonly inspector?: string }
  | { readonly kind: 'compile'; readonly files: SourceFiles }
  /** Runs jobs on the student's compiled code. Without `bundle`, the worker uses the one that it got last. */
  | { readonly kind: 'jobs'; readonly batch: JobBatch; readonly bundle?: Bundle };

export type WebAnswer =
  | { readonly kind: 'done'; readonly output: unknown }
  /**
   * A sign of life during a batch, with the seed of the current run. `isCopying` is true if the submission has copied
   * many objects since the last sign, which can explain a slow run.
   */
  | { readonly kind: 'alive'; readonly seed: number; readonly isCopying: boolean }
  /** `unloadable`: the submission cannot be loaded. `fault`: the kit has a bug. */
  | { readonly kind: 'unloadable' | 'fault'; readonly text: string };
