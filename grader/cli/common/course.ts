/** The course that a command obeys. */
import { existsSync } from 'node:fs';
import { labs } from '../../../labs/index.ts';
import type { Course } from '../../course/course.ts';

/**
 * Reads the file of `--course`, or else the course file in the current folder, and says so on standard error.
 *
 * @returns `null` if there is no course file.
 */
export async function findCourse(named: string | undefined): Promise<Course | null> {
  const file = named ?? ['course.yaml', 'course.yml'].find((name) => existsSync(name));
  if (file === undefined) return null;
  const { readCourse } = await import('../../course/read.ts');
  const course = await readCourse(file, labs);
  console.error(`Using ${file}: labs ${course.labs.map(({ id }) => id).join(', ')}.`);
  return course;
}
