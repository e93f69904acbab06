/** Compiles one version of a student's code for `raft-lab lab`, and loads it for a debugger. */
import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import type { WorkerCode } from '../../grade/jobs.ts';
import type { RoundSetting } from '../../practice/round/runner.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { quietly } from '../../worker/console.ts';
import type { JobHandler } from '../../worker/job-handler.ts';
import { loadWorkerCode } from '../../worker/load-code.ts';
import { compile } from '../../worker/local/compile.ts';

/**
 * Compiles each main file, such as the Raft and the service. Returns the code for a worker, by its main file.
 *
 * @throws SubmissionError if the code does not compile.
 */
export async function compileMains(
  folder: string,
  mains: readonly MainFile[],
  { onOwnRaft, ...setting }: RoundSetting & Pick<WorkerCode, 'whileExists'> = {},
): Promise<ReadonlyMap<string, WorkerCode>> {
  const codes = new Map<string, WorkerCode>();
  for (const main of new Set(mains)) {
    // With `onOwnRaft`, the Raft is the first of the main files.
    const beside = (onOwnRaft && codes.get(RAFT_FILE)?.bundle) || null;
    codes.set(main, { ...setting, main, bundle: await compile(folder, { main }), beside });
  }
  return codes;
}

/**
 * Compiles the code, and loads it into this process. Returns a handler for each main file.
 *
 * @throws SubmissionError with a message for the student.
 */
export async function loadMains(
  ...version: Parameters<typeof compileMains>
): Promise<ReadonlyMap<string, JobHandler>> {
  const codes = await compileMains(...version);
  const specification = await readableSpec();
  const setting = { labs: allLabs, library, specification, optionsFor: () => ({ copied: true }) };
  return new Map(
    [...codes].map(([main, code]) => [main, quietly(() => loadWorkerCode(code, setting))]),
  );
}
