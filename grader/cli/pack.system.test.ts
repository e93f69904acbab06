import { existsSync } from 'node:fs';
import { cp, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { studentRaft } from '../mutants/student.test-helper.ts';
import { unzipped } from '../publish/handout/files.ts';
import { raftLab } from '../testing/run.test-helper.ts';

describe('raft-lab pack', () => {
  it('writes only zip files', async () => {
    const folder = await studentRaft();
    const { code, text } = await raftLab('pack', folder, '--out', join(folder, 'raft.ts'));
    expect(text).toContain('the name must end in .zip.');
    expect(code).toBe(2);
  });

  it('packs nothing if the Raft cannot be loaded', async () => {
    const folder = await studentRaft('syntax');
    const { code, text } = await raftLab('pack', folder, '--out', join(folder, 'raft.zip'));
    expect(text).toMatch(/^error: Nothing was packed\. .* cannot be loaded: election\.ts:\d+: /);
    expect(existsSync(join(folder, 'raft.zip'))).toBe(false);
    expect(code).toBe(2);
  });

  it('packs the Raft alone, and class grade gives it the same points', async () => {
    const folder = await studentRaft('notimer');
    await cp('skeleton/election.test.ts', join(folder, 'election.test.ts'));
    await cp('skeleton/server.test-helper.ts', join(folder, 'server.test-helper.ts'));
    await writeFile(join(folder, 'notes.ts'), 'export {};');
    await studentRaft('typo', join(folder, 'final'));
    const work = await mkdtemp(join(tmpdir(), 'pack-'));
    const zip = join(work, 'class', 'ada.zip');
    const { code, text } = await raftLab('pack', folder, '--lab', '2A', '--out', zip);
    const [, earned] = /^Lab 2A .*: (\d+) of 100 points$/m.exec(text) ?? [];
    expect(Number(earned)).toBeGreaterThan(0);
    expect(text).toContain(`Hand in ${zip}.`);
    expect(code).toBe(1);
    const names = [...unzipped(await readFile(zip)).keys()];
    expect(names).toContain('raft.ts');
    expect(names.filter((name) => /test|notes|final/.test(name))).toEqual([]);

    const results = join(work, 'results');
    const graded = await raftLab(
      'class',
      'grade',
      join(work, 'class'),
      '--lab',
      '2A',
      '--out',
      results,
    );
    expect(graded.text).toMatch(new RegExp(`\\bada\\b.* ${earned} of 100`));
    expect(graded.code).toBe(0);
  });
});
