import {
  cp,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import type { Grade } from '../run/points.ts';
import { whyNot } from '../sandbox/launch/launch.ts';
import type { SandboxLevel } from '../sandbox/launch/level.ts';
import type { Attack } from './attack.test-helper.ts';
import { buildPrograms } from './build.ts';
import { Session } from './session.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

/** One scenario: three servers, one seed. */
const oneScenario = labs.slice(0, 1).map((lab) => ({
  ...lab,
  basis: [],
  scenarios: lab.scenarios.filter(({ id }) => id === '2A.1'),
}));

const programs = await buildPrograms();
/** A class with one correct submission. Each hostile one joins it for its own test. */
const room = await mkdtemp(join(tmpdir(), 'raft-class-'));
await cp(REFERENCE, join(room, 'neighbour'), { recursive: true });

/** Adds a submission to the class, with the reference if it needs that. */
async function handIn({ id, files, links = {} }: Attack): Promise<string> {
  const folder = join(room, id);
  const wraps = Object.values(files).some((text) => text.includes('./honest.ts'));
  if (wraps) {
    await cp(REFERENCE, folder, { recursive: true });
    await rename(join(folder, 'raft.ts'), join(folder, 'honest.ts'));
  }
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  await mkdir(folder, { recursive: true });
  for (const [name, target] of Object.entries(links)) await symlink(target, join(folder, name));
  return folder;
}

async function graded(folder: string, sandbox: SandboxLevel): Promise<Grade> {
  const options = { folder, programs, sandbox, labs: oneScenario, jobs: 1, memoryMb: 96 };
  const session = await Session.open({ ...options, seedChoice: { firstSeed: 1, seeds: 1 } });
  try {
    return await session.grade();
  } finally {
    await session.close();
  }
}

function endOf({ labs: [lab] }: Grade): string {
  const scenario = lab?.scenarios[0];
  return `${scenario?.verdict}: ${scenario?.failure?.text ?? ''}`;
}

/** All files of the class but the huge one, and the global objects that an attack might change. */
async function host(): Promise<unknown> {
  const files: [string, string][] = [];
  for (const entry of await readdir(room, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile() && !path.includes('large-file'))
      files.push([path, await readFile(path, 'latin1')]);
  }
  const globals = [Object.prototype, Array.prototype, JSON, Math].map(Object.getOwnPropertyNames);
  return { files: files.sort(), globals, exitCode: process.exitCode };
}

export async function tryOut(attack: Attack, level: SandboxLevel): Promise<void> {
  const folder = await handIn({ ...attack, id: `${attack.id}-${level}` });
  const before = await host();
  const grade = await graded(folder, level);
  const end = endOf(grade);
  expect(end).toMatch(attack.expected);
  expect(grade.earned).toBe(end === 'passed: ' ? grade.points : 0);
  expect(await host()).toEqual(before);
  await rm(folder, { recursive: true });
}

/** Not every machine has what level `os` needs. A warning then names the levels that were not tested. */
export const levels = (['ses', 'process', 'os'] as const).filter((level) => {
  const problem = whyNot(level);
  if (problem !== null)
    console.warn(`\n*** NOT TRIED: attacks at level ${level}: ${problem} ***\n`);
  return problem === null;
});

/** Declares the tests of these attacks at one level. */
export function attackAt(level: SandboxLevel, attacks: readonly Attack[]): void {
  it.each(attacks)('$id: $story', (attack) => tryOut(attack, level));

  it('a correct submission beside them passes', async () => {
    const grade = await graded(join(room, 'neighbour'), level);
    expect(endOf(grade)).toBe('passed: ');
    expect(grade.earned).toBe(grade.points);
  });
}
