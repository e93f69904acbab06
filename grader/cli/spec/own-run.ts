/** Says whether a counterexample is about the user's own Raft, and which of the user's edits the models leave out. */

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

/** Returns a sentence if the checked modules do not allow a run of a model, or if that is not known. */
export async function foreignLine(
  folder: string,
  run: CheckedRun,
  nameStep: NameStep,
): Promise<string | undefined> {
  const { job, modules, states } = run;
  const names = modules.map(({ name }) => name);
  if (!names.includes('RaftProperties') || names.includes('MadeUp')) return undefined;
  const kept = process.env['RAFT_LAB_BUILT'];
  // A refinement such as RefinesRaft does not compile with the replacements of `foreignStep`.
  const manner = { stepsOnly: true, ...(kept !== undefined && { kept }) };
  const at = await foreignStep(run, (one) => loadJob(folder, one, manner));
  if (at === null) return undefined;
  const own = extensionIn(modules) ?? 'Raft.tla';
  if (at === 0) return `The kit cannot play this run from Init of ${own}, so it gives no verdict.`;
  const subject = at < states.length ? `${nameStep(at)} is` : 'The error is in';
  return `${subject} a step of ${job.root} that ${own} lacks, so the run says nothing about your Raft.`;
}

/** True if an error is in `Raft.tla` or an extension. */
export function isInRaft({ at }: { readonly at: Place }): boolean {
  return /\bRaft(Steady|Joint|Disk|Chunks)?\.tla$/.test(at.file);
}

/** True if a property has no value at the end of a run. */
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
 * True if the kit's checker, too, meets an error of Raft in a model's step from the last state. TLC has errors of its
 * own, and does not say whether one is in a step or in a property.
 */
export function stepThrows(model: Model, { job, states }: CheckedRun): boolean {
  const { machine, search } = model;
  const run = states.map((state) => machine.variables.flatMap((name) => state[name] ?? []));
  const last = run.at(-1);
  if (last?.length !== machine.variables.length || propertyThrows(model, run)) return false;
  machine.random = randomOf(1);
  machine.next.fill(undefined);
  search.found = () => false;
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

/** The definitions of `Raft.tla` for which an extension has its own. */
const NOT_USED = new Map([
  ['RaftSteady.tla', ['Next']],
  ['RaftJoint.tla', ['Next', 'Belongs', 'Committable', 'CountVotes', 'TakeSnapshot']],
  [
    'RaftDisk.tla',
    ['Next', 'Restart', 'RestartIndexes', 'Disk', 'Step', 'Receive', 'Holders', 'CountVotes'],
  ],
  ['RaftChunks.tla', ['Next']],
]);

/** The choices of which most models leave out an added option, and the models that try it. */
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

/** Returns a sentence if a model misses only witnesses, after an edit of a choice. A safe idea can rule their states out. */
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

/** The lines that go before "unsafe". The run of an extension may break an edit that the extension does not use. */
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

function editLines(name: string, extensions: readonly string[]): readonly string[] {
  const copies = extensions
    .filter((file) => NOT_USED.get(file)?.includes(name))
    .map((file) => `${file} has its own rule, so make the same edit there`);
  const reasons = [LIMITED.get(name) ?? [], copies].flat();
  return reasons.map((reason) => `Your edit of ${name} is not searched in full: ${reason}.`);
}

async function editsIn(folder: string): Promise<readonly string[]> {
  const { editedDefinitions } = await import('./counterexample.ts');
  return await editedDefinitions(folder);
}
