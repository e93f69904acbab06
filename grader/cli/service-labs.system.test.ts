import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { ResultsDirectory } from '../class/directory.ts';
import { newFolder } from '../class/samples.test-helper.ts';
import { writeFiles } from '../output/folder.ts';
import { solutionFiles } from '../publish/handout/solutions/solution.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { isStarted } from './lab/suite/started.ts';
import { SuitePlayer } from './lab/suite/suite-player.ts';

it.each([
  ['explain skeleton --scenario 3A.1', 'explain needs a Raft, but lab 3A judges kv.ts.'],
  ['lab 3B --past linearizability', '--past needs a Raft'],
  ['grade skeleton --lab 3A --beside reference', '--beside needs a Raft'],
  ['search skeleton --lab 3A --exhaustive', '--exhaustive is only for a Raft.'],
  ['lab 2A --raft own', '--raft is only for lab 3 and lab 2T.'],
  ['lab 3B --raft mine', 'lab 3 knows only --raft own.'],
  ['lab 3A --folder grader/mutants/least', 'No kv.ts found in grader/mutants/least.'],
])('%s is refused', async (line, reason) => {
  const { code, text } = await raftLab(...line.split(' '));
  expect(text).toContain(reason);
  expect(code).toBe(2);
});

it.each(['3A.1', 'replicas-agree', 'bounded'])('hint knows %s', async (name) => {
  expect((await raftLab('hint', name, '--stage', '2')).text).toMatch(/: where to look/);
});

it('--raft own runs the service on the Raft beside it', async () => {
  const folder = newFolder();
  cpSync('reference', folder, { recursive: true });
  const election = join(folder, 'election.ts');
  const neverVotes = readFileSync(election, 'utf8').replace(
    'const grant = ',
    'const grant = false && ',
  );
  writeFileSync(election, neverVotes);
  const lab = ['lab', '--test', '3B.1', '--folder', folder];
  expect((await raftLab(...lab)).code).toBe(0);
  expect((await raftLab(...lab, '--raft', 'own')).code).toBe(1);
});

/** The model solution of lab 3A beside a Raft that does not compile. */
async function writeService(folder: string, isWrong: boolean): Promise<string> {
  await writeFiles(folder, await solutionFiles('3A'));
  writeFileSync(join(folder, 'raft.ts'), '}');
  const client = join(folder, 'service/client.ts');
  const text = readFileSync(client, 'utf8');
  if (isWrong) writeFileSync(client, text.replace(' || reply.number !== s.number', ''));
  return folder;
}

describe('a service', () => {
  it.each([
    ['3A', '3B'],
    ['3B', '3C'],
    ['3C', '3D'],
  ] as const)('that solves lab %s has not started lab %s for npm test', async (solved, next) => {
    const folder = newFolder();
    await writeFiles(folder, await solutionFiles(solved));
    for (const lab of allLabs.filter(({ id }) => id === solved || id === next))
      expect(await isStarted(new SuitePlayer(lab, folder))).toBe(lab.id === solved);
  });

  it("fails with the student's line and a trace that can be replayed", async () => {
    const wrong = await writeService(newFolder(), true);
    const trace = join(newFolder(), 'trace.jsonl');
    const run = ['--scenario', '3A.12', '--seed', '1', '--seeds', '1', '--trace', trace];
    const graded = await raftLab('grade', wrong, ...run);
    expect(graded.text).toMatch(
      /Look at\s+\S+\/service\/client\.ts:\d+.*made\s+its\s+return\s+effect/s,
    );
    expect(graded.text).toMatch(/\d+ │ .*\n +│ {3}.* = /);
    expect(graded.text).toContain('The shortest run that breaks this rule');
    expect(await raftLab('replay', trace, wrong)).toMatchObject({ code: 0 });
    const right = await raftLab('replay', trace, await writeService(newFolder(), false));
    expect(right.text).toMatch(/^Event \d+ differs/);
    writeFileSync(trace, readFileSync(trace, 'utf8').replace('"call"', '"cell"'));
    expect(await raftLab('replay', trace, wrong)).toMatchObject({ code: 2 });
  });

  it('and a Raft earn their points without each other', async () => {
    const [folder, out] = [newFolder(), join(newFolder(), 'results')];
    await writeService(join(folder, 'service'), false);
    for (const name of ['raft', 'broken']) {
      cpSync('grader/mutants/least', join(folder, name), { recursive: true });
    }
    writeFileSync(join(folder, 'broken/kv.ts'), '}');
    const runs = ['--scenario', '2A.1', '3A.1', '--seeds', '1', '--salt', 'x'];
    await raftLab('class', 'grade', folder, ...runs, '--out', out);
    const all = await (await ResultsDirectory.open(out)).readAll();
    const verdicts = all.map(({ id, results }) => [
      id,
      ...results.labs.map(({ scenarios }) => scenarios[0]?.verdict),
    ]);
    expect(verdicts).toEqual([
      ['broken', 'passed', 'crashed'],
      ['raft', 'passed', 'not written yet'],
      ['service', 'crashed', 'passed'],
    ]);
  });
});
