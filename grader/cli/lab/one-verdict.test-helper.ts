/** Plays the same code as `lab` does, and as `grade`, `pack` and `class grade` do. */
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buildPrograms } from '../../grade/build.ts';
import { Session } from '../../grade/session.ts';
import type { LabResults } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import type { Workers } from '../../practice/round/runner.ts';
import type { Lab } from '../../run/lab.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { ROOT } from '../../sandbox/root.ts';
import { writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { selectLabs } from '../common/selection.ts';

/** A copy of a folder of the kit with another `raft.ts`. The old one becomes `stubs.ts`. */
export async function withRaft(base: 'skeleton' | 'reference', raft: string): Promise<string> {
  const stubs = await readFile(join(ROOT, base, 'raft.ts'), 'utf8');
  const folder = await writeSubmission({ 'stubs.ts': stubs });
  await cp(join(ROOT, base), folder, { recursive: true, filter: (path) => !path.endsWith('go') });
  await writeFile(join(folder, 'raft.ts'), raft);
  return folder;
}

/** The lab of a scenario with only that scenario, by default with its own number of seeds. */
function labsWithOnly(id: string, seeds?: number): readonly Lab[] {
  return selectLabs({ scenario: [id] }).map((lab) => ({
    ...lab,
    scenarios: lab.scenarios.map((one) => ({ ...one, seeds: seeds ?? one.seeds })),
  }));
}

export async function inLab(
  workers: Workers,
  folder: string,
  id: string,
  seeds?: number,
): Promise<LabResults> {
  const labs = labsWithOnly(id, seeds);
  const choice = { labs, folder, isWhole: false, past: [], earlier: [], showsOutput: true };
  const round = new LabRound(choice, { workers, signal: new AbortController().signal });
  await round.play();
  return round.results;
}

export async function inGrading(
  sandbox: SandboxLevel,
  folder: string,
  id: string,
  seeds?: number,
): Promise<ScenarioGrade | undefined> {
  const [labs, programs] = [labsWithOnly(id, seeds), await buildPrograms()];
  const options = { folder, labs, programs, sandbox, seedChoice: { firstSeed: 1 }, jobs: 1 };
  const session = await Session.open(options);
  const grade = await session.grade().finally(() => session.close());
  return grade.labs[0]?.scenarios[0];
}
