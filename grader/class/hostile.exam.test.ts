import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { ResultsDirectory } from './directory.ts';
import { gradeClass } from './grade-class.ts';
import { HOSTILE, handIn, programs, SECRET } from './hostile.test-helper.ts';
import { filesOf, gradingOf, newFolder, writeMutant } from './samples.test-helper.ts';

describeSlow('a class', () => {
  it('hostile submissions change nothing for the others, and learn nothing', async () => {
    const folder = join(newFolder(), 'class');
    handIn(join(folder, 'ada'), {});
    writeMutant(folder, { id: 'zoe', mutant: 'votes-for-everybody' });
    const quiet = join(newFolder(), 'results');
    await gradeClass(gradingOf({ folder, out: quiet, programs }));

    writeFileSync(join(folder, '../secret.txt'), SECRET);
    for (const [id, files] of Object.entries(HOSTILE)) handIn(join(folder, id), files);
    handIn(join(folder, 'link-without-end'), { 'raft.ts': '+// "./contract/data.ts"' });
    const link = join(folder, 'link-without-end/contract/data.ts');
    mkdirSync(dirname(link), { recursive: true });
    rmSync(link, { force: true });
    symlinkSync('/dev/zero', link);
    const long = `${'ü'.repeat(120)}.zip`;
    writeFileSync(join(folder, long), zipSync({ 'raft.ts': new Uint8Array(9) }));

    const out = join(newFolder(), 'results');
    const { faults } = await gradeClass(gradingOf({ folder, out, programs }));
    expect(faults).toEqual([]);
    const all = filesOf(out);
    for (const [name, content] of Object.entries(filesOf(quiet))) {
      if (name.startsWith('submissions/')) expect(all[name]).toBe(content);
    }
    for (const content of Object.values(all)) expect(content).not.toContain('password');
    const stored = await (await ResultsDirectory.open(out)).readAll();
    expect(Object.fromEntries(stored.map(({ id, results }) => [id, results.earned]))).toEqual({
      ada: 7,
      zoe: 4,
      'bomb-beside': 7,
      'bomb-imported': 0,
      'slow-to-parse': 0,
      'many-names': 7,
      'reads-a-secret': 7,
      'quotes-a-secret': 0,
      'link-without-end': 0,
      [stored.at(-1)?.id ?? '']: 0,
    });
  });
});
