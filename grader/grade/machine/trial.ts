/** Tests a machine and an installation: builds a test Raft and plays it, as a grading does. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { checkSpecification } from '../../formal/conformance/spec-source.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import type { RaftLanguage } from '../../run/languages.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { blameMachine, machineError } from '../../sandbox/launch/machine-fault.ts';
import { scratchFolder } from '../../sandbox/process/cleanup.ts';
import type { Programs } from '../build.ts';
import { bundleIn, readerOf } from '../bundle-task.ts';
import { buildTestRaft } from '../go/build.ts';
import type { RunJob } from '../jobs.ts';
import { Pool } from '../pool.ts';
import { IN_TYPESCRIPT, inWasm } from './test-rafts.ts';

export interface TrialOptions {
  readonly programs: Programs;
  readonly sandbox: SandboxLevel;
}

const RUN: RunJob = { kind: 'play', scenario: '2A.1', seed: 1, checkDeterminism: true };

/** @throws InstallationError if a part of the grader does not work, or if the verdict is not the known one. */
export async function playTrial(
  language: RaftLanguage['id'],
  options: TrialOptions,
): Promise<void> {
  const { programs, sandbox } = options;
  const { worker: program, specification } = programs;
  if (specification !== null) checkSpecification(specification);
  const rafts = { bundle: await testRaft(language, options), beside: null, sandbox };
  const pool = new Pool({ program, rafts, specification, size: 1 });
  const { result } = await pool.do(RUN).finally(() => pool.close());
  if (result.verdict === 'wrong') return;
  const [text] = result.text.split('\n');
  throw machineError(
    `a test Raft gets the verdict "${result.verdict}" instead of "wrong" (${text})`,
  );
}

async function testRaft(
  language: RaftLanguage['id'],
  options: TrialOptions,
): Promise<CompiledCode> {
  if (language === 'typescript') return bundleTestRaft(options);
  const bytes = language === 'go' ? await buildTestRaft(options.sandbox) : inWasm();
  return { name: 'test', wasm: bytes.toString('base64') };
}

/** @throws InstallationError unless a new reader compiles the test Raft in TypeScript. */
export async function bundleTestRaft(options: TrialOptions): Promise<CompiledCode> {
  await using scratch = scratchFolder();
  const folder = scratch.path;
  const reader = readerOf(folder, options);
  try {
    await writeFile(join(folder, RAFT_FILE), IN_TYPESCRIPT);
    return (await bundleIn(reader, folder)).bundle;
  } catch (error) {
    if (!(error instanceof SubmissionError)) return blameMachine(error);
    throw machineError(`a test Raft does not compile (${error.message.split('\n')[0]})`);
  } finally {
    reader.close();
  }
}
