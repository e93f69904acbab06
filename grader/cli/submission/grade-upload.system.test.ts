/** Nothing in an upload but its source code sets the score for a platform. */
import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { ROOT } from '../../sandbox/root.ts';
import { RAFT_LAB } from '../places.ts';

const ONE_RUN = ['--scenario', '2A.1', '--seeds', '1', '--jobs', '1'];
const GRADE = ['grade', '.', ...ONE_RUN, '--json', 'results.json'];
const FOR_PLATFORM = [...GRADE, '--to', 'gradescope'];
const COURSE = 'version: 3\nlabs:\n  2A: { weight: 10 }\n';
/** Root can read every file, unless it gives up that right. */
const AS_USER =
  process.getuid?.() === 0 ? ['setpriv', '--bounding-set', '-dac_override,-dac_read_search'] : [];

function upload(files: Record<string, string> = {}, folder = temporaryFolder()) {
  cpSync(join(ROOT, 'reference'), folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const results = join(folder, 'results.json');
  async function run(args: string[], before: string[] = []) {
    const [program = '', ...words] = [...before, process.execPath, RAFT_LAB, ...args];
    const { exitCode, all } = await execa(program, words, {
      cwd: folder,
      reject: false,
      all: true,
    });
    const score = existsSync(results) ? JSON.parse(readFileSync(results, 'utf8')).score : null;
    return { code: exitCode, text: all, score };
  }
  return { folder, results, run };
}

it('a course file counts only if --course names it', async () => {
  const { run } = upload({ 'course.yaml': COURSE });
  expect(await run(FOR_PLATFORM)).toMatchObject({
    score: 4,
    text: expect.stringContaining('Ignoring course.yaml'),
  });
  expect(await run([...FOR_PLATFORM, '--course', 'course.yaml'])).toMatchObject({ score: 40 });
});

it('a course file in the upload does not reach a platform through convert either', async () => {
  const { folder, run } = upload({ 'course.yaml': COURSE });
  const refusal = { code: 2, text: expect.stringContaining('a student may have written it') };
  expect(await run(GRADE)).toMatchObject({ ...refusal, score: null });
  rmSync(join(folder, 'course.yaml'));
  await run(GRADE);
  writeFileSync(join(folder, 'course.yaml'), COURSE);
  const { text } = await run(['convert', 'results.json', '--to', 'gradescope']);
  expect(text).toMatch(/"score": 4,/);
});

it('a module without its source earns nothing', async () => {
  const { folder, run } = upload({ 'raft.wasm': '\0asm\x01\0\0\0' });
  rmSync(join(folder, 'raft.ts'));
  expect(await run(FOR_PLATFORM)).toMatchObject({
    score: 0,
    text: expect.stringContaining('source'),
  });
});

it.each(['imported', 'a link'])('an uploaded results file that is %s gives way', async (kind) => {
  const forged = '{ "score": 811 }';
  const { folder, results, run } = upload({
    'forged.ts': forged,
    'a.ts': "// from './results.json'",
  });
  if (kind === 'a link') symlinkSync('forged.ts', results);
  else writeFileSync(results, forged);
  expect(await run(FOR_PLATFORM)).toMatchObject({ code: 0, score: 4 });
  const kept = readdirSync(folder).filter((name) => name.startsWith('results.json.'));
  expect(kept.map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual([forged]);
});

it('a wrong command line leaves no earlier score, and the next grading no earlier file', async () => {
  const { folder, run } = upload({ 'results.json': '{ "score": 100 }' });
  expect(await run([...FOR_PLATFORM, '--course', 'missing.yaml'])).toMatchObject({
    code: 2,
    score: null,
  });
  expect(await run(FOR_PLATFORM)).toMatchObject({ code: 0, score: 4 });
  expect(readdirSync(folder).filter((name) => name.startsWith('results'))).toEqual([
    'results.json',
  ]);
});

describe('a file that the system denies', () => {
  it.each([[FOR_PLATFORM], [GRADE]])('gives no score: %j', async (args) => {
    const { folder, run } = upload();
    await execa('chmod', ['000', join(folder, 'log.ts')]);
    expect(await run(args, AS_USER)).toMatchObject({
      code: 2,
      score: null,
      text: expect.stringContaining('log.ts (EACCES)'),
    });
  });

  it('lets a student of a class wait, and the others get their grades', async () => {
    const term = temporaryFolder();
    const [ada] = ['ada', 'bob'].map((name) => upload({}, join(term, 'class', name)));
    const args = ['class', 'grade', '..', ...ONE_RUN, '--seed', '1', '--out', '../../results'];
    const graded = () => readdirSync(join(term, 'results/submissions'));
    await execa('chmod', ['000', join(term, 'class/ada/log.ts')]);
    expect(await ada?.run(args, AS_USER)).toMatchObject({ code: 2 });
    expect(graded()).toEqual(['bob']);
    await execa('chmod', ['644', join(term, 'class/ada/log.ts')]);
    expect(await ada?.run([...args, '--resume'])).toMatchObject({
      code: 0,
      text: expect.stringMatching(/ada +4 of 4/),
    });
  });
});
