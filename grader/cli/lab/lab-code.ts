/**
 * Compiles and loads one version of a student's code for `raft-lab lab`. Each main file (the Raft, the service) becomes
 * a bundle. The loaded code is a function that runs a batch, which is a list of jobs of one lab.
 */
import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { compiledOnce, type SpecSource } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { withScripts } from '../../grade/private/load.ts';
import { type BatchHandler, batchHandler, labOf } from '../../practice/round/batch.ts';
import { fileOf, RAFT_FILE } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import type { Subject } from '../../run/subject.ts';
import { type CompiledCode, isWasm } from '../../sandbox/compiled-code.ts';
import type { LoadOptions } from '../../sandbox/load/load.ts';
import { quietly } from '../../worker/console.ts';
import { loadRaft } from '../../worker/load-raft.ts';
import { LOADERS } from '../../worker/loaders.ts';
import { compile } from '../../worker/local/compile.ts';

export type LabBundles = readonly (readonly [MainFile, CompiledCode])[];

/**
 * Compiles each main file.
 *
 * @throws SubmissionError if the code does not compile.
 */
export async function bundlesOf(folder: string, mains: readonly MainFile[]): Promise<LabBundles> {
  const bundles: [MainFile, CompiledCode][] = [];
  for (const main of mains) bundles.push([main, await compile(folder, { main })]);
  return bundles;
}

/**
 * Compiles the code, and loads it into this process.
 *
 * @throws SubmissionError with a message for the student.
 */
export async function loadCode(folder: string, mains: readonly MainFile[]): Promise<BatchHandler> {
  return loadBundles(await bundlesOf(folder, mains), await readableSpec());
}

/**
 * Loads the bundles, and returns a function that runs a batch on the code of the batch's lab.
 *
 * @param forScripts - The options for loading TypeScript. They do not apply to WebAssembly, which needs no compartment,
 *   and whose console output would be lost in one.
 * @throws SubmissionError if the code cannot be loaded.
 */
export function loadBundles(
  bundles: LabBundles,
  source: SpecSource,
  forScripts: LoadOptions = {},
): BatchHandler {
  const optionsFor = (code: CompiledCode): LoadOptions => ({
    ...(isWasm(code) ? {} : forScripts),
    copied: true,
  });
  // A specification keeps every value that it has computed, so each version gets a new one.
  const specification = compiledOnce(source);
  const loaded = bundles.map(([main, code]) => ({
    main,
    work: quietly(() => LOADERS[main](code, optionsFor(code))),
  }));
  let ownRaft: Subject | undefined;
  return (batch, ...callbacks) => {
    const labs = withScripts(allLabs, batch.privateScripts ?? [], library);
    const { work } = loaded.find(({ main }) => main === fileOf(labOf(batch, labs))) ?? {};
    if (work === undefined) throw new Error(`the code of lab ${batch.lab} is not loaded`);
    // With `--raft own`, the service runs on the student's Raft, which is loaded at its first use.
    const raftCode = batch.onOwnRaft ? new Map(bundles).get(RAFT_FILE) : undefined;
    if (raftCode) ownRaft ??= quietly(() => loadRaft(raftCode, optionsFor(raftCode)));
    const raft = raftCode ? ownRaft : undefined;
    return batchHandler(work, { labs, specification, raft })(batch, ...callbacks);
  };
}
