/**
 * The test subjects of lab 2T: the Rafts on which students run their own scenarios. The scenarios should expose the
 * wrong ones and must not reject the correct ones.
 *
 * The subjects are plain data. `publish/handout/lab-2t/subjects.ts` makes them from the model solution of lab 2B.
 * Students get them as one file of minified code.
 */

import { type FileContent, readJson } from '../../base/saved-json.ts';
import type { Feature } from '../../run/lab.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';

export interface TestSubject {
  readonly id: string;
  readonly kind: 'right' | 'wrong';
  /** Its bug, or how a correct Raft differs from the model solution. */
  readonly story: string;
  readonly bundle: Bundle;
  /** See {@link CorrectRaft.lacks}. */
  readonly lacks?: Feature;
}

/** A correct Raft, whose code is compiled when it is needed. */
export interface CorrectRaft {
  readonly id: string;
  /** It is correct only for the labs without this feature. */
  readonly lacks?: Feature | undefined;
  /** True if it plays only labs 2F and 2G, and false if it plays only the others. By default, it plays all. */
  readonly isExtended?: boolean;
  /** True for a Raft of lab 2H, which plays no other lab. */
  readonly hasSlowDisk?: boolean;
  code(): Promise<CompiledCode>;
}

/** All Rafts, the correct ones first. */
export interface TestSubjects {
  readonly version: 1;
  readonly rafts: readonly TestSubject[];
}

export function subjectsText(subjects: TestSubjects): string {
  return `${JSON.stringify(subjects)}\n`;
}

/** Parses a file of test subjects. Returns `null` if it is damaged, or has another version. */
export function readSubjects(content: FileContent): TestSubjects | null {
  try {
    const subjects = readJson(content);
    return areSubjects(subjects) ? subjects : null;
  } catch {
    return null;
  }
}

function areSubjects(value: unknown): value is TestSubjects {
  if (typeof value !== 'object' || value === null) return false;
  const { version, rafts } = value as Partial<TestSubjects>;
  return version === 1 && Array.isArray(rafts) && rafts.length > 0;
}
