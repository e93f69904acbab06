/**
 * The files that the installed package brings ready-made. A clone makes them from its sources and the reference, which
 * the package does not have.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT } from '../../sandbox/root.ts';

/** The paths in the package's `dist/`. */
export const PREBUILT = {
  /** See `commonFiles`. */
  students: 'prebuilt/students.zip',
  autograder: 'prebuilt/autograder.zip',
  /** See `referenceFingerprints`. */
  fingerprints: 'prebuilt/fingerprints.json',
  /** See `readScripts`. */
  scripts: 'prebuilt/scripts.json.gz',
} as const;

/** True in the installed package; false in a clone, a students' folder and an autograder. */
export const IS_PACKAGE: boolean = existsSync(join(ROOT, PREBUILT.students));

export function readPrebuilt(name: keyof typeof PREBUILT): Promise<Buffer> {
  return readFile(join(ROOT, PREBUILT[name]));
}

/**
 * The file that marks a learner's own folder, which `init` has made without a course. Only there does `lab` tell how to
 * get a model solution. It lies among the built files, so an update by `kit students` removes it.
 */
export const LEARNER_MARK = 'grader/engine/learner.json';
