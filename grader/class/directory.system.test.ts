import fs, { cpSync, existsSync, readdirSync, renameSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { owning } from './folder-lock.ts';
import { folderNameOf } from './folder-names.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { rescore } from './merge.ts';
import { filesOf, gradingOf, newFolder, writeBroken } from './samples.test-helper.ts';

async function newGrading(): Promise<ClassGrading> {
  const out = join(newFolder(), 'results');
  return gradingOf({ folder: writeBroken(), out, programs: await buildPrograms(), resume: true });
}

it('a grading leaves the folder of another one alone', async () => {
  const grading = await newGrading();
  await owning(grading.out, async () => {
    const before = readdirSync(grading.out);
    await expect(gradeClass(grading)).rejects.toThrow(
      `is in use by another grading (process ${process.pid} on `,
    );
    expect(readdirSync(grading.out)).toEqual(before);
  });
  expect(readdirSync(grading.out)).toEqual([]);
});

it.each(['CON', 'nul.x', 'Com1 .a', 'Bo Li Jr.', 'ada '])('%j gets another folder', (id) => {
  expect(folderNameOf(id)).toMatch(/^[^.]+-[\da-f]{8}$/);
});

it('names stay in the grades, and folders with the names of version 0.4.0 open', async () => {
  const grading = await newGrading();
  const { folder, out } = grading;
  const ids = ['Bo Jr', 'Bo Jr.', 'con'];
  cpSync(join(folder, 'one'), join(folder, 'Bo Jr'), { recursive: true });
  renameSync(join(folder, 'one'), join(folder, 'Bo Jr.'));
  renameSync(join(folder, 'two'), join(folder, 'con'));
  await gradeClass(grading);
  const whole = filesOf(out);
  const names = ids.map(folderNameOf);
  expect(readdirSync(join(out, 'submissions')).sort()).toEqual(names);
  expect(whole['grades.csv']).toMatch(/\nBo Jr,.*\r\nBo Jr\.,.*\r\ncon,/);
  expect(whole['report.html']).toContain(`"submissions/${names[2]}/`);
  const at = (name: string): string => join(out, 'submissions', name);
  for (const id of ids) renameSync(at(folderNameOf(id)), at(id));
  expect(await gradeClass(grading)).toMatchObject({ graded: 0, before: 3 });
  expect(filesOf(out)['report.html']).toContain('"submissions/con/');
  const copy = join(newFolder(), 'copy');
  await rescore(await ResultsDirectory.open(out), copy, {});
  expect(filesOf(copy)).toEqual({ ...whole, 'manifest.json': expect.stringContaining('"path"') });
});

it('a spreadsheet that has grades.csv open costs no grade', async () => {
  const grading = await newGrading();
  const real = fs.renameSync;
  const rename = vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
    if (!`${to}`.endsWith('grades.csv')) return real(from, to);
    // The error of Node.js on Windows.
    throw Object.assign(new Error('operation not permitted'), { code: 'EPERM', syscall: 'rename' });
  });
  syncBuiltinESMExports();
  const refusal = await gradeClass(grading).catch(String);
  rename.mockRestore();
  syncBuiltinESMExports();
  expect(refusal).toMatch(/grades\.csv \(EPERM\).* Close it.* --resume/);
  expect(await gradeClass(grading)).toMatchObject({ graded: 0, before: 2 });
  expect(existsSync(join(grading.out, 'grades.csv'))).toBe(true);
});
