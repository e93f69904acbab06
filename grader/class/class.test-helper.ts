import { join } from 'node:path';
import { beforeAll, expect } from 'vitest';
import { buildPrograms, type Programs } from '../grade/build.ts';
import { ClassError } from './class-error.ts';
import type { Grading } from './compare.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { gradingOf, newFolder, writeClass } from './samples.test-helper.ts';

export let programs: Programs;

export let folder = '';

/** The results of the class. */
export let whole = '';

/** Grades the class, and returns the new results folder. */
export async function graded(change: Partial<ClassGrading>): Promise<string> {
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs, ...change }));
  return out;
}

export async function refusal(run: Promise<unknown>): Promise<string> {
  const error: unknown = await run.catch((thrown) => thrown);
  expect(error).toBeInstanceOf(ClassError);
  return String(error).replace('ClassError: ', '');
}

export const grading = async (name: string, path: string): Promise<Grading> => {
  const directory = await ResultsDirectory.open(path);
  return { name, manifest: directory.manifest, all: await directory.readAll() };
};

export function gradeOnce(): void {
  beforeAll(async () => {
    programs = await buildPrograms();
    folder = writeClass();
    whole = await graded({});
  });
}
