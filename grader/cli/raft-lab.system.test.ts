import { readdir, readFile, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { keepingParse } from '../formal/tla/kept.ts';
import { tlaParser } from '../formal/tla/load.ts';
import { builtName, OPTIONS } from '../grade/build.ts';
import { gradingCode } from '../grade/kit-hash.ts';
import { ALL_PROGRAMS } from '../publish/handout/engine.ts';
import {
  builds,
  cache,
  copyKit,
  folder,
  kit,
  raftLab,
  removeAtEnd,
} from '../testing/launcher.test-helper.ts';

const WORKER = 'grader/cli/entries/worker.ts';
const PROGRAMS = [
  ...ALL_PROGRAMS,
  'grader/bench/measure.ts',
  'grader/bench/pace.ts',
  'grader/mutants/worker.ts',
];

removeAtEnd();

describe('the start of raft-lab', () => {
  copyKit();

  it('builds the sources once, and keeps parsed modules', async () => {
    const text = await raftLab('spec', 'ForgetsItsVote');
    expect(text).toContain('OneVoteATerm does not hold after 2 steps.');
    const [build = ''] = await builds();
    expect(await raftLab('spec', 'ForgetsItsVote')).toBe(text);
    expect(await builds()).toEqual([build]);
    expect(await readdir(join(cache, 'raft-lab-kit', build))).toContain('Raft.tla.json');
  });

  it('grades with the built programs, also in a process that can read only its own', async () => {
    const run = ['grade', 'reference', '--scenario', '2A.1', '--seeds', '1', '--sandbox'];
    const text = await raftLab(...run, 'ses');
    expect(text).toContain('4 of 4 points');
    expect(await raftLab(...run, 'process')).toBe(text);
  });

  it('watches every file of the hash of the kit, and of the programs that it caches', async () => {
    const { sources } = JSON.parse(await readFile(join(cache, 'raft-lab-kit/stamp.json'), 'utf8'));
    const { files } = await gradingCode('.');
    const { metafile } = await build({
      ...OPTIONS,
      entryPoints: PROGRAMS,
      outdir: '.',
      write: false,
    });
    const unwatched = [...files, ...Object.keys(metafile.inputs)].filter(
      (file) => !/^<stdin>|node_modules/.test(file) && !(join(file) in sources),
    );
    expect(unwatched).toEqual([]);
  });

  it('does not build again if only the time of a file has changed', async () => {
    const before = await builds();
    await utimes(join(kit, 'grader/cli/doctor.ts'), 1, 1);
    await raftLab('--help');
    expect(await builds()).toEqual(before);
  });

  it('builds a program again after an edit that keeps the size and the time of its file', async () => {
    const source = join(kit, WORKER);
    const text = await readFile(source, 'utf8');
    // With a clock that is ahead, no file counts as just changed.
    const later = 'data:text/javascript,const now = Date.now; Date.now = () => now() + 60000';
    const start = (...args: string[]) =>
      execa(process.execPath, ['--import', later, 'grader/cli/raft-lab.mjs', ...args], {
        cwd: kit,
      });
    const grade = () => start('grade', 'reference', '--scenario', '2A.1', '--seeds', '1');
    const [build = ''] = await builds();
    // A program is cached only if its sources are some seconds old.
    const gradeAndList = () => grade().then(() => readdir(join(cache, 'raft-lab-kit', build)));
    await expect.poll(gradeAndList).toContain(builtName(WORKER));
    await utimes(source, 1, 1);
    await start('--help');

    await writeFile(source, `!${text.slice(1)}`);
    await utimes(source, 1, 1);
    await expect(grade()).rejects.toThrow(`${WORKER}:1`);
  });
});

it('a module is parsed again only if its text has changed or the kept one cannot be read', async () => {
  const parser = await tlaParser();
  const parsed: string[] = [];
  const parse = keepingParse(folder, (text, file) => {
    parsed.push(text);
    return parser(text, file);
  });
  const one = '---- MODULE M ----\nEXTENDS Naturals\nA == 1 + 1\n====\n';
  const two = one.replace('1 + 1', '2');
  expect(parse(one, 'M.tla')).toEqual(parser(one, 'M.tla'));
  expect(parse(one, 'M.tla')).toEqual(parser(one, 'M.tla'));
  expect(parsed).toEqual([one]);
  expect(parse(two, 'M.tla')).toEqual(parser(two, 'M.tla'));
  expect(parsed).toEqual([one, two]);
  await writeFile(join(folder, 'M.tla.json'), '{');
  expect(parse(two, 'M.tla')).toEqual(parser(two, 'M.tla'));
  expect(parsed).toEqual([one, two, two]);
});
