import { cpSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { ROOT } from '../../grade/root.ts';
import { deadMarkdownLinks } from '../../testing/dead-links.test-helper.ts';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { filesOf, readFiles, unzipped, writeFiles } from './files.ts';
import { addStarters } from './starters.ts';
import { skeletonIn, writeStudentsFolder } from './students.ts';

const top = mkdtempSync(join(tmpdir(), 'go labs '));
const out = join(top, 'labs');

const text = (path: string): string => readFileSync(join(out, path), 'utf8');
const run = (program: string, ...args: readonly string[]) =>
  execa(program, args, { cwd: out, reject: false, all: true, env: { NO_COLOR: '1' } });

function courseWith(language: string): string {
  const file = join(mkdtempSync(join(top, 'course-')), 'course.yaml');
  writeFileSync(file, `version: 1\nlanguage: ${language}\n`);
  return file;
}

it('a course in two languages leaves the choice to --language', async () => {
  const folder = join(top, 'mixed');
  const printed = await raftLab('init', folder, '--course', courseWith('[typescript, go]'));
  expect(printed.text).toContain('Add --language typescript or --language go.');
  expect([printed.code, existsSync(folder)]).toEqual([2, false]);
});

describe("the students' folder of a course in Go", () => {
  beforeAll(async () => {
    const printed = await raftLab('init', out, '--course', courseWith('go'));
    expect(printed).toMatchObject({ code: 0 });
  });

  it('has the Raft in Go, no optional lab, and no broken link', async () => {
    const others = (await filesOf(join(out, 'skeleton'))).filter((name) => !name.endsWith('.go'));
    expect(others).toEqual(['go.mod']);
    expect(text('labs/2B/README.md')).toContain('Write `entryAt` and `termAt` in `log.go`');
    expect(text('course.yaml')).toContain('language: go\n');
    const files = [...(await readFiles(out))];
    expect(deadMarkdownLinks(out, await filesOf(out))).toEqual([]);
    expect(files.reduce((sum, [, content]) => sum + content.length, 0)).toBeLessThan(7_000_000);
  });

  it("passes go vet, and the handout's test with the handout's handler", async () => {
    const blocks = [...text('labs/2A/README.md').matchAll(/^```go\n(.*?)^```/gms)];
    const [test = '', handler = ''] = blocks.map(([, code]) => code);
    const stub = /^func \(s \*Server\) HeartbeatTimeout.*?^}\n/ms;
    writeFileSync(join(out, 'skeleton/heartbeat_test.go'), test);
    const file = 'skeleton/replication.go';
    writeFileSync(join(out, file), text(file).replace(stub, handler));
    expect(await run('go', 'vet', '-C', 'skeleton')).toMatchObject({ exitCode: 0, all: '' });
    const { all } = await run('go', 'test', '-C', 'skeleton', '-v');
    expect(all).toMatch(/SKIP: TestFollower.*PASS: TestLeader.*\nok/s);
  });

  it('keeps its language and its Raft in an update, and gets the new contract', async () => {
    const refused = await raftLab('init', out, '--update', '--language', 'typescript');
    expect(refused.text).toContain('is in Go, and --update cannot change that.');
    expect(refused.code).toBe(2);
    const own = ['skeleton/log.go', 'skeleton/election_test.go', 'skeleton/go.mod'].map(
      (path) => [path, `${text(path)}// Mine.\n`] as const,
    );
    for (const [path, content] of own) writeFileSync(join(out, path), content);
    for (const name of ['data.go', 'old.go'])
      writeFileSync(join(out, 'skeleton/contract', name), '');
    await writeStudentsFolder(out, { lab2T: false, language: 'go' });
    for (const [path, content] of own) expect(text(path)).toBe(content);
    const { configurations } = JSON.parse(text('.vscode/launch.json'));
    expect(configurations).toMatchObject([{ type: 'go' }, { type: 'node' }, { type: 'node' }]);
    expect(text('skeleton/contract/data.go')).toContain('type ServerState struct');
    expect(existsSync(join(out, 'skeleton/contract/old.go'))).toBe(false);
  });

  it('gets the stubs of lab 2F only when the student begins it', async () => {
    const labs = allLabs.filter(({ id }) => id === '2F');
    expect(await addStarters(out, labs)).toEqual(['skeleton/steady_leader.go']);
  });

  it('passes a scenario and the example test with the solution', async () => {
    const filter = (path: string): boolean => !path.endsWith('go.mod');
    cpSync(GO_SOLUTION, join(out, 'skeleton'), { recursive: true, filter });
    for (const name of ['esbuild', '@esbuild']) {
      cpSync(join(ROOT, 'node_modules', name), join(out, 'node_modules', name), {
        recursive: true,
      });
    }
    const grade = ['grader/engine/raft-lab.mjs', 'grade', 'skeleton', '--scenario', '2A.1'];
    const graded = await run(process.execPath, ...grade);
    expect(graded.all).toMatch(/2A\.1 +initial-election +4\/4/);
    const tested = await run('go', 'test', '-C', 'skeleton', '-v', '-run', 'Follower');
    expect(tested.all).toContain('PASS: TestFollowerThatHasNotVotedGrantsItsVote');
  });

  it('gets lab 3 when the student plays it, and packs it once it is changed', async () => {
    const command = (...args: readonly string[]) =>
      run(process.execPath, 'grader/engine/raft-lab.mjs', ...args);
    const packed = async (): Promise<readonly string[]> => {
      await command('pack', '--lab', '2A');
      const names = [...unzipped(readFileSync(join(out, 'out/raft.zip'))).keys()];
      return names.filter((name) => !name.endsWith('.go'));
    };
    const { all } = await command('lab', '3A', '--test', '3A.1');
    expect(all).toMatch(/^Added skeleton\/kv\.ts$.*not written/ims);
    expect(existsSync(join(out, 'skeleton/Specify.tla'))).toBe(false);
    // The stubs are graded at once.
    await writeFiles(out, await skeletonIn('go'));
    expect(await packed()).toEqual([]);
    const file = 'skeleton/service/server.ts';
    writeFileSync(join(out, file), `${text(file)}// Mine.\n`);
    expect(await packed()).toEqual(expect.arrayContaining(['kv.ts', 'service/server.ts']));
  });

  it('gets the labs that the course has added in an update, and keeps the others', async () => {
    const course = allLabs.filter(({ id }) => id === '2S');
    writeFileSync(join(out, 'skeleton/contract/service.ts'), '');
    await writeStudentsFolder(out, { lab2T: false, language: 'go', course });
    expect(text('skeleton/Specify.tla')).toContain('MODULE Specify');
    expect(text('skeleton/service/server.ts')).toContain('// Mine.');
    expect(text('skeleton/contract/service.ts')).toContain('export');
  });
});
