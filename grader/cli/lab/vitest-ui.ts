/** Opens a lab in Vitest UI, which the students' folder does not include. */
import { relative, resolve } from 'node:path';
import { execa } from 'execa';
import type { Lab } from '../../run/lab.ts';
import { ROOT } from '../places.ts';

/** Plays the labs in a browser until the user stops it. Returns whether all scenarios passed. */
export async function openLabs(labs: readonly Lab[], folder: string): Promise<boolean> {
  const files = labs.map(({ id }) => `labs/${id}/lab.test.ts`);
  // The name of a test starts with the id of its scenario and a space.
  const ids = labs.flatMap(({ scenarios }) => scenarios.map(({ id }) => id.replace('.', '\\.')));
  const names = ['--testNamePattern', ids.map((id) => `${id} `).join('|')];
  const { exitCode } = await execa('vitest', ['--ui', '--project', 'labs', ...files, ...names], {
    cwd: ROOT,
    preferLocal: true,
    stdio: 'inherit',
    reject: false,
    env: { RAFT_LAB_SUBMISSION: relative(ROOT, resolve(folder)) || '.' },
  });
  return exitCode === 0;
}
