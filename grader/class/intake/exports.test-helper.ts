/** Writes and reads the exports of course platforms, for tests. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8 } from 'fflate';
import { newFolder } from '../samples.test-helper.ts';
import { type ClassSource, findCohort } from './cohort.ts';
import { openFiles } from './open-files.ts';
import { type Files, zip } from './shapes.test-helper.ts';

export function fileOf(name: string, text: string): Files {
  return { [name]: strToU8(text) };
}

export function zipped(name: string, files: Files): string {
  const path = join(newFolder(), name);
  writeFileSync(path, zip(files));
  return path;
}

/** Describes each submission: who handed it in, when, and the Raft or the problem of each attempt. */
export async function read(folder: string, change: Partial<ClassSource> = {}) {
  const { submissions, remarks, close } = await findCohort({
    folder,
    list: null,
    attempt: 'last',
    ...change,
  });
  const all: unknown[] = [];
  for (const { attempts, exported: _, canvasFile: __, ...submission } of submissions) {
    const { clone: _clone, storedAttempts: _stored, ...one } = submission;
    const { submitted = null, isLate = null } = attempts.at(-1) ?? {};
    const rafts: string[] = [];
    for (const attempt of attempts) {
      const { code, problem } = await openFiles(attempt.files, new Set());
      const [, found = ''] = /'(.*)'/.exec(`${code.get('raft.ts')}`) ?? [];
      rafts.push(problem?.reason ?? found);
    }
    const when = submitted === null ? {} : { submitted };
    const late = isLate === null ? {} : { isLate };
    all.push({ ...one, ...when, ...late, rafts });
  }
  close();
  return { all, remarks };
}
