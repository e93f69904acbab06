/** The messages between the lab page and its workers. */
import type { SpecSource } from '../../formal/conformance/spec-query.ts';
import type { RunJob } from '../../grade/jobs.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import type { SourceFiles } from '../lab-site.ts';

export type WebRequest =
  /**
   * The first message. `inspector` is the script that formats the output of `console`. It comes now, because it must
   * run before the worker freezes the built-in objects.
   */
  | { readonly kind: 'start'; readonly specification: SpecSource; readonly inspector?: string }
  | { readonly kind: 'compile'; readonly files: SourceFiles }
  /**
   * Does a job on the student's compiled code. Without `bundle`, the worker uses the one that it got last. With
   * `announce`, it names each handler before its call, which is slow.
   */
  | {
      readonly kind: 'job';
      readonly job: RunJob;
      readonly bundle?: Bundle;
      readonly announce?: boolean;
    };

export type WebAnswer =
  | { readonly kind: 'done'; readonly output: unknown }
  /**
   * A sign of life during a job. The first one follows the loading of a bundle. `isCopying` is true if the submission
   * has copied many objects since the last sign, which can explain a slow run. `handler` is an announced call.
   */
  | { readonly kind: 'alive'; readonly isCopying: boolean; readonly handler?: string }
  /** `unloadable`: the submission cannot be loaded. `fault`: the kit has a bug. */
  | { readonly kind: 'unloadable' | 'fault'; readonly text: string };
