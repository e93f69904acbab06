import { cpSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION, HAS_GO } from '../../testing/go.test-helper.ts';
import {
  archive,
  graded,
  handIn,
  OPTIONS,
  root,
  submission,
  unpackAutograder,
} from './autograder.test-helper.ts';
import { autograderZip } from './autograder.ts';

describeSlow('the autograder', () => {
  unpackAutograder();

  describe('the archive', () => {
    it('is the same each time, and its programs are executable', async () => {
      expect(archive).toEqual(await autograderZip(OPTIONS));
      const bytes = Buffer.from(archive);
      // In the directory at the end of a zip file, 38 bytes into an entry, stand the permissions; 46 bytes into it, the name.
      const modeOf = (name: string): number =>
        bytes.readUInt32LE(bytes.lastIndexOf(name) - 8) >>> 16;
      expect(modeOf('run_autograder')).toBe(0o100755);
      expect(modeOf('settings.sh')).toBe(0o100644);
    });
  });

  describe('run_autograder', () => {
    it.each(HAS_GO ? ['Go'] : [])(
      'grades a Raft in %s beside the untouched skeletons',
      async () => {
        cpSync(GO_SOLUTION, join(submission, 'mine'), { recursive: true });
        cpSync(join(ROOT, 'skeleton'), join(submission, 'skeleton'), { recursive: true });
        expect((await graded()).score).toBe(7);
      },
    );

    it('prefers skeleton/ to a backup, and says so', async () => {
      handIn('skeleton');
      handIn('backup', (election) => `${election}\nthrow new Error();`);
      const { score, output } = await graded();
      expect(score).toBe(7);
      expect(output).toContain('This is the grade of skeleton/raft.ts.');
    });

    it('does not choose between two folders, or follow a link called skeleton', async () => {
      handIn('mine');
      handIn('backup', (election) => `${election}\nthrow new Error();`);
      symlinkSync(join(ROOT, 'reference'), join(submission, 'skeleton'));
      expect(await graded()).toMatchObject({
        score: 0,
        output: expect.stringContaining('found 2 Rafts'),
      });
    });

    it('does not choose between raft.ts and skeleton/raft.ts', async () => {
      handIn('skeleton');
      writeFileSync(join(root, 'submission/raft.ts'), 'export const raft = {};');
      expect((await graded()).output).toContain('found 2 Rafts: raft.ts and skeleton/raft.ts');
    });

    it('shows a leaderboard and earlier submissions', async () => {
      handIn('.');
      const previous = [{ submission_time: '2026-11-01T10:00:00Z', score: '4.5', results: {} }];
      const metadata = join(root, 'submission_metadata.json');
      writeFileSync(metadata, JSON.stringify({ id: 1, previous_submissions: previous }));
      const { output, leaderboard } = await graded();
      rmSync(metadata);
      expect(output).toContain('The best one had 4.5 points, on 2026-11-01T10:00:00Z.');
      expect(leaderboard?.map(({ name }) => name)).toEqual(['Points', 'Messages']);
      expect(leaderboard?.[0]?.value).toBe(7);
      expect(leaderboard?.[1]?.value).toBeGreaterThan(0);
    });
  });
});
