import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { deadMarkdownLinks } from '../../testing/dead-links.test-helper.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { filesOf, readFiles } from './files.ts';
import {
  installPackages,
  installSolution,
  out,
  run,
  text,
  writeGoFolder,
} from './go-folder.test-helper.ts';
import { addStarters } from './starters.ts';

/** Runs `go test` or `go vet` as the guide has it. */
function fromGuide(tool: string) {
  const [line = ''] =
    RegExp(`(?<=^ {4}go )${tool} .*?\\./\\.{3}`, 'm').exec(
      text('docs/students/student-guide.md'),
    ) ?? [];
  return run('go', ...line.split(' '));
}

describeSlow('a new folder in Go', () => {
  writeGoFolder();

  it('has the Raft in Go, no optional lab, and no broken link', async () => {
    const others = (await filesOf(join(out, 'skeleton'))).filter((name) => !name.endsWith('.go'));
    expect(others).toEqual(['go.mod']);
    expect(existsSync(join(out, 'skeleton/kv'))).toBe(false);
    expect(text('labs/3A/README.md')).toContain('`env.Propose`');
    expect(text('labs/2D/README.md')).toContain('`log.go` work with a snapshot');
    expect(text('course.yaml')).toContain('language: go\n');
    const files = [...(await readFiles(out))];
    expect(deadMarkdownLinks(out, await filesOf(out))).toEqual([]);
    expect(files.reduce((sum, [, content]) => sum + content.length, 0)).toBeLessThan(8_000_000);
  });

  it("passes go vet, and the handout's test with the handout's handler", async () => {
    const blocks = [...text('labs/2A/README.md').matchAll(/^```go\n(.*?)^```/gms)];
    const [test = '', handler = ''] = blocks.map(([, code]) => code);
    const stub = /^func \(s \*Server\) HeartbeatTimeout.*?^}\n/ms;
    writeFileSync(join(out, 'skeleton/heartbeat_test.go'), test);
    const file = 'skeleton/replication.go';
    writeFileSync(join(out, file), text(file).replace(stub, handler));
    expect(await fromGuide('vet')).toMatchObject({ exitCode: 0, all: '' });
    const { all } = await fromGuide('test');
    expect(all).toMatch(/SKIP: TestFollower.*PASS: TestLeader.*\nok/s);
  });

  it('gets the stubs of lab 2F only when the student begins it', async () => {
    const labs = allLabs.filter(({ id }) => id === '2F');
    expect(await addStarters(out, labs)).toEqual(['skeleton/steady_leader.go']);
  });

  it('has no lab 2H', async () => {
    const labs = allLabs.filter(({ id }) => id === '2H');
    expect(await addStarters(out, labs)).toEqual([]);
    expect(text('README.md')).not.toContain('2H');
    expect(() => text('labs/2H/README.md')).toThrow('ENOENT');
  });

  it.each([
    ['2G', 'skeleton/with_joint.go'],
    ['3A', 'skeleton/kv/kv.go'],
  ])('gets the stubs of lab %s, and a new contract for an old one', async (lab, stubs) => {
    const [file, contract] = ['skeleton/contract/data.go', text('skeleton/contract/data.go')];
    writeFileSync(join(out, file), contract.replace(/.*Voters.*/g, ''));
    const added = await addStarters(
      out,
      allLabs.filter(({ id }) => id === lab),
    );
    expect(added.filter((path) => !/^skeleton\/kv\/(?!kv)/.test(path))).toEqual([file, stubs]);
    expect(text(file)).toBe(contract);
  });

  it("covers lab 3 with the guide's commands", async () => {
    const file = join(out, 'skeleton/kv/own_test.go');
    const test = 'func TestOwn(t *testing.T) { x := 1; x = x; t.Fail() }';
    writeFileSync(file, `package main\nimport "testing"\n${test}\n`);
    const tested = await fromGuide('test');
    expect(tested.all).toMatch(/SKIP: TestExample.*FAIL: TestOwn/s);
    expect([tested.exitCode, (await fromGuide('vet')).exitCode]).toEqual([1, 1]);
    rmSync(file);
  });

  it('fails go test -run without npm ci and on the stubs, and passes it with the solution', async () => {
    const play = (folder: string, lab: string) => run('go', 'test', '-C', folder, '-run', lab);
    expect((await play('skeleton', '2A')).all).toMatch(/Run npm ci.*\nFAIL/s);
    installPackages();
    expect((await play('skeleton', '2A')).all).toMatch(/need `restart`.*\nFAIL/s);
    expect((await play('skeleton/kv', '3A')).all).toMatch(/Lab 3A.*not written yet.*\nFAIL/s);
    installSolution();
    expect((await play('skeleton', '2A')).all).toMatch(/scenarios passed.*\nok/s);
  });

  it('passes a scenario and the example test with the solution', async () => {
    const grade = ['grader/engine/raft-lab.mjs', 'grade', 'skeleton', '--scenario', '2A.1'];
    const graded = await run(process.execPath, ...grade);
    expect(graded.all).toMatch(/2A\.1 +initial-election +4\/4/);
    const tested = await run(
      'go',
      'test',
      '-C',
      'skeleton',
      '-v',
      '-run',
      'Follower|Example',
      './...',
    );
    expect(tested.all).toMatch(/PASS: TestFollowerThatHas.*PASS: TestExampleOfClient/s);
  });
});
