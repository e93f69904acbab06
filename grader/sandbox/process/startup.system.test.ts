import { chmodSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { loadChoice } from '../../cli/cluster/load-choice.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { buildPrograms, type Programs } from '../../grade/build.ts';
import { bundleIn, readerOf } from '../../grade/bundle-task.ts';
import { playTrial } from '../../grade/machine/trial.ts';
import { runStudentTests } from '../../practice/own-scenarios/run-tests.ts';
import { RealCluster } from '../../real-cluster/real-cluster.ts';
import { InstallationError } from '../../run/installation-error.ts';
import { raftText, writeSubmission } from '../submissions.test-helper.ts';
import { temporaryFolder } from './cleanup.ts';

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.resetModules();
});

/** Returns the path of a new file, which is missing if there is no text. */
function fileWith(text: string | null): string {
  const path = join(temporaryFolder(), 'program.mjs');
  if (text !== null) writeFileSync(path, text);
  return path;
}

/** The message of the installation error with which something fails. */
async function refusalOf(action: Promise<unknown>): Promise<string> {
  const error = await action.catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ name: new InstallationError().name });
  expect(`${error}`).not.toContain('\n');
  return `${error}`;
}

const DAMAGES = [
  ['cut off', 'function serve() {', 'SyntaxError: Unexpected end of input'],
  ['missing', null, 'Cannot find module'],
  ['empty', '', 'it ended with exit code 0'],
] as const;
const bundle = { name: 'x', code: '', sourceMap: '', insertions: [] };

describe.each(DAMAGES)('a program that is %s is no verdict', (_, text, reason) => {
  it.each([
    ['worker', 'a worker'],
    ['reader', 'the reader'],
  ])('the %s', async (program, part) => {
    const broken = { ...programs, [program]: fileWith(text) };
    const refusal = await refusalOf(
      playTrial('typescript', { programs: broken, sandbox: 'process' }),
    );
    expect(refusal).toContain(`${part} cannot start`);
    expect(refusal).toContain(reason);
  });

  it('a real server', async () => {
    const service = loadChoice({ kind: 'kit', reads: 'log' });
    const options = {
      code: bundle,
      service,
      size: 1,
      folder: temporaryFolder(),
      hasSnapshots: false,
    };
    const refusal = await refusalOf(RealCluster.open({ ...options, program: fileWith(text) }));
    expect(refusal).toContain(reason);
  });

  it('a worker of lab 2T', async () => {
    const script = { lab: '2T', file: '', code: '', sourceMap: '', insertions: [] };
    const options = { subjects: { version: 1, rafts: [] }, script, sandbox: 'process' } as const;
    const refusal = await refusalOf(runStudentTests({ ...options, program: fileWith(text) }));
    expect(refusal).toContain('a worker cannot start');
  });
});

it('a worker that fails to start once gets a second try', async () => {
  const worker = fileWith(`
    import { existsSync, writeFileSync } from 'node:fs';
    const mark = import.meta.filename + '.tried';
    if (!existsSync(mark)) { writeFileSync(mark, ''); process.exit(1); }
    await import('./program.mjs');`);
  writeFileSync(join(worker, '../program.mjs'), readFileSync(programs.worker));
  const trial = playTrial('typescript', { programs: { ...programs, worker }, sandbox: 'ses' });
  await expect(trial).resolves.toBeUndefined();
});

const COMPILERS = [
  ['is not executable', 0o644, '', 'EACCES'],
  ['has another version', 0o755, 'echo 0.1.2', 'has version "0.1.2" instead of'],
  ['dies at once', 0o755, 'kill -9 $$', 'it was ended by SIGKILL'],
] as const;

it.runIf(process.platform !== 'win32').each(COMPILERS)(
  'a compiler that %s is no verdict',
  async (_, mode, script, reason) => {
    const compiler = fileWith(`#!/bin/sh\n${script}\n`);
    chmodSync(compiler, mode);
    vi.stubEnv('ESBUILD_BINARY_PATH', compiler);
    vi.resetModules();
    const fresh = await import('../compile/bundle.ts');
    expect(await refusalOf(fresh.bundle('skeleton'))).toContain(reason);
  },
);

it('a specification that does not compile is no verdict', async () => {
  const whole = await readableSpec();
  const specification = { ...whole, modules: whole.modules.slice(0, 1) };
  const trial = playTrial('typescript', {
    programs: { ...programs, specification },
    sandbox: 'ses',
  });
  expect(await refusalOf(trial)).toContain('the specification is missing or damaged');
});

it('a missing folder for temporary files is no verdict', async () => {
  const missing = fileWith(null);
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, missing);
  const fresh = await import('./cleanup.ts');
  expect(fresh.temporaryFolder).toThrow(`cannot write temporary files to ${missing} (ENOENT)`);
});

const ODD = ['a*b', "ü #1 %41 [x] {a,b} $y 'z'", 'what?', '--flag'];
const allowed = process.platform === 'win32' ? ODD.filter((name) => !/[*?]/.test(name)) : ODD;

it.each(allowed)('a Raft and a reader in a folder named %s work', async (name) => {
  const folder = join(await writeSubmission({}), name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'raft.ts'), raftText({ restart: 'return "my own";' }));
  const program = join(folder, 'reader.mjs');
  copyFileSync(programs.reader, program);
  const reader = readerOf(folder, {
    programs: { ...programs, reader: program },
    sandbox: 'process',
  });
  const { bundle: made } = await bundleIn(reader, folder).finally(() => reader.close());
  expect(made.code).toContain('my own');
});
