import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { context, interrupted, sample } from '../../../grade/formats/samples.test-helper.ts';
import { writeFiles } from '../../../output/folder.ts';
import { ROOT } from '../../../sandbox/root.ts';
import { raftText } from '../../../sandbox/submissions.test-helper.ts';
import { lostInClone } from '../../../testing/git.test-helper.ts';
import { raftLab } from '../../../testing/run.test-helper.ts';
import { jsonText, readFiles, zipped } from '../files.ts';

const root = mkdtempSync(join(tmpdir(), 'raft-classroom50-'));
afterAll(() => rmSync(root, { recursive: true }));
const newFolder = (): string => mkdtempSync(join(root, 'folder-'));

const found = await execa('python3', ['-c', 'import sys; print(sys.executable)'], {
  reject: false,
});
if (found.failed) console.warn('\n*** NOT CHECKED: autograder.py. Install Python 3. ***\n');

/** Starts the script as Classroom 50 does: by its path, in the checkout, with the student's names in the environment. */
async function autograde(bundle: string, checkout: string, env: Record<string, string> = {}) {
  const { exitCode, stdout } = await execa(found.stdout, [join(bundle, 'autograder.py')], {
    cwd: checkout,
    env: { ...context.environment, ...env },
    reject: false,
  });
  const [result, body] = ['result.json', 'release-body.md'].map((name) =>
    existsSync(join(checkout, name)) ? readFileSync(join(checkout, name), 'utf8') : null,
  );
  return { exitCode, stdout, result, body };
}

describe.runIf(!found.failed)('autograder.py', () => {
  const NO_GRADE = { exitCode: 2, result: null, body: null };

  /** Runs the script with shell scripts in place of programs. The checkout has a result that the student committed. */
  async function withPrograms(programs: Record<string, string>, seconds = 600) {
    const [bundle, checkout] = [newFolder(), newFolder()];
    cpSync(
      join(ROOT, 'grader/publish/handout/classroom50/autograder.py'),
      join(bundle, 'autograder.py'),
    );
    const scripts = Object.entries(programs).map(
      ([name, script]) => [`bin/${name}`, `#!/bin/sh\nPATH=/usr/bin:/bin\n${script}\n`] as const,
    );
    await writeFiles(
      bundle,
      new Map([...scripts, ['settings.json', jsonText({ options: [], seconds })]]),
    );
    writeFileSync(join(checkout, 'result.json'), '{"score": 1000}');
    return autograde(bundle, checkout, { PATH: join(bundle, 'bin') });
  }

  /** A grader that writes these results, and then runs the ending. */
  function grader(results: object, ending: string, converting = 'echo "$5"') {
    const file = join(newFolder(), 'grade.json');
    writeFileSync(file, JSON.stringify(results));
    const node = `if [ "$2" = grade ]; then cp '${file}' "$5"; ${ending}; else ${converting}; fi`;
    return { npm: 'true', node };
  }

  it('exits with 0 for lost points, and stops commands for the runner while it grades', async () => {
    const ran = await withPrograms(grader(sample(), 'echo ::error::mine; exit 1'));
    expect(ran).toMatchObject({ exitCode: 0, result: 'classroom50\n' });
    expect(ran.body).toMatch(/^step-summary\n.*tenths/s);
    expect(ran.stdout).toMatch(/^::stop-commands::(\w{32})\n::error::mine\n+::\1::$/);
  });

  it.each([
    ['Node.js is missing', { npm: 'true' }, 'node is missing'],
    ['the download fails', { ...grader(sample(), 'true'), npm: 'false' }, 'npm ci failed'],
    ['the installation is broken', grader(sample(), 'exit 2'), 'exit code 2'],
    ['the grader does not start', { npm: 'true', node: 'false' }, 'exit code 1'],
    ['the grader crashes halfway', grader(interrupted(), 'exit 1'), 'exit code 1'],
    ['the grader is killed', grader(interrupted(), 'kill -9 $$'), 'exit code -9'],
    ['one conversion fails', grader(sample(), 'true', '[ "$5" = classroom50 ]'), 'converted'],
  ])('gives no grade if %s', async (_, programs, cause) => {
    const ran = await withPrograms(programs);
    expect(ran).toMatchObject(NO_GRADE);
    expect(ran.stdout).toMatch(new RegExp(`::\n::error::This submission has no grade.*${cause}`));
  });

  it('keeps the grade if the grader is killed during a report', async () => {
    const ran = await withPrograms(grader(sample(), 'kill -9 $$'));
    expect(ran).toMatchObject({ exitCode: 0, result: 'classroom50\n' });
  });

  it('gives no grade if time runs out before any scenario', async () => {
    const ran = await withPrograms({ npm: 'true', node: 'exec sleep 600' }, 0.01);
    expect(ran).toMatchObject(NO_GRADE);
    expect(ran.stdout).toContain('No scenario finished');
  });
});

