import { appendFile, chmod, readFile, rm, symlink, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';
import {
  builds,
  cache,
  copyKit,
  folder,
  kit,
  raftLab,
  removeAtEnd,
} from '../testing/launcher.test-helper.ts';

describeSlow('raft-lab', () => {
  removeAtEnd();

  describe('the start of raft-lab', () => {
    copyKit();

    it('builds again after a change, also of a file with a time in the future', async () => {
      const source = join(kit, 'grader/cli/doctor.ts');
      const text = await readFile(source, 'utf8');
      await raftLab('--help');
      for (const name of ['NODE.JS', 'Node']) {
        await writeFile(source, text.replace('`Node.js ', `\`${name} `));
        await utimes(source, new Date('2100-01-01'), new Date('2100-01-01'));
        expect(await raftLab('doctor')).toMatch(new RegExp(`^${name} \\d`));
      }
      expect(await builds()).toHaveLength(3);
    });

    it('keeps some old builds for commands that still run', async () => {
      const source = join(kit, 'grader/cli/doctor.ts');
      for (const change of [1, 2, 3, 4]) {
        await appendFile(source, `// ${change}\n`);
        await raftLab('--help');
      }
      expect(await builds()).toHaveLength(5);
    });

    it('runs the sources if it cannot write', async () => {
      await rm(cache, { recursive: true });
      await writeFile(cache, 'not a folder');
      expect(await raftLab('doctor')).toMatch(/^Node(\.js)? \d/);
      await rm(cache);
    });

    it('is an executable that npm ci links for npx', async () => {
      const lock = JSON.parse(await readFile('package-lock.json', 'utf8'));
      expect(lock.packages['node_modules/raft-lab']).toEqual({
        resolved: 'grader/cli',
        link: true,
      });
      const linked = join(folder, 'raft-lab');
      await chmod(join(kit, 'grader/cli/raft-lab.mjs'), 0o755);
      await symlink(join(kit, 'grader/cli/raft-lab.mjs'), linked);
      expect((await execa(linked, ['doctor'])).stdout).toMatch(/^Node(\.js)? \d/);
    });
  });
});
