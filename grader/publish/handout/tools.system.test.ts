import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { execa } from 'execa';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { ROOT } from '../../grade/root.ts';
import { studentRaft } from '../../mutants/student.test-helper.ts';
import { copyStudentsFolder } from '../../testing/fixtures.test-helper.ts';
import { writeStudentsFolder } from './students.ts';
import { toolFiles } from './tools.ts';

it('each scenario is a test whose name an editor can read in the file', () => {
  const files = toolFiles();
  for (const { id, scenarios } of labs) {
    const tests = `${files.get(`labs/${id}/lab.test.ts`)}`.matchAll(/^ {2}test\((".*"), /gm);
    expect([...tests].map(([, name = '']) => JSON.parse(name))).toEqual(
      scenarios.map((one) => `${one.id} ${one.name}: ${one.title}`),
    );
  }
});

describe("in the students' folder", () => {
  let out = '';
  beforeAll(async () => {
    out = await mkdtemp(join(tmpdir(), 'my labs '));
    await copyStudentsFolder(out);
    await install('esbuild');
  });

  async function install(name: string): Promise<void> {
    const place = join(out, 'node_modules', name);
    await mkdir(dirname(place), { recursive: true });
    await symlink(join(ROOT, 'node_modules', name), place, 'junction');
  }

  async function npm(...args: readonly string[]): Promise<{ code: number; text: string }> {
    const options = { cwd: out, reject: false, all: true, env: { NO_COLOR: '1' } } as const;
    const { exitCode = -1, all } = await execa('npm', ['--silent', ...args], options);
    return { code: exitCode, text: all };
  }

  it('lab needs neither vitest nor TypeScript, and npm test says what to install', async () => {
    const played = await npm('run', 'lab', '--', '2A', '--test', '2A.1');
    expect(played.text).toContain('`restart`');
    expect(played.code).toBe(1);
    expect(await npm('test')).toEqual({
      code: 2,
      text: expect.stringContaining('vitest is not installed. To install it: npm ci --include=dev'),
    });
    await install('vitest');
    expect((await npm('run', 'ui')).text).toContain('@vitest/ui is not installed.');
  });

  it('npm test fails on the skeleton, and skips a lab that is not started', async () => {
    const { code, text } = await npm(
      'test',
      '--',
      '-t',
      '2[AB].1 |has not voted',
      '2A',
      '2B',
      'election',
    );
    expect(text).toContain('not written yet: `handleRequestVoteRequest`');
    expect(text).toContain('not written yet: `restart`');
    expect(text).toMatch(/Tests +2 failed \| \d+ skipped/);
    expect(code).toBe(1);
  });

  it('npm test runs own tests and scenarios, and shows the report of a failure', async () => {
    await studentRaft('fig8', join(out, 'skeleton'));
    await writeFile(join(out, 'skeleton/mine.test.ts'), OWN_TEST);
    const { code, text } = await npm(
      'test',
      '--',
      '-t',
      '2B.(1|37) |has not voted|mine',
      '2B',
      'skeleton',
    );
    expect(text).toMatch(/Error: 2B\.37 figure-8: .*\n {2}Rule broken: /);
    expect(text).toContain('npx raft-lab grade skeleton --scenario 2B.37');
    expect(text).toMatch(/Tests +1 failed \| 3 passed/);
    expect(code).toBe(1);
  });

  it('a specification that does not compile is no verdict', async () => {
    const file = join(out, 'grader/engine/specification.json.gz');
    const whole = await readFile(file);
    onTestFinished(() => writeFile(file, whole));
    const { modules, config } = JSON.parse(gunzipSync(whole).toString());
    await writeFile(file, gzipSync(JSON.stringify({ modules: modules.slice(0, 1), config })));
    expect(await npm('run', 'grade', '--', 'skeleton', '--scenario', '2A.40')).toEqual({
      code: 2,
      text: expect.stringContaining('the specification is missing or damaged'),
    });
  });

  it('an update keeps tests and settings, and adds those that are missing', async () => {
    const own = [
      'skeleton/mine.test.ts',
      'skeleton/election.test.ts',
      'vitest.config.ts',
      '.vscode/launch.json',
    ];
    for (const path of own) await writeFile(join(out, path), '// Mine.');
    await rm(join(out, 'skeleton/server.test-helper.ts'));
    await writeStudentsFolder(out, { lab2T: false, language: 'typescript' });
    for (const path of own) expect(await readFile(join(out, path), 'utf8')).toBe('// Mine.');
    expect(existsSync(join(out, 'skeleton/server.test-helper.ts'))).toBe(true);
  });
});

const OWN_TEST = `import { expect, test } from 'vitest';
import { raft } from './raft';
import { envWith, logOf, stateWith, timersSetBy } from './server.test-helper';

test('mine', () => {
  const state = stateWith({ currentTerm: 2, log: logOf(1, 2) });
  expect(() => state.log.pop()).toThrow();
  expect(timersSetBy(raft.electionTimeout(state, envWith()))).toEqual(['election']);
  expect(new Set([1, 2]).intersection(new Set([2])).size).toBe(1);
});
`;
