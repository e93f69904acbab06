/**
 * Decides which course file counts for `convert`. As in `grade --to`, nothing that a student has handed in may set the
 * score for a platform.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { courseFileOf, openOrNull } from '../../class/term.ts';
import type { Grade } from '../../run/points.ts';
import { UsageError } from '../command-line.ts';

const FOR_UPLOADS = 'To grade an upload for a platform, use grade --to.';

/** @throws UsageError if the points depend on a file that the instructor has not named. */
export function refuseTrusted(
  { trusted = [] }: Grade,
  file: string,
  course: string | undefined,
): void {
  if (trusted.includes('wasm')) {
    throw new UsageError(
      `${file} has the points of a WebAssembly module without its source, which earns nothing on a platform. ${FOR_UPLOADS}`,
    );
  }
  if (trusted.includes('course') && course === undefined) {
    throw new UsageError(
      `${file} has the points of a course file that no option named, so a student may have written it. Add --course with your own file. ${FOR_UPLOADS}`,
    );
  }
}

/** Returns the course file of the class whose results have this `result.json`. The instructor has graded with it. */
export async function recordedCourseFile(file: string): Promise<string | undefined> {
  const submissions = join(dirname(file), '..');
  const isOfClass = basename(file) === 'result.json' && basename(submissions) === 'submissions';
  const results = isOfClass ? await openOrNull(join(submissions, '..')) : null;
  const recorded = results === null ? undefined : courseFileOf(results);
  return recorded !== undefined && existsSync(recorded) ? recorded : undefined;
}
