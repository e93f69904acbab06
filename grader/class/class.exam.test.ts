import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PLAIN } from '../mutants/mutant.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import {
  folder,
  graded,
  gradeOnce,
  grading,
  programs,
  refusal,
  whole,
} from './class.test-helper.ts';
import { compare } from './compare.ts';
import { ResultsDirectory } from './directory.ts';
import { gradeClass } from './grade-class.ts';
import { merge } from './merge.ts';
import {
  filesOf,
  gradingOf,
  newFolder,
  writeBroken,
  writeClass,
  writeMutant,
} from './samples.test-helper.ts';

describeSlow('a class', () => {
  gradeOnce();

  it('the last or the best of several attempts counts', async () => {
    const attempts = newFolder();
    // Loose files have no folder `extensions`.
    const whole = readFileSync(join(folder, 'ada/raft.ts'), 'utf8');
    const plain = PLAIN.reduce((text, { find, replace }) => text.replace(find, replace), whole);
    writeFileSync(join(attempts, 'ada_1_10_raft.ts'), plain);
    for (const name of readdirSync(join(folder, 'ada')).filter((one) => one.endsWith('.ts'))) {
      if (name !== 'raft.ts') cpSync(join(folder, 'ada', name), join(attempts, `ada_1_11_${name}`));
    }
    writeFileSync(join(attempts, 'ada_1_12_raft-1.ts'), 'export const raft = {');
    const earned = async (attempt: 'last' | 'best'): Promise<readonly number[]> => {
      const directory = await ResultsDirectory.open(await graded({ folder: attempts, attempt }));
      return (await directory.readAll()).map(({ results }) => results.earned);
    };
    expect(await earned('last')).toEqual([0]);
    expect(await earned('best')).toEqual([7]);
  });

  it('a grading that was interrupted at its start can be resumed', async () => {
    const broken = writeBroken();
    const first = await graded({ folder: broken });
    for (const names of [[], ['.unfinished-file'], ['manifest.json']]) {
      const out = newFolder();
      for (const name of names) cpSync(join(first, 'manifest.json'), join(out, name));
      await gradeClass(gradingOf({ folder: broken, out, programs, resume: true }));
      expect(filesOf(out)).toEqual(filesOf(first));
    }
    // The manifest is written first. Without it, the folder could not be resumed.
    const out = newFolder();
    mkdirSync(join(out, '.unfinished-file'));
    const begun = gradeClass(gradingOf({ folder: broken, out, programs }));
    await expect(begun).rejects.toThrow('EISDIR');
    expect(readdirSync(out)).toEqual(['.unfinished-file']);
  });

  describe('shards', () => {
    const shards = (of: number): Promise<readonly string[]> =>
      Promise.all(
        Array.from({ length: of }, (_, at) => graded({ shard: { index: at + 1, of }, jobs: 1 })),
      );

    it.each([3, 1])('of %s merge into the results of the whole class', async (of) => {
      const out = join(newFolder(), 'merged');
      expect(await merge([...(await shards(of))].reverse(), out)).toBe(5);
      expect(filesOf(out)).toEqual(filesOf(whole));
    });

    it('are refused if one is missing, unfinished, duplicated, the whole class, or from another grading', async () => {
      const broken = writeBroken();
      const shard = (index: number, firstSeed: number): Promise<string> =>
        graded({ folder: broken, shard: { index, of: 2 }, seedChoice: { firstSeed, seeds: 1 } });
      const [first, second, other] = [await shard(1, 1), await shard(2, 1), await shard(2, 2)];
      const out = join(newFolder(), 'merged');
      const refused = (...paths: string[]): Promise<string> => refusal(merge(paths, out));
      expect(await refused(first)).toBe(
        'no results for shard 2/2; grade each shard with --shard, then name all 2 results folders',
      );
      expect(await refused(first, first)).toMatch(/are both shard 1\/2$/);
      expect(await refused(whole)).toMatch(/is not a shard; it has the whole class$/);
      expect(await refused(first, other)).toMatch(
        /are not shards of the same grading: first seed \(1 → 2\)$/,
      );
      mkdirSync(out);
      writeFileSync(join(out, 'x'), '');
      await expect(merge([first, second], out)).rejects.toThrow('is not an empty folder');
      rmSync(join(second, 'grades.csv'));
      expect(await refused(first, second)).toMatch(/is not finished; continue it with --resume$/);
    });
  });

  it('copies are found in the results of an earlier class', async () => {
    const earlierClasses = [await ResultsDirectory.open(whole)];
    const copied = newFolder();
    writeMutant(copied, { id: 'fay', mutant: 'none' });
    const out = await graded({ folder: copied, earlierClasses });
    const report = readFileSync(join(out, 'report.html'), 'utf8').replace(/<[^>]*>/g, '');
    expect(report).toContain(`Similar to an earlier class fay and ada in ${whole} 100 %`);
    const sides = readFileSync(join(out, 'similar/1.html'), 'utf8');
    expect(sides).toContain(`<h1>fay and ada in ${whole}</h1>`);
    expect(sides.match(/<mark/g)?.length).toBeGreaterThan(10);
  });

  describe('a regrade', () => {
    const kit = { version: '1', hash: 'fixed', node: 'v1' };

    it('of failed submissions reuses the grades with all points', async () => {
      const from = await ResultsDirectory.open(whole);
      const out = join(newFolder(), 'results');
      const again = gradingOf({ folder, out, programs, kit, earlier: { from, only: 'failed' } });
      expect(await gradeClass(again)).toMatchObject({ graded: 4, before: 1, faults: [] });
      const { manifest } = await ResultsDirectory.open(out);
      expect(manifest).toMatchObject({
        kitHash: 'fixed',
        regrade: { only: 'failed', kitHash: 'k' },
      });
      expect(filesOf(out)['submissions/ada/result.json']).toBe(
        filesOf(whole)['submissions/ada/result.json'],
      );
    });

    it('of the latest submissions grades changed and new ones', async () => {
      const from = await ResultsDirectory.open(whole);
      const changed = writeClass();
      writeMutant(changed, { id: 'ada', mutant: 'votes-for-everybody' });
      writeMutant(changed, { id: 'fay', mutant: 'none' });
      const printed: string[] = [];
      const out = join(newFolder(), 'results');
      const again = gradingOf({
        folder: changed,
        out,
        programs,
        kit,
        earlier: { from, only: 'latest' },
        print: (line) => void printed.push(line),
      });
      expect(await gradeClass(again)).toMatchObject({ graded: 2, before: 4, faults: [] });
      expect(printed[0]).toBe(
        `Reused the unchanged grades of ${whole}: 4 of 6. Another version of the kit gave them. To test everybody with this one, use class grade.`,
      );
      expect(
        printed
          .slice(1)
          .map((line) => line.split(' ')[1])
          .sort(),
      ).toEqual(['ada', 'fay']);
    });
  });

  describe('compare', () => {
    it('explains each grade that differs', async () => {
      const changed = writeClass();
      writeMutant(changed, { id: 'ada', mutant: 'votes-for-everybody' });
      writeMutant(changed, { id: 'fay', mutant: 'none' });
      const before = await grading('before', whole);
      const other = await graded({ folder: changed, seedChoice: { firstSeed: 1, seeds: 2 } });
      const { moved, lines } = compare(before, await grading('after', other));
      expect(moved).toBe(2);
      expect(lines[0]).toBe('Different settings: number of seeds (1 → 2).');
      expect(lines).toContain('fay is only in after.');
      const at = lines.indexOf('ada: 7 of 7 → 4 of 7 points; the code has changed');
      expect(lines[at + 1]).toMatch(
        /^ {2}2A\.11 .*: 3\/3 \(1\/1 seeds, passed\) → 0\/3 \(0\/2 seeds, one-vote-per-term, seed 1: /,
      );
    });
  });
});
