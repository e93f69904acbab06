import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { ROOT } from '../grade/root.ts';
import { GO_SOLUTION, goCopy } from '../testing/go.test-helper.ts';
import { type Printed, raftLab } from '../testing/run.test-helper.ts';
import { folderOf, newFolder } from './samples.test-helper.ts';

const folder = newFolder();
const at = (path: string): string => join(folder, path);
const read = (path: string): string => readFileSync(at(path), 'utf8');
const GRADE = ['class', 'grade', at('class'), '--scenario', '2A.1', '--seeds', '1', '--jobs', '2'];

function handIn(id: string, source: string): void {
  cpSync(source, at(`class/${id}`), { recursive: true });
}

const withFile = (text: string): string =>
  goCopy([{ file: 'own.go', find: '', replace: `package main\n${text}\n` }]);

let graded: Printed;
beforeAll(async () => {
  handIn('ada', folderOf('reference'));
  handIn('bob/skeleton', folderOf('skeleton'));
  handIn('bob/skeleton/go', GO_SOLUTION);
  writeFileSync(at('class/bob/skeleton/go/raft.go'), '// Hours: 2A 7.5\n', { flag: 'a' });
  // A copy with other names, comments and layout.
  handIn('cleo', GO_SOLUTION);
  for (const name of readdirSync(GO_SOLUTION).filter((one) => one.endsWith('.go'))) {
    const text = read(`class/cleo/${name}`)
      .replaceAll(/\bs\b/g, 'node')
      .replaceAll('lastIndex', 'End')
      .replaceAll(' {\n', ' { // Mine.\n\n');
    writeFileSync(at(`class/cleo/${name}`), text);
  }
  writeFileSync(at('class/cleo/raft copy.go'), read('class/cleo/raft.go'));
  handIn('dan', withFile('var term int = "one"'));
  handIn('eve', withFile('import _ "net"'));
  mkdirSync(at('class/fay'));
  writeFileSync(at('class/fay/raft.wasm'), '\0asm');
  graded = await raftLab(...GRADE, '--out', at('results'));
});

const REASONS = {
  dan: 'own.go:2: cannot use',
  eve: 'own.go:2: the package',
  fay: 'raft.wasm is a ready module',
};

it('grades both languages, and gives each other submission its reason', () => {
  const rows = read('results/grades.csv').trim().split(/\r?\n/).slice(1);
  expect(rows).toEqual([
    ...['ada', 'bob', 'cleo'].map((id) => expect.stringMatching(`^${id},(\\d+),\\1,\\1,$`)),
    ...Object.keys(REASONS).map((id) => expect.stringMatching(`^${id},\\d+,0,0,`)),
  ]);
  for (const [id, reason] of Object.entries(REASONS)) {
    expect(read(`results/submissions/${id}/student.txt`)).toContain(reason);
  }
  expect(graded.text).toContain('1 of 6 submissions could not be read: 1 × a ready module.');
  expect(graded.code).toBe(3);
});

it('remarks on a stray copy, and names the version of Go in the results', () => {
  expect(read('results/submissions/cleo/student.txt')).toContain('raft copy.go was left out');
  expect(read('results/submissions/cleo/result.json')).toMatch(/"go": "1\.\d+/);
  expect(read('results/submissions/ada/result.json')).not.toContain('"go"');
});

it('stores only the files of the Raft', () => {
  const stored = readdirSync(at('results/submissions/bob/code'));
  expect(stored).toContain('election.go');
  expect(stored.filter((name) => !/(?<!_test)\.go$/.test(name))).toEqual([]);
});

it('reports the hours, and shows copied Go side by side', () => {
  expect(read('results/report.html')).toMatch(/Hours that students wrote.*7\.5/s);
  const pages = readdirSync(at('results/similar')).map((name) => read(`results/similar/${name}`));
  const page = pages.find((text) => text.includes('bob and cleo'));
  expect(page).toMatch(/<mark[^>]*><a[^>]*>election\.go:\d+<\/a>[^<]*func \(node \*Server\)/);
  expect(pages.filter((text) => text.includes('<h2>ada'))).toEqual([]);
  const { fromReference } = JSON.parse(read('results/submissions/cleo/submission.json'));
  expect(fromReference).toBeGreaterThan(90);
});

it('--check builds each Raft', async () => {
  const { text } = await raftLab(...GRADE, '--check');
  expect(text).toContain('bob: found skeleton/go/raft.go.');
  for (const [id, reason] of Object.entries(REASONS)) expect(text).toContain(`${id}: ${reason}`);
  expect(text).toContain('Cannot run, and will get 0 points: dan, eve.');
});

it('a regrade plays only the Raft that has changed', async () => {
  handIn('../new/dan', GO_SOLUTION);
  handIn('../new/cleo', at('class/cleo'));
  const options = ['--only', 'latest', '--out', at('again')];
  const { text } = await raftLab('class', 'regrade', at('results'), at('new'), ...options);
  expect(text).toContain('Graded 1 submission, reused 5.');
  expect(read('again/grades.csv')).toMatch(/^dan,(\d+),\1,/m);
});

it('without Go, the grading stops, gives no zero, and resumes with Go', async () => {
  const args = [...GRADE, '--out', at('stopped'), '--shard', '2/6'];
  const command = [join(ROOT, 'grader/cli/raft-lab.mjs'), ...args];
  const { exitCode, stderr } = await execa(process.execPath, command, {
    env: { PATH: newFolder() },
    reject: false,
  });
  expect(stderr).toContain('a Raft in Go needs the command go');
  expect([exitCode, readdirSync(at('stopped/submissions'))]).toEqual([2, []]);
  expect((await raftLab(...args, '--resume')).code).toBe(0);
  expect(read('stopped/grades.csv')).toMatch(/^bob,(\d+),\1,\1,/m);
});
