/**
 * The work of `raft-lab spec mistakes`, which is mutation testing for the specification. It makes small mistakes in a
 * module, one at a time, and runs the default check on each. A mistake that no model catches is a survivor. Each
 * survivor must be listed in a file such as `spec/survivors.json`, with the reason why it is safe.
 */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../base/decode.ts';
import { JsonError, readJson } from '../../base/saved-json.ts';
import { SpecError, ValueError } from '../../formal/tla/error.ts';
import { tlaParser } from '../../formal/tla/load.ts';
import { withParents } from '../../formal/tla/mistakes/expressions.ts';
import {
  keyOf,
  mistakesOf,
  type SpecMistake,
  sampleOf,
  textWith,
} from '../../formal/tla/mistakes/mistakes.ts';
import {
  CorrectSpecFails,
  type MistakeOutcome,
  mistakeOutcomes,
} from '../../formal/tla/mistakes/outcomes.ts';
import {
  faultLines,
  mistakeLines,
  outcomeTable,
  outcomeText,
} from '../../formal/tla/mistakes/summary.ts';
import {
  listFaults,
  type SafeSurvivor,
  SurvivorsError,
  survivorsOf,
} from '../../formal/tla/mistakes/survivors.ts';
import type { TrialModel } from '../../formal/tla/mistakes/trial.ts';
import type { Module } from '../../formal/tla/syntax/ast.ts';
import { defaultJobs, raftJobs } from '../../formal/tla/tlc/default-check.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { familyOf, specFile } from '../../formal/tla/tlc/models.ts';
import { OutputFolder } from '../../output/folder.ts';
import { readFiles } from '../../publish/handout/files.ts';
import { defaultJobs as usableCores } from '../../sandbox/process/capacity.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { read } from '../common/files.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { counted, print } from '../common/terminal.ts';
import { inKit } from '../places.ts';
import { TrialsInProcesses } from './mistake-trials.ts';
import { VerdictFile } from './verdict-file.ts';

export interface MeasureOptions {
  readonly sample: number;
  readonly all?: true;
  readonly list?: true;
  readonly out?: string;
  readonly model?: readonly string[];
  readonly folder: string;
  readonly jobs?: number;
}

/**
 * A module that gets mistakes. `survivors` is the file that lists its survivors, and `family` selects its models (see
 * `familyOf`). `stateLimit` is that of the default check. The service has a lower one, because a mistake can make its
 * models endless, and they would fill the memory first.
 */
const RAFT = { name: 'Raft', survivors: 'survivors.json', family: '', stateLimit: 1_000_000 };
const TARGETS = [
  RAFT,
  { name: 'Service', survivors: 'service-survivors.json', family: 'Service', stateLimit: 100_000 },
  { ...RAFT, name: 'RaftDisk', survivors: 'disk-survivors.json', family: 'Disk' },
];

type TargetModule = typeof RAFT;

/** The first argument may name the module. All others name mistakes. */
export function splitNames(args: readonly string[]): { target: TargetModule; names: string[] } {
  const target = TARGETS.find(({ name }) => name === args[0]) ?? RAFT;
  return { target, names: args.slice(target.name === args[0] ? 1 : 0) };
}

/**
 * Lists, writes or checks the selected mistakes. Returns the exit code: 1 if the list of survivors is wrong, or if a
 * model fails without any mistake.
 */
export async function measureCheck(
  args: readonly string[],
  options: MeasureOptions,
): Promise<0 | 1> {
  const { target, names } = splitNames(args);
  try {
    const file = `${target.name}.tla`;
    const text = await read(
      join(options.folder, file),
      ' Name the folder of the specification: --folder <folder>',
    );
    const parse = await tlaParser();
    const correct = parse(text.toString(), file);
    const library = (name: string) => {
      const path = specFile(options.folder, `${name}.tla`);
      return existsSync(path) ? parse(decodeText(readFileSync(path)), `${name}.tla`) : null;
    };
    const all = mistakesOf(correct, withParents(correct, library));
    const sample = options.all ? all : sampleOf(all, options.sample);
    const chosen = names.length === 0 ? sample : selectMistakes(names, all);
    if (options.list) print(chosen.flatMap((mistake) => mistakeLines(mistake)));
    else if (options.out !== undefined)
      await writeWrong(correct, chosen, { ...options, out: options.out });
    else return await measure({ target, all, chosen, isNamed: names.length > 0 }, options);
    return 0;
  } catch (error) {
    const isErrorInSpec =
      error instanceof SpecError ||
      error instanceof ValueError ||
      error instanceof CorrectSpecFails;
    if (!isErrorInSpec) throw error;
    print([
      error.message,
      'Mistakes can only be measured in a specification that passes: npx raft-lab spec',
    ]);
    return 1;
  }
}

