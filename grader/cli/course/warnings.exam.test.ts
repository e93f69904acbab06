import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../../class/samples.test-helper.ts';
import { IN_TYPESCRIPT } from '../../grade/machine/test-rafts.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

describeSlow('a course with two due dates', () => {
  it('class grade and --check warn, and a missing service needs attention', async () => {
    const [submissions, folder] = [newFolder(), newFolder()];
    const [course, out] = [join(folder, 'course.yaml'), join(folder, 'results')];
    const labs = '{ 2A: { due: 2026-11-30T23:59Z }, 3A: { due: 2026-12-14T23:59Z } }';
    writeFileSync(course, `version: 1\nlabs: ${labs}\nlate: { percentPerDay: 10 }`);
    writeFileSync(join(submissions, 'ada.ts'), IN_TYPESCRIPT);
    const grade = ['class', 'grade', submissions, '--course', course, '--scenario', '2A.1', '3A.1'];
    for (const more of [['--check'], ['--out', out, '--seeds=1']]) {
      const { code, text } = await raftLab(...grade, ...more);
      expect([code, text]).toEqual([0, expect.stringContaining('gradebook results-2A results-3A')]);
    }
    expect(readFileSync(join(out, 'report.html'), 'utf8')).toContain('1 × lab 3A has no kv.ts');
  });
});
