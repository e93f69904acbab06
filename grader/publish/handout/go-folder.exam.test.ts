import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { COPY_HEADING } from '../../grade/course/public-part.ts';
import { folderWith } from '../../grade/private/private.test-helper.ts';
import { writeFiles } from '../../output/folder.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { unzipped } from './files.ts';
import { installSolution, out, run, text, writeGoFolder } from './go-folder.test-helper.ts';
import { GO_LAB_TESTS } from './go-tests.ts';
import { skeletonIn } from './kit-files.ts';
import { addStarters } from './starters.ts';
import { writeStudentsFolder } from './students.ts';

describeSlow("the students' folder of a course in Go", () => {
  writeGoFolder();
  beforeAll(installSolution);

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
    expect(configurations).toMatchObject([
      { type: 'go' },
      { type: 'go' },
      { type: 'node' },
      { type: 'node' },
    ]);
    expect(text('skeleton/contract/data.go')).toContain('type ServerState struct');
    expect(existsSync(join(out, 'skeleton/contract/old.go'))).toBe(false);
  });

  it('gets lab 3 when the student plays it, and packs it once it is changed', async () => {
    const command = (...args: readonly string[]) =>
      run(process.execPath, 'grader/engine/raft-lab.mjs', ...args);
    const packed = async (): Promise<readonly string[]> => {
      await command('pack', '--lab', '2A');
      const names = [...unzipped(readFileSync(join(out, 'out/raft.zip'))).keys()];
      return names.filter((name) => !/^\w+\.go$/.test(name));
    };
    rmSync(join(out, 'skeleton/kv'), { recursive: true });
    const { all } = await command('lab', '3A', '--test', '3A.1');
    expect(all).toMatch(/^Added skeleton\/kv\/kv\.go$.*not written/ims);
    expect(existsSync(join(out, 'skeleton/Specify.tla'))).toBe(false);
    // The stubs are graded at once.
    await writeFiles(out, await skeletonIn('go'));
    expect(await packed()).toEqual([]);
    const file = 'skeleton/kv/server.go';
    writeFileSync(join(out, file), `${text(file)}// Mine.\n`);
    expect(await packed()).toEqual(expect.arrayContaining(['kv/kv.go', 'kv/server.go']));
  });

  it('gets no starters in an update, because the student may have begun the new lab', async () => {
    const course = allLabs.filter(({ id }) => id === '2S');
    const own = `${text('skeleton/kv/server.go')}// Also mine.\n`;
    writeFileSync(join(out, 'skeleton/kv/server.go'), own);
    await writeStudentsFolder(out, { lab2T: false, language: 'go', course });
    expect(existsSync(join(out, 'skeleton/Specify.tla'))).toBe(false);
    await addStarters(out, course);
    expect(text('skeleton/Specify.tla')).toContain('MODULE Specify');
    expect(text('skeleton/kv/server.go')).toBe(own);
  });

  it('saves the edited and added files that an update replaces or deletes', async () => {
    const course = join(folderWith({ 'course.yaml': 'version: 2\nlabs: [2A]' }), 'course.yaml');
    const edited = new Map([
      ['course.yaml', `${COPY_HEADING}\nversion: 2\nlabs: [2B]\n`],
      ['docs/glossary.md', 'Mine.'],
      ['skeleton/contract/data.go', '// Edited.'],
      ['skeleton/contract/helpers.go', '// Added.'],
    ]);
    await writeFiles(out, edited);
    const said = await raftLab('init', out, '--update', '--course', course);
    expect(text('course.yaml')).toContain('2A');
    rmSync(join(out, 'course.yaml'));
    const saved = unzipped(readFileSync(/ are in (.*\.zip)/.exec(said.text)?.[1] ?? ''));
    for (const [path, content] of edited)
      expect(`${Buffer.from(saved.get(path) ?? '')}`).toBe(content);
  });

  it('gives a service of 0.7.0 the newer tests in an update, and replaces no test', async () => {
    const file = 'skeleton/kv/example_test.go';
    const example = text(file);
    const updated = () =>
      writeStudentsFolder(out, { lab2T: false, language: 'go' }).then(() => text(file));
    writeFileSync(join(out, file), 'package main\n');
    expect(await updated()).toBe('package main\n');
    for (const path of [file, ...GO_LAB_TESTS]) rmSync(join(out, path));
    expect(await updated()).toBe(example);
    for (const path of GO_LAB_TESTS) expect(text(path)).toContain('func TestRaftLab');
  });

  it('replaces the lab tests of 0.13.0 in an update, unless a student has added a test', async () => {
    const [raft = '', service = ''] = GO_LAB_TESTS;
    const old = 'package main_test\nfunc TestRaftLab(t *testing.T) {}\nfunc findGrader() {}\n';
    const [current, own] = [await skeletonIn('go'), `${old}func TestMine(t *testing.T) {}\n`];
    await writeFiles(
      out,
      new Map([
        [raft, own],
        [service, old],
      ]),
    );
    const notes = await writeStudentsFolder(out, { lab2T: false, language: 'go' });
    expect(GO_LAB_TESTS.map(text)).toEqual([own, current.get(service)]);
    expect(notes.filter((note) => note.includes('raft_lab_test.go'))).toEqual([
      expect.stringContaining(`Kept ${join(out, raft)}, because it is edited.`),
    ]);
    rmSync(join(out, raft));
    await writeStudentsFolder(out, { lab2T: false, language: 'go' });
    expect(text(raft)).toBe(current.get(raft));
  });

  it('has no note on old lab tests in a folder in TypeScript, which gets no new ones', async () => {
    const other = folderWith({});
    const old = 'func TestRaftLab(t *testing.T) {}\nfunc TestMine(t *testing.T) {}\n';
    await writeFiles(
      other,
      new Map([
        ['skeleton/raft.ts', ''],
        ['skeleton/raft_lab_test.go', old],
      ]),
    );
    const notes = await writeStudentsFolder(other, { lab2T: false, language: 'typescript' });
    expect(notes).toEqual([]);
  });

  it('keeps current lab tests with an added test, and has no note on them', async () => {
    const [raft = ''] = GO_LAB_TESTS;
    const own = `${(await skeletonIn('go')).get(raft)}func TestMine(t *testing.T) {}\n`;
    writeFileSync(join(out, raft), own);
    const notes = await writeStudentsFolder(out, { lab2T: false, language: 'go' });
    expect(text(raft)).toBe(own);
    expect(notes.join('\n')).not.toContain('raft_lab_test.go');
  });

  it('keeps a service in TypeScript in an update, until the student deletes it', async () => {
    const course = allLabs.filter(({ id }) => id === '3A');
    const update = () => writeStudentsFolder(out, { lab2T: false, language: 'go', course });
    rmSync(join(out, 'skeleton/kv'), { recursive: true });
    for (const name of ['kv.ts', 'contract/service.ts'])
      writeFileSync(join(out, 'skeleton', name), '');
    await update();
    expect([text('skeleton/kv.ts'), existsSync(join(out, 'skeleton/kv'))]).toEqual(['', false]);
    expect(text('skeleton/contract/service.ts')).toContain('export');
    expect(text('labs/3A/README.md')).toContain('`sendPacket`');
    rmSync(join(out, 'skeleton/kv.ts'));
    await update();
    await addStarters(out, course);
    expect(text('skeleton/kv/kv.go')).toContain('ServeService');
    expect(text('labs/3A/README.md')).toContain('`env.Send`');
  });
});
