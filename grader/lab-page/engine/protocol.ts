/** The messages between the lab page and its workers. */
import type { SpecSource } from '../../formal/conformance/spec-query.ts';
import type { JobBatch } from '../../practice/round/batch.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import type { SourceFiles } from '../lab-site.ts';

export type WebRequest =
  /** The first message. The inspector's script must run before the built-ins are frozen. */
  | { readonly kind: 'start'; readonly specification: SpecSource; readonly inspector?: string }
  | { readonly kind: 'compile'; readonly files: SourceFiles }
  /** Without a bundle, the batch is for the one before. */
  | { readonly kind: 'jobs'; readonly batch: JobBatch; readonly bundle?: Bundle };

export type WebAnswer =
  | { readonly kind: 'done'; readonly output: unknown }
  | { readonly kind: 'alive'; readonly seed: number; readonly isCopying: boolean }
  /** The submission cannot be loaded, or the kit has a bug. */
  | { readonly kind: 'unloadable' | 'fault'; readonly text: string };
