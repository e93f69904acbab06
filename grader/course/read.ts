/** Reads a course file. */
import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { parse } from 'yaml';
import type { Lab } from '../run/lab.ts';
import { SAFETY_CAP } from '../run/points.ts';
import type { Course } from './course.ts';

/** @param known - All labs of the kit. */
export async function readCourse(file: string, known: readonly Lab[]): Promise<Course> {
  const data = parse(await readFile(file, 'utf8'));
  const ids = known.map(({ id }) => id).filter((id) => data.labs === undefined || id in data.labs);
  const labs = ids.map((id) => {
    const { title = null, weight = 1, due = null, weights = {}, ...rest } = data.labs?.[id] ?? {};
    const paths: readonly string[] = rest.private ?? [];
    const privateFiles = paths.map((path) => ({ path: resolve(dirname(file), path), place: file }));
    const { drop = [], withheld = 0 } = rest;
    return { id, title, weight, due, weights, drop, privateFiles, withheld };
  });
  const columns = (data.gradebook ?? []).map((one: object) => ({
    points: null,
    labs: ids,
    ...one,
  }));
  return { file, labs, safetyCap: data.safetyCap ?? SAFETY_CAP, late: data.late ?? null, columns };
}
