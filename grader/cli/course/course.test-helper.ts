import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newFolder } from '../../class/samples.test-helper.ts';

export const text = (path: string): string => readFileSync(path, 'utf8');

/** Writes a course file, and returns the option that names it. */
export function courseWith(lab: string, others = ''): readonly [string, string] {
  const file = join(newFolder(), 'course.yaml');
  writeFileSync(file, `version: 1\nlabs:\n  2A: {${lab}}\n${others}`);
  return ['--course', file];
}
