/**
 * Helps to judge a result after a user has edited `Raft.tla` to try an idea. The models do not follow every edit, so a
 * result can mislead in two ways:
 *
 * - A counterexample may take a step that only the model has, and the edited Raft forbids (`foreign-step.ts`).
 * - A search may never try the edited rule, because its model or an extension replaces that rule.
 *
 * This file detects both, and words the warnings.
 */

import { randomOf } from '../../formal/tla/check/check.ts';
import type { Model } from '../../formal/tla/check/model.ts';
import { evaluationError } from '../../formal/tla/check/outcome.ts';
import type { Place } from '../../formal/tla/error.ts';
import { isWitness } from '../../formal/tla/report.ts';
import { needsWalks } from '../../formal/tla/tlc/default-check.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { familyOf, type Job } from '../../formal/tla/tlc/models.ts';
import type { Value } from '../../formal/tla/values/value.ts';
import { CHOICES, type CheckedRun, foreignStep } from './foreign-step.ts';
import type { NameStep } from './printed-run.ts';
import { extensionIn } from './property-kinds.ts';

/**
 * Returns a warning if the user's Raft does not allow a run of a model, or if the kit cannot tell. Returns `undefined`
 * if it allows the run. Models that are not about Raft, or that start in made-up states, get no warning either.
 */
export async function foreignLine(
  folder: string,
  run: CheckedRun,
  nameStep: NameStep,
): Promise<string | undefined> {
  const { job, modules, states } = run;
  const names = modules.map(({ name }) => name);
  if (!names.includes('RaftProperties') || names.includes('MadeUp')) return undefined;
  const kept = process.env['RAFT_LAB_BUILT']; // The folder of the build cache.
  // A refinement such as RefinesRaft does not compile with the replacements of `foreignStep`.
  const loadOptions = { stepsOnly: true, ...(kept !== undefined && { kept }) };
  const at = await foreignStep(run, (ownJob) => loadJob(folder, ownJob, loadOptions));
  if (at === null) return undefined;
  const file = extensionIn(modules) ?? 'Raft.tla';
  if (at === 0) return `The kit cannot play this run from Init of ${file}, so it gives no verdict.`;
  const subject = at < states.length ? `${nameStep(at)} is` : 'The error is in';
  return `${subject} a step of ${job.root} that ${file} lacks, so the run says nothing about your Raft.`;
}

/** True if an error is in `Raft.tla` or an extension. */
export function isInRaft({ at }: { readonly at: Place }): boolean {
  return /\bRaft(Steady|Joint|Disk|Chunks)?\.tla$/.test(at.file);
}

/** True if evaluating some property in the last step of a run causes an error. */
export function propertyThrows(model: Model, run: readonly (readonly Value[])[]): boolean {
  const [before, after = before] = run.slice(-2);
  if (before === undefined || after === undefined) return false;
  model.machine.set(before, after);
  try {
    for (const { holds } of [...model.invariants, ...model.steps]) holds();
    return false;
  } catch (error) {
    evaluationError(error); // Rethrows an error of the kit.
    return true;
  }
}

/** The number of attempts to repeat the random choices that have led TLC to an error. */
const DRAWS = 200;

/**
 * Examines a run that TLC has ended with an error. True if the kit's checker also meets an error inside Raft when it
 * takes a step from the last state. We ask it because TLC has errors of its own, and does not say whether an error is
 * in a step or in a property.
 */
export function stepThrows(model: Model, { job, states }: CheckedRun): boolean {
  const { machine, search } = model;
  const run = states.map((state) => machine.variables.flatMap((name) => state[name] ?? []));
  const last = run.at(-1);
  if (last?.length !== machine.variables.length || propertyThrows(model, run)) return false;
  machine.random = randomOf(1);
  machine.next.fill(undefined);
  search.found = () => false; // Accepts no successor, so that `next` tries all steps.
  try {
    for (let left = needsWalks(job) ? DRAWS : 1; left > 0; left -= 1) {
      machine.set(last, []);
      model.next();
    }
    return false;
  } catch (error) {
    return isInRaft(evaluationError(error));
  }
}

/** For each extension, the definitions of `Raft.tla` that it replaces with its own. An edit of these misses it. */
const NOT_USED = new Map([
  ['RaftSteady.tla', ['Next']],
  ['RaftJoint.tla', ['Next', 'Belongs', 'Committable', 'CountVotes', 'TakeSnapshot']],
  [
    'RaftDisk.tla',
    ['Next', 'Restart', 'RestartIndexes', 'Disk', 'Step', 'Receive', 'Holders', 'CountVotes'],
  ],
  ['RaftChunks.tla', ['Next']],
]);

/**
 * The operators that most models narrow down, so that they miss an option that the user adds. Each has the words that
 * name the models that do try it.
 */
const LIMITED = new Map([
  ['Replications', 'only MCChoices, with two servers, tries all its sets of messages'],
  ['ReplicationMessages', 'only MCChoices, MCWide and MCJointWide try all its messages'],
  ['MayDisregard', 'only MCChoices, MCWide and MCJointWide ignore a request'],
]);

/** Names the edited definitions of `Raft.tla` that these jobs do not search in full. */
export async function unsearchedLines(
  folder: string,
  jobs: readonly Job[],
): Promise<readonly string[]> {
  const extensions = new Set(jobs.map(({ name }) => `Raft${familyOf(name)}.tla`));
  return (await editsIn(folder)).flatMap((name) => editLines(name, [...extensions]));
}

/**
 * Returns a sentence if a model's failure should not count against the user's idea. That is so if all its properties
 * hold, it only fails to reach the states that its witnesses ask for, and the user has edited what a server may choose
 * to do. A safe idea can rule out such states.
 *
 * @param missed - The goals that the model has not reached.
 */
export async function uncountedLine(
  folder: string,
  model: string,
  missed?: readonly string[],
): Promise<string | undefined> {
  if (!missed?.every(isWitness)) return undefined;
  const choices = [...CHOICES.split('|'), ...LIMITED.keys()];
  const edits = (await editsIn(folder)).filter((name) => choices.includes(name));
  if (edits.length === 0) return undefined;
  return `${model} is not counted: after your edit of ${edits.join(', ')}, its properties hold, but no state refutes ${missed.join(', ')}.`;
}

/**
 * Returns the warnings that go before the verdict "unsafe". If an extension does not use an edited definition, its
 * counterexample may take a step that the edit forbids.
 */
export async function caveatLines(
  folder: string,
  extension: string | undefined,
): Promise<readonly string[]> {
  const edits = await editsIn(folder);
  const lines = edits.flatMap((name) => editLines(name, extension ? [extension] : []));
  const ignored = edits.filter((name) => NOT_USED.get(extension ?? '')?.includes(name));
  if (ignored.length === 0) return lines;
  return [...lines, `The run may take a step that your edit of ${ignored.join(' or ')} forbids.`];
}

/** Returns a sentence for each reason why the edit of a definition is not searched in full. */
function editLines(name: string, extensions: readonly string[]): readonly string[] {
  const copies = extensions
    .filter((file) => NOT_USED.get(file)?.includes(name))
    .map((file) => `${file} has its own rule, so make the same edit there`);
  const reasons = [LIMITED.get(name) ?? [], copies].flat();
  return reasons.map((reason) => `Your edit of ${name} is not searched in full: ${reason}.`);
}

/** Returns the definitions in a folder's `Raft.tla` that differ from the kit's. */
export async function editsIn(folder: string): Promise<readonly string[]> {
  const { editedDefinitions } = await import('./counterexample.ts');
  return await editedDefinitions(folder);
}
