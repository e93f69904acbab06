/** The private scenarios of a course. */
import { statSync } from 'node:fs';
import { relative } from 'node:path';
import * as library from '../../../labs/scenario-api.ts';
import { type Course, CourseError } from '../../grade/course/course.ts';
import { compilePrivate } from '../../grade/private/compile.ts';
import { withScripts } from '../../grade/private/load.ts';
import { type Lab, supports } from '../../run/lab.ts';
import type { PrivateScript } from '../../run/private-script.ts';

/** Returns the labs with the course's private scenarios after their own. */
export async function withPrivateScenarios(
  labs: readonly Lab[],
  course: Pick<Course, 'labs'>,
): Promise<readonly Lab[]> {
  const scripts: PrivateScript[] = [];
  for (const { id: lab, privateFiles } of course.labs) {
    for (const { path, place } of privateFiles) {
      if (labs.some((one) => one.id === lab && !supports(one, 'private'))) {
        throw new CourseError(
          `${place}: lab ${lab} plays no Raft, so it has no private scenarios.`,
        );
      }
      if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
        const advice = 'A path is relative to the course file.';
        throw new CourseError(`${place}: there is no file ${relative('.', path)}. ${advice}`);
      }
      scripts.push(await compilePrivate({ lab, path }, library));
    }
  }
  return withScripts(labs, scripts, library);
}
