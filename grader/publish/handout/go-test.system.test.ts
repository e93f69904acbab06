/** The labs that `go test` plays. The grader is a stand-in; `go-test.exam.test.ts` has the real one. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { writeFiles } from '../../output/folder.ts';
import { hasFeature, isRaftLab, isServiceLab } from '../../run/lab.ts';
import { COMMAND } from './engine.ts';
import { GO_LAB_TESTS } from './go-tests.ts';
import { skeletonIn } from './kit-files.ts';

const out = mkdtempSync(join(tmpdir(), 'go test '));
const OWN_MAIN = `package main
import ("flag"; "os"; "testing")
func TestMain(m *testing.M) { flag.Bool("mine", false, ""); os.Chdir(os.TempDir()); os.Exit(m.Run()) }
func TestOwnVote2B(t *testing.T) {}
func TestBackup3B(t *testing.T) {}
func Test2E(t *testing.T) {}
func TestRaftLab2D(t *testing.T) { t.Log("my own") }`;

const writeGrader = (code: string) => writeFiles(out, new Map([[COMMAND, code]]));

async function goTest(folder: string, ...flags: readonly string[]): Promise<string> {
  const args = ['test', '-vet=off', ...flags];
  return (await execa('go', args, { cwd: join(out, folder), reject: false, all: true })).all;
}

/** Runs the compiled tests, which saves a link for each filter. */
const tester = (...args: readonly string[]) =>
  execa(join(out, 'tester'), args, { cwd: join(out, 'skeleton'), reject: false });

beforeAll(async () => {
  await writeFiles(out, new Map([...(await skeletonIn('go')), ['skeleton/own_test.go', OWN_MAIN]]));
  await writeGrader('console.log(...process.argv.slice(2));');
  expect(await goTest('skeleton', '-c', '-o', '../tester')).toBe('');
});

it('has the same tests for both programs, but none of lab 2 for the service', () => {
  const [one, other] = GO_LAB_TESTS.map((path) => readFileSync(join(out, path), 'utf8'));
  expect(one?.replace(/^func TestRaftLab2.*\n/gm, '')).toBe(other);
});

it('plays the labs that a filter names, and no others', async () => {
  const played = async (folder: string, ...flags: readonly string[]) =>
    (await goTest(folder, ...flags)).match(/(?<=^lab .*)\b[23][A-Z]\S*(?!.*--test)/gm) ?? [];
  const inGo = allLabs.filter((lab) => isRaftLab(lab) && !hasFeature(lab, 'disks'));
  const [raft, service] = [inGo, allLabs.filter(isServiceLab)].map((all) =>
    all.map(({ id }) => id),
  );
  expect(await played('skeleton', '-run', '[23][a-y]')).toEqual([raft, service].flat());
  expect(await played('skeleton/kv', '-run', 'Test3')).toEqual(service);
  expect(await played('skeleton', '-run', '2|3|2F')).toEqual([
    ...['2A', '2B', '2C', '2D', '2E'],
    '2F',
    ...(service ?? []),
  ]);
  const spelled = '2a.1|2A\\.12|TestInitialElection2C|Lab2D|With3Candidates';
  expect(await played('skeleton', '-run', spelled)).toEqual(['2A.1', '2A.12', '2C', '2D']);
  expect(await played('skeleton', '-run', '^TestOwnVote2B$')).toEqual([]);
  expect(await played('skeleton', '-run', '2A', '-list', '.')).toEqual([]);
  expect(await goTest('skeleton', '-run', '.')).toMatch(/^No lab is played.*-run 2A\nPASS/);
});

it.each([
  ['^TestRaftLab2B$', 0, /^lab 2B .*\nPASS/],
  ['^\\QTestRaftLab2G\\E$', 0, /^lab 2G .*\nPASS/],
  ['^(TestRaftLab2A|TestRaftLab2F)$', 0, /^lab 2A .*\nlab 2F .*\nPASS/],
  ['^TestRaftLab$', 0, /^(lab 2[A-E] .*\n){5}PASS/],
  ['3A', 0, /^lab 3A .*\nPASS/],
  ['2H', 1, /^Lab 2H needs a Raft in TypeScript.$/],
  ['TestFigure82C', 0, /^lab 2C .*\nPASS/],
  ['TestInitialElection', 1, /^TestInitialElection is .* -run 2A$/],
  ['^TestPersist23C$', 1, /^TestPersist2 is .* -run 2C$/],
  ['OwnVote|TestSnapshotInit3D', 1, /^TestSnapshotInit is .* -run 2D$/],
  ['TestSnapshotOfMine', 0, /^No lab.*\nPASS/],
  ['TestBackup3B', 0, /^No lab.*\nPASS/],
  ['^Test2E$', 0, /^No lab.*\nPASS/],
])('-test.run %s exits with %i', async (filter, code, text) => {
  const { stdout, exitCode } = await tester('-test.run', filter, '-mine');
  expect(stdout).toMatch(text);
  expect(exitCode).toBe(code);
});

it("runs a student's tests that have the name of a lab, or one of MIT's", async () => {
  expect((await tester('-test.run=2D', '-test.v')).stdout).toMatch(/my own.*\nlab 2D /s);
  const both = await goTest('skeleton', '-v', '-run', 'TestBackup3B', './...');
  expect(both).toContain('PASS: TestBackup3B');
  expect(both).not.toMatch(/FAIL|^lab /m);
});

it('has new seeds in each round of -count', async () => {
  expect((await tester('-test.run=2A.6', '-test.count=3')).stdout).toMatch(
    /^lab 2A .*--seed 1001 --scenario 2A.6\n.*--seed 2001 --scenario 2A.6\nPASS/s,
  );
});

it("names raft-lab debug in a debugger's build", async () => {
  expect(await goTest('skeleton', '-gcflags=-N -l', '-run', '2B')).toMatch(
    /raft-lab debug 2B.1\nlab 2B/,
  );
});

it('takes no result from the cache, and explains a failure', async () => {
  expect(await goTest('skeleton', '-run', '2A', '.')).toMatch(/^ok/);
  await writeGrader('console.log("The report."); process.exitCode = 1;');
  expect(await goTest('skeleton', '-run', '2A', '.')).toMatch(/^The report.*2A did not pass/s);
  rmSync(join(out, COMMAND));
  expect(await goTest('skeleton', '-run', '2A')).toMatch(/npx raft-lab lab 2A --folder.*\nFAIL/s);
});
