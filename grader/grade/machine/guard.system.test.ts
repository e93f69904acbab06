import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { isCutShort } from '../../class/cut-short.ts';
import type { Grade } from '../../run/points.ts';
import { briefly } from '../../run/report/terminal.ts';
import { MachineError } from '../../sandbox/launch/machine-fault.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { READY } from '../../sandbox/process/frames.ts';
import { ROOT } from '../../sandbox/root.ts';
import { buildPrograms, type Programs } from '../build.ts';
import { Session } from '../session.ts';
import { inWasm } from './test-rafts.ts';
import { playTrial } from './trial.ts';

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});

function fileWith(name: string, content: string | Buffer): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, content);
  return path;
}

/** Code for a process that ends as soon as it is ready, as V8 does without memory. */
const DIES = `(await import('node:fs')).writeSync(3, '${READY}'); process.exit(134);`;

async function gradeWith(
  others: Partial<Programs>,
  folder = join(ROOT, 'reference'),
): Promise<Grade> {
  const session = await Session.open({
    folder,
    programs: { ...programs, ...others },
    labs: labs.slice(0, 1).map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(0, 2) })),
    seedChoice: { firstSeed: 1, seeds: 3 },
    jobs: 1,
  });
  return session.grade().finally(() => session.close());
}

it.each(['worker', 'reader'])(
  'a %s that also dies on the test Raft gives no grade',
  async (part) => {
    await expect(gradeWith({ [part]: fileWith('dies.mjs', DIES) })).rejects.toThrow(MachineError);
  },
);

it('a module has a test Raft of its own', async () => {
  await playTrial('wasm', { programs, sandbox: 'ses' });
  const code = `WebAssembly.Instance = function () { throw new RangeError('Out of memory'); };
    await import(${JSON.stringify(programs.worker)});`;
  const grade = gradeWith(
    { worker: fileWith('worker.mjs', code) },
    fileWith('raft.wasm', inWasm()),
  );
  await expect(grade).rejects.toThrow(/a test Raft gets the verdict "crashed".*Out of memory/);
});

it('a correct Raft starts no further worker', async () => {
  const starts = fileWith('starts', '');
  const code = `(await import('node:fs')).appendFileSync(${JSON.stringify(starts)}, '.');
    await import(${JSON.stringify(programs.worker)});`;
  const worker = fileWith('worker.mjs', code);
  const grade = await gradeWith({ worker });
  expect([grade.earned, isCutShort(grade)]).toEqual([grade.points, false]);
  expect(readFileSync(starts, 'utf8')).toBe('.');
});

it('a Raft that kills its workers on a sound machine has a verdict, and the rest is not played', async () => {
  const code = `const parse = JSON.parse;
    JSON.parse = (text) => {
      const value = parse(text);
      if (value?.code?.bundle.name !== 'reference') return value;
      process.exit(134);
    };
    await import(${JSON.stringify(programs.worker)});`;
  const grade = await gradeWith({ worker: fileWith('worker.mjs', code) });
  expect(grade.labs[0]?.scenarios.map(briefly)).toEqual(['out of budget', 'not played']);
  expect(isCutShort(grade)).toBe(true);
});
