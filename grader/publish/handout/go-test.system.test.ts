/** The labs that `go test` plays. The grader is a stand-in; `go-new-folder.exam.test.ts` has the real one. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { hasFeature, isRaftLab, isServiceLab } from '../../run/lab.ts';
import { COMMAND } from './engine.ts';
import { writeFiles } from './files.ts';
import { GO_LAB_TESTS } from './starters.ts';
import { skeletonIn } from './students.ts';

const out = mkdtempSync(join(tmpdir(), 'go test '));
const OWN_MAIN = `package main
import ("os"; "testing")
func TestMain(m *testing.M) { os.Chdir(os.TempDir()); os.Exit(m.Run()) }
func TestOwnVote2B(t *testing.T) {}`;

const writeGrader = (code: string) => writeFiles(out, new Map([[COMMAND, code]]));

async function goTest(folder: string, ...flags: readonly string[]): Promise<string> {
  const args = ['test', '-vet=off', ...flags];
  return (await execa('go', args, { cwd: join(out, folder), reject: false, all: true })).all;
}

beforeAll(async () => {
  await writeFiles(out, new Map([...(await skeletonIn('go')), ['skeleton/own_test.go', OWN_MAIN]]));
  await writeGrader('console.log(...process.argv.slice(2));');
});

it('has the same test for both programs', () => {
  const [one, other] = GO_LAB_TESTS.map((path) => readFileSync(join(out, path), 'utf8'));
  expect(one).toBe(other);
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
    ...(service ?? []),
    '2F',
  ]);
  const spelled = '2a.1|2A\\.12|TestInitialElection2C|Lab2D|With3Candidates';
  expect(await played('skeleton', '-run', spelled)).toEqual(['2A.1', '2A.12', '2C', '2D']);
  expect(await played('skeleton', '-run', '^TestOwnVote2B$')).toEqual([]);
  expect(await played('skeleton', '-run', '2A', '-list', '.')).toEqual([]);
  expect(await goTest('skeleton', '-run', '.')).toMatch(/^No lab is played.*-run 2A\nPASS/);
});

it('takes no result from the cache, and explains a failure', async () => {
  expect(await goTest('skeleton', '-run', '2A', '.')).toMatch(/^ok/);
  await writeGrader('console.log("The report."); process.exitCode = 1;');
  expect(await goTest('skeleton', '-run', '2A', '.')).toMatch(/^The report.*2A did not pass/s);
  rmSync(join(out, COMMAND));
  expect(await goTest('skeleton', '-run', '2A')).toMatch(/npx raft-lab lab 2A --folder.*\nFAIL/s);
});
