import {
  appendFile,
  chmod,
  cp,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  symlink,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { keepingParse } from '../formal/tla/kept.ts';
import { tlaParser } from '../formal/tla/load.ts';
import { gradingCode } from '../grade/kit-hash.ts';

const folder = await mkdtemp(join(tmpdir(), 'raft-lab-'));
const kit = join(folder, 'kit');
const cache = join(kit, 'node_modules/.cache');
const FILES = ['package.json', 'package-lock.json', 'tsconfig.json'];

afterAll(() => rm(folder, { recursive: true }));

describe('the start of raft-lab', () => {
  /** A copy of the kit, so that a source can be changed. */
  beforeAll(async () => {
    await mkdir(join(kit, 'node_modules'), { recursive: true });
    for (const name of ['grader', 'labs', 'reference', 'skeleton', 'spec', ...FILES]) {
      await cp(name, join(kit, name), { recursive: true });
    }
    for (const name of await readdir('node_modules')) {
      if (name === '.cache') continue;
      await symlink(resolve('node_modules', name), join(kit, 'node_modules', name));
    }
  });

  async function raftLab(...args: readonly string[]): Promise<string> {
    const start = ['grader/cli/raft-lab.mjs', ...args];
    return (await execa(process.execPath, start, { cwd: kit })).stdout;
  }

  async function builds(): Promise<readonly string[]> {
    const names = await readdir(join(cache, 'raft-lab-kit'));
    return names.filter((name) => name !== 'stamp.json');
  }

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

  it('watches every file that the hash of the kit covers', async () => {
    const { paths } = JSON.parse(await readFile(join(cache, 'raft-lab-kit/stamp.json'), 'utf8'));
    const { files } = await gradingCode('.');
    const sources = files.map((file) => join(file)).filter((file) => file !== '<stdin>');
    expect(paths).toEqual(expect.arrayContaining(sources));
  });

  it('builds again after a change, also of a file with a time in the future', async () => {
    const source = join(kit, 'grader/cli/doctor.ts');
    const text = await readFile(source, 'utf8');
    for (const name of ['NODE.JS', 'Node']) {
      await writeFile(source, text.replace('`Node.js ', `\`${name} `));
      await utimes(source, new Date('2100-01-01'), new Date('2100-01-01'));
      expect(await raftLab('doctor')).toMatch(new RegExp(`^${name} \\d`));
    }
    expect(await builds()).toHaveLength(3);
  });

  it('does not build again if only the time of a file has changed', async () => {
    const before = await builds();
    await utimes(join(kit, 'grader/cli/doctor.ts'), 1, 1);
    await raftLab('--help');
    expect(await builds()).toEqual(before);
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
    expect(lock.packages['node_modules/raft-lab']).toEqual({ resolved: 'grader/cli', link: true });
    const linked = join(folder, 'raft-lab');
    await chmod(join(kit, 'grader/cli/raft-lab.mjs'), 0o755);
    await symlink(join(kit, 'grader/cli/raft-lab.mjs'), linked);
    expect((await execa(linked, ['doctor'])).stdout).toMatch(/^Node(\.js)? \d/);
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
