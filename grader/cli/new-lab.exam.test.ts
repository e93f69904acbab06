import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { copyOfKit } from '../testing/kit-copy.test-helper.ts';

const { kit, raftLab } = copyOfKit();

describeSlow('a contributor', () => {
  describe('a lab 9Z, added by one folder and one entry, works with', () => {
    beforeAll(() => {
      const guide = readFileSync('docs/contributors/contributing.md', 'utf8');
      const [, code = ''] = /## Add a lab\n.*?```ts\n(.*?)```/s.exec(guide) ?? [];
      mkdirSync(join(kit, 'labs/9Z'));
      writeFileSync(join(kit, 'labs/9Z/lab.ts'), code);
      writeFileSync(join(kit, 'labs/9Z/README.md'), '# Lab 9Z\n');
      const index = readFileSync('labs/index.ts', 'utf8').replace('];', ', lab9Z];');
      writeFileSync(
        join(kit, 'labs/index.ts'),
        `${index}import { lab as lab9Z } from './9Z/lab.ts';\n`,
      );
      cpSync('reference', join(kit, 'class/ada'), { recursive: true });
    });

    it('lab and hint', async () => {
      const text = await raftLab('lab 9z');
      expect(text).toContain('Next step, 1 of 2 in labs/9Z/README.md');
      expect(await raftLab('hint 9Z.1')).toContain('belongs to step 1 of 2');
      expect(await raftLab('lab 9Z --folder reference --test 9Z.1')).toMatch(
        /1 of 1 scenario passed.*exit code 0/s,
      );
    });

    it('grade and convert', async () => {
      const text = await raftLab('grade reference --lab 9Z --json grade.json');
      expect(text).toContain('Lab 9Z Seven servers: 100 of 100 points');
      expect(await raftLab('convert grade.json --to junit')).toMatch(/9Z\.1.*exit code 0/s);
    });

    it('search, which takes the steps of its features', async () => {
      const text = await raftLab('search reference --lab 9Z --seconds 1');
      expect(text).toMatch(/rules of lab 9Z.*exit code 0/s);
      // Without the feature "crashes", no server restarts.
      const worlds = await raftLab('search reference --lab 9Z --exhaustive --seconds 3');
      expect(worlds).toContain('1 server, 2 terms, 2 commands and 0 restarts');
    });

    it('class', async () => {
      expect(await raftLab('class grade class --lab 9Z')).toContain('exit code 0');
      const policy = { version: 1, graceMinutes: 0, freeDays: 0, percentPerDay: 10, daysMax: 5 };
      const due = { '9Z': '2026-11-30T12:00:00Z' };
      writeFileSync(join(kit, 'policy.json'), JSON.stringify({ ...policy, due }));
      writeFileSync(join(kit, 'times.csv'), 'ada,2026-12-01T11:00:00Z\n');
      const text = await raftLab(
        'class gradebook results --late policy.json --submitted times.csv',
      );
      expect(text).toMatch(/9Z.*\nada,.*\b90\b.*exit code 0/s);
    });

    it('kit students', async () => {
      expect(await raftLab('kit students --out students')).toContain('exit code 0');
      expect(existsSync(join(kit, 'students/labs/9Z/README.md'))).toBe(true);
      const text = await raftLab('grade reference --lab 9Z', 'students/grader/engine/raft-lab.mjs');
      expect(text).toContain('Lab 9Z Seven servers: 100 of 100 points');
    });
  });
});