const COURSE = `version: 1
labs:
  2A: { drop: [2A.41], weights: { 2A.P7: 2 }, private: [mine.ts] }
`;

/** With its weight, the scenario has the 10 points of the dropped one. */
const PRIVATE_SCENARIOS = `import { aLeader, cluster } from 'raft-lab-kit/scenario';
export const scenarios = [{
  id: '2A.P7', name: 'secret-scenario', title: 'A title', story: 'A story.', kind: 'liveness',
  points: 5, seeds: 1, sometimes: [], setup: cluster(3), play(world) { aLeader(world); },
}];
`;

describe.runIf(!found.failed)('kit classroom50', () => {
  const bundle = join(root, 'class/autograders/raft');
  beforeAll(async () => {
    const course = join(root, 'course.yaml');
    writeFileSync(course, COURSE);
    writeFileSync(join(root, 'mine.ts'), PRIVATE_SCENARIOS);
    const options = ['--out', bundle, '--course', course, '--seeds', '1'];
    const { code, text } = await raftLab('kit', 'classroom50', ...options);
    expect(code, text).toBe(0);
  });

  it('has nothing of a private scenario', async () => {
    for (const [path, content] of await readFiles(bundle)) {
      expect(/mine\.ts|2A\.P7|secret-scenario/.test(`${content}`), path).toBe(false);
    }
  });

  it('is also the action for GitHub, without the settings that have a salt', () => {
    const has = (path: string): boolean => existsSync(join(bundle, path));
    expect(['grader/action/action.yml', 'setup.sh', 'settings.sh'].map(has)).toEqual([
      true,
      true,
      false,
    ]);
  });

  it('is whole in a clone, whatever Git ignores elsewhere', () => {
    expect(lostInClone(bundle, ['*'])).toEqual([]);
  });

  it('fits the 10 MiB that the runner downloads', async () => {
    expect(zipped(await readFiles(bundle)).length).toBeLessThan(5 * 2 ** 20);
  });

  it("grades the Raft in a checkout by the instructor's course file, not by the student's", async () => {
    // As npm ci would leave it.
    for (const name of ['node_modules/esbuild', 'node_modules/@esbuild']) {
      mkdirSync(dirname(join(bundle, name)), { recursive: true });
      symlinkSync(join(ROOT, name), join(bundle, name));
    }
    const checkout = newFolder();
    cpSync(join(ROOT, 'reference'), join(checkout, 'skeleton'), { recursive: true });
    writeFileSync(join(checkout, 'course.yaml'), 'labs:\n  2A:\n    weight: 9\n');
    const ran = await autograde(bundle, checkout, { RAFT_LAB_SALT: 'a word' });
    expect(ran.exitCode).toBe(0);
    const result = JSON.parse(ran.result ?? '');
    expect(result).toMatchObject({ owner: 'ada', score: 900, 'max-score': 900 });
    expect(ran.result).not.toContain('2A.41');
    expect(ran.body).toContain('| ✅ | 2A.1 initial-election |');

    writeFileSync(join(checkout, 'skeleton/raft.ts'), raftText({ restart: 'throw new Error();' }));
    const failed = await autograde(bundle, checkout);
    expect(failed.body).toMatch(/throw new Error.*grade skeleton.*--open/);
    expect(failed.stdout).not.toContain('.html');
  });
});