/** Returns the mistakes with these ids, and all mistakes in the definitions with these names. */
function selectMistakes(names: readonly string[], all: readonly SpecMistake[]): SpecMistake[] {
  const matches = (name: string, { id, definition }: SpecMistake) =>
    name === id || name === definition;
  const unknown = names.find((name) => !all.some((mistake) => matches(name, mistake)));
  if (unknown !== undefined) {
    throw new UsageError(
      `There is no mistake ${unknown}. Name Service or RaftDisk first if it is not in Raft.tla. To list all: npx raft-lab spec mistakes --all --list`,
    );
  }
  return all.filter((mistake) => names.some((name) => matches(name, mistake)));
}

/** For `--out`: writes a copy of the specification with one mistake in it. */
async function writeWrong(
  correct: Module,
  [mistake, ...others]: readonly SpecMistake[],
  { folder, out }: { readonly folder: string; readonly out: string },
): Promise<void> {
  if (mistake === undefined || others.length > 0) {
    throw new UsageError(`--out needs the name of one mistake, such as ${mistake?.id}.`);
  }
  const { file } = correct.at;
  const copy = new OutputFolder(out, { inputs: [folder], mark: file });
  await copy.write(
    new Map([...(await readFiles(folder)), [file, textWith(correct.text, mistake)]]),
  );
  print([
    ...mistakeLines(mistake),
    `To check it: npx raft-lab spec --folder ${JSON.stringify(out)}`,
  ]);
}

interface ChosenMistakes {
  readonly target: TargetModule;
  readonly all: readonly SpecMistake[];
  readonly chosen: readonly SpecMistake[];
  /** True if the command line names them. Then each outcome is printed, and otherwise only the survivors. */
  readonly isNamed: boolean;
}

async function measure(
  { target, all, chosen, isNamed }: ChosenMistakes,
  options: MeasureOptions,
): Promise<0 | 1> {
  const file = join(options.folder, target.survivors);
  const survivors = await readSurvivors(file);
  const models = await trialModels(target, options);
  print([
    `Trying ${chosen.length} of ${counted(all.length, 'mistake')} in ${counted(models.length, 'check')}.`,
  ]);
  const outcomes = await outcomesWithProgress(chosen, models, options.jobs ?? usableCores());
  for (const [mistake, outcome] of outcomes) {
    const reason = survivors.get(keyOf(mistake))?.reason;
    // The outcome of a survivor is `null`.
    if (outcome === null && reason !== undefined)
      print(mistakeLines(mistake, `is safe. ${reason}`));
    else if (isNamed && outcome !== null) print(mistakeLines(mistake, outcomeText(outcome)));
  }
  const faults = faultLines(listFaults(survivors, outcomes, all), outcomes, file);
  print([...faults, '', ...outcomeTable(outcomes)]);
  return faults.length === 0 ? 0 : 1;
}

async function readSurvivors(file: string): Promise<ReadonlyMap<string, SafeSurvivor>> {
  if (!existsSync(file)) return new Map();
  return await read(file)
    .then((content) => survivorsOf(readJson(content)))
    .catch(refuseOn(JsonError, file))
    .catch(refuseOn(SurvivorsError, file));
}

/**
 * Returns the models of the default check that use the target module. It reads all their files before the first check,
 * so that an edit during the run changes nothing.
 */
async function trialModels(
  { name: target, family, stateLimit }: TargetModule,
  { folder, model: only }: MeasureOptions,
): Promise<TrialModel[]> {
  const jobs =
    family === ''
      ? await raftJobs(folder)
      : (await defaultJobs(folder)).filter(({ job }) => familyOf(job.name) === family);
  const names = [...new Set(jobs.map(({ job }) => job.name))];
  if (names.length === 0)
    throw new UsageError(
      `${folder} contains no model. Name the folder of the specification: --folder <folder>`,
    );
  const unknown = only?.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new UsageError(`The default check has no model ${unknown}. Models: ${names.join(', ')}.`);
  }
  const kept = process.env['RAFT_LAB_BUILT']; // The folder of the build cache.
  const models: TrialModel[] = [];
  for (const { job, walks } of jobs.filter((one) => only?.includes(one.job.name) ?? true)) {
    const loaded = await loadJob(folder, job, kept === undefined ? {} : { kept });
    const modules = Object.fromEntries(loaded.modules.map(({ name, text }) => [name, text]));
    const title = walks === null ? job.name : `${job.name}, seed ${walks.seed}`;
    const { root, config } = job;
    if (target in modules) models.push({ title, root, config, walks, modules, target, stateLimit });
  }
  return models;
}

async function outcomesWithProgress(
  mistakes: readonly SpecMistake[],
  models: readonly TrialModel[],
  cores: number,
): Promise<ReadonlyMap<SpecMistake, MistakeOutcome>> {
  const trials = new TrialsInProcesses(cores);
  const line = new ProgressLine();
  try {
    return await mistakeOutcomes(mistakes, models, {
      trials,
      store: new VerdictFile(inKit('out/spec/mistakes.jsonl')),
      progress: (model, left) => {
        const place = `Check ${models.indexOf(model) + 1} of ${models.length}, ${model.title}`;
        line.show(`${place}: ${counted(left, 'mistake')} left`);
      },
    });
  } finally {
    line.clear();
    await trials.close();
  }
}
