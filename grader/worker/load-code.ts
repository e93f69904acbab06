/** Loads one version of a submission's code, for a worker process or for a debugger in the command's own process. */
import { pastRules } from '../checkers/property.ts';
import { compiledOnce, type SpecSource } from '../formal/conformance/spec-query.ts';
import type { WorkerCode } from '../grade/jobs.ts';
import { type ScenarioLibrary, withScripts } from '../grade/private/load.ts';
import { fileOf, type Lab, RAFT_FILE } from '../run/lab.ts';
import type { CompiledCode } from '../sandbox/compiled-code.ts';
import type { LoadOptions } from '../sandbox/load/load.ts';
import type { JobHandler } from './job-handler.ts';
import { loadRaft } from './load-raft.ts';
import { LOADERS } from './loaders.ts';

/** Everything that stays the same for all versions of the code. */
export interface CodeSetting {
  readonly labs: readonly Lab[];
  /** The module that private scenarios import. */
  readonly library: ScenarioLibrary;
  readonly specification: SpecSource | null;
  optionsFor(code: CompiledCode): LoadOptions;
}

/** @throws SubmissionError if the code cannot be loaded. */
export function loadWorkerCode(
  { main = RAFT_FILE, bundle, beside, privateScripts = [], past = [] }: WorkerCode,
  { labs, library, specification, optionsFor }: CodeSetting,
): JobHandler {
  const createHandler = LOADERS[main](bundle, optionsFor(bundle));
  const labsOfFile = labs.filter((lab) => fileOf(lab) === main);
  return createHandler({
    labs: withScripts(labsOfFile, privateScripts, library).map((lab) => ({
      ...lab,
      properties: pastRules(lab.properties, past),
    })),
    // A specification caches every value that it has computed, so each version gets a new one.
    specification: compiledOnce(specification),
    raft: beside === null ? undefined : loadRaft(beside, optionsFor(beside)),
  });
}
