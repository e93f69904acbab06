import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { lab as lab2A } from '../../../labs/2A/lab.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { files, out, run, text, writeStudentsFolder } from './handout.test-helper.ts';
import { studentsReadme } from './students.ts';

describeSlow('the handout', () => {
  writeStudentsFolder();

  describe("the students' folder", () => {
    it('mentions lab 2T only if it contains it', async () => {
      expect(text('README.md')).toBe(await studentsReadme({ lab2T: true, language: 'typescript' }));
      expect(text('README.md')).toContain('npx raft-lab lab 2T');
      expect(await studentsReadme({ lab2T: false, language: 'typescript' })).not.toContain('2T');
    });
  });

  describe("in the students' folder", () => {
    it('explain names the step of a wrong Raft that the specification forbids', async () => {
      cpSync(join(out, 'solution'), join(out, 'votes-twice'), { recursive: true });
      const election = text('solution/election.ts').replace(
        /const voteFree = .*;/,
        'const voteFree = true;',
      );
      writeFileSync(join(out, 'votes-twice/election.ts'), election);
      const { code, lines } = await run(
        'explain',
        'votes-twice',
        '--scenario',
        '2A.11',
        '--seeds',
        '1',
      );
      expect(lines).toContain('voteGranted: expected false, got true');
      expect(lines).toContain('The specification forbids a step in 1 run.');
      expect(code).toBe(1);
    });

    it('lab 2A passes a correct Raft', async () => {
      const { code, lines } = await run('lab', '2A', '--folder', 'solution');
      const { length } = lab2A.scenarios;
      expect(lines).toContain(`${length} of ${length} scenarios passed.`);
      expect(code).toBe(0);
    });

    it('a trace can be recorded and replayed', async () => {
      const one = ['--scenario', '2A.1', '--seed', '3', '--seeds', '1', '--trace', 'trace.jsonl'];
      await run('grade', 'solution', ...one);
      const { code, lines } = await run('replay', 'trace.jsonl', 'solution');
      expect(lines).toMatch(/^All \d+ events are the same\. Hash: [0-9a-f]{64}$/);
      expect(code).toBe(0);
    });
  });

  describe('an update', () => {
    it('replaces all files but those that students change', async () => {
      const own = [
        'skeleton/raft.ts',
        'skeleton/mine.ts',
        'labs/2T/scenarios.ts',
        'labs/2S/Toy.tla',
        'vitest.config.ts',
        '.vscode/settings.json',
      ];
      const ofTheKit = [
        'skeleton/contract/data.ts',
        'labs/2A/README.md',
        'labs/2A/scenarios.md',
        'grader/engine/raft-lab.mjs',
      ];
      // Only the files of the kit, without those of the other tests.
      for (const name of readdirSync(out)) {
        if (!files.some((file) => file.startsWith(name)))
          rmSync(join(out, name), { recursive: true });
      }
      const before = ofTheKit.map(text);
      for (const file of [...own, ...ofTheKit]) writeFileSync(join(out, file), 'changed');
      const old = ['grader/engine/old.mjs', 'docs/glossary.md'].map((path) => join(out, path));
      for (const path of old) writeFileSync(path, 'of an earlier version');
      rmSync(join(out, 'AGENTS.md'));
      await execa({ cwd: out })`git init`;
      const { code, text: said } = await raftLab('kit', 'students', '--out', out, '--update');
      expect(said).toContain('For lab 2T, it contains');
      expect(said).toContain('plugins: [raftLab()]');
      expect(existsSync(join(out, 'AGENTS.md'))).toBe(false);
      expect(code).toBe(0);
      expect(own.map(text)).toEqual(own.map(() => 'changed'));
      expect(ofTheKit.map(text)).toEqual(before);
      expect(old.filter(existsSync)).toEqual([]);
      const optional = ['Specify.tla', 'kv.ts'].map((name) => join(out, 'skeleton', name));
      expect(optional.filter(existsSync)).toEqual([]);
    });
  });
});
