/** Says whether a counterexample is about the user's own Raft, and which of the user's edits the models leave out. */
import { foreignStep, type ModelRun } from '../../formal/conformance/foreign-step.ts';
import type { Model } from '../../formal/tla/check/model.ts';
import { type CheckResult, evaluationError } from '../../formal/tla/check/outcome.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { familyOf, type Job } from '../../formal/tla/tlc/models.ts';
import { extensionIn } from './property-kinds.ts';

/** Returns a sentence if the checked modules do not allow a run of a model, or if that is not known. */
export async function foreignLine(folder: string, run: ModelRun): Promise<string | undefined> {
  const { job, modules, states } = run;
  const names = modules.map(({ name }) => name);
  if (!names.includes('RaftProperties') || names.includes('MadeUp')) return undefined;
  const kept = process.env['RAFT_LAB_BUILT'];
  const at = await foreignStep(run, (one) =>
    loadJob(folder, one, kept === undefined ? {} : { kept }),
  );
  if (at === null) return undefined;
  const own = extensionIn(modules) ?? 'Raft.tla';
  if (at === 0) return `The kit cannot play this run from Init of ${own}, so it gives no verdict.`;
  const subject = at < states.length ? `Step ${at} of this run is` : 'The error is in';
  return `${subject} a step of ${job.root} that ${own} lacks, so the run says nothing about your Raft.`;
}

/** True if a check has ended with an error in a property, and not in a step. */
export function propertyThrows(model: Model, outcome: CheckResult): boolean {
  if (outcome.kind !== 'error') return false;
  const [before, after = before] = outcome.trace.slice(-2);
  if (before === undefined || after === undefined) return false;
  model.machine.set(before.values, after.values);
  try {
    for (const { holds } of [...model.invariants, ...model.steps]) holds();
    return false;
  } catch (error) {
    evaluationError(error); // Rethrows an error of the kit.
    return true;
  }
}

/** The definitions of `Raft.tla` for which an extension has its own. */
const NOT_USED = new Map([
  ['Joint', ['Belongs', 'Committable', 'CountVotes', 'TakeSnapshot']],
  ['Disk', ['Restart', 'RestartIndexes', 'Disk', 'Step', 'Receive', 'Holders', 'CountVotes']],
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
  const { editedDefinitions } = await import('./counterexample.ts');
  const families = [...new Set(jobs.map(({ name }) => familyOf(name)))];
  return (await editedDefinitions(folder)).flatMap((name) => {
    const copies = families
      .filter((family) => NOT_USED.get(family)?.includes(name))
      .map((family) => `Raft${family}.tla has its own rule, so make the same edit there`);
    const reasons = [LIMITED.get(name) ?? [], copies].flat();
    return reasons.map((reason) => `Your edit of ${name} is not searched in full: ${reason}.`);
  });
}
