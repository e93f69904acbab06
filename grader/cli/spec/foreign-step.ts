/**
 * Checks whether the user's Raft can really take the run that a model has found.
 *
 * A model does not use `Raft.tla` as it is. Its configuration replaces operators, as in `Replications <-
 * MCReplications`, and it may add steps of its own. After the user has edited `Raft.tla`, the model can therefore take
 * a step that the edited Raft forbids. We call that a foreign step. A counterexample with such a step does not show
 * that the Raft is unsafe.
 *
 * To find one, we compile the modules again without the kit's replacements, and ask for each step of the run whether
 * their own `Next` allows it.
 */

import { messagesIn, type SpecState } from '../../formal/conformance/spec-state.ts';
import { set } from '../../formal/conformance/values.ts';
import type { Model } from '../../formal/tla/check/model.ts';
import { evaluationError } from '../../formal/tla/check/outcome.ts';
import { SpecError } from '../../formal/tla/error.ts';
import type { Job } from '../../formal/tla/tlc/models.ts';
import type { Value } from '../../formal/tla/values/value.ts';

/** The operators of `Raft.tla` that list what a server or the network may choose to do, as a regular expression. */
export const CHOICES =
  'Remains|Answers|Replications|RetryIndexes|ReplyIndexes|Installs|RestartIndexes|MayDisregard|FirstEntries';

/**
 * Matches the replacements that the kit's models make in a configuration. Any other one is the user's. The kit's
 * replacement has the operator's name with a prefix (`Answers <- MCAnswers`) or with `AndLose` behind it, or it is
 * `MCNoopFirst` or `BackByOne`.
 */
const OF_THE_KIT = new RegExp(
  String.raw`\b(${CHOICES}|VoteCounts|Step|Receive)\s*<-\s*((MC|Wide|Story|Any|Few|No)\1|\1AndLose|MCNoopFirst|BackByOne)\b`,
  'g',
);
/** Matches every replacement of a choice, including the user's. */
const OF_CHOICES = new RegExp(String.raw`\b(${CHOICES})\s*<-\s*\w+`, 'g');

/** The next-state relation of each extension. */
const RELATIONS: Readonly<Record<string, string>> = {
  RaftSteady: '[SteadyNext]_<<vars, steadyVars>>',
  RaftJoint: '[JointNext]_vars',
  RaftDisk: '[DiskNext]_<<vars, diskVars>>',
  RaftChunks: '[ChunksNext]_<<vars, chunkVars>>',
};

export interface CheckedRun {
  readonly job: Job;
  readonly modules: Model['modules'];
  readonly states: readonly SpecState[];
  /** Set if an expression had no value in a step from the last state. */
  readonly endsInError?: boolean;
}

/**
 * Returns the number of the first foreign step, or `null` if there is none. It is 0 if the run cannot even start. It is
 * one more than the last step if the run ends in an error that only the model meets.
 */
export async function foreignStep(
  run: CheckedRun,
  load: (job: Job) => Promise<Model>,
): Promise<number | null> {
  const edited = run.job.config.replace(OF_THE_KIT, '');
  // We try with and without the user's replacements of choices. One may allow more than Raft.tla does, as a part of
  // the idea. But it may also allow less, because the model takes those steps in actions of its own.
  const configs = new Set([edited, edited.replace(OF_CHOICES, '')]);
  let furthest = 0;
  for (const config of configs) {
    const model = await load(ownJob(run, config)).catch((error: unknown) => {
      if (!(error instanceof SpecError)) throw error;
    });
    const at = model === undefined ? 0 : firstRefused(model, run);
    if (at === null) return null;
    furthest = Math.max(furthest, at);
  }
  return furthest;
}

/**
 * Returns a job with the modules' own `Init` and `Next`, for testing single steps. It adds the variable `inNetwork`,
 * which `tryActions` sets to the messages after the step. Two operators use it to skip choices that cannot fit the
 * step:
 *
 * - `Replications` tries only messages in `inNetwork`, because all sets of requests are too many to list.
 * - `Handle` skips a message that stays in the network while another one leaves. That message cannot be the one that
 *   was handled, and it might cause an unrelated error.
 */
function ownJob({ job, modules }: CheckedRun, config: string): Job {
  const relations = modules.flatMap(({ name }) => RELATIONS[name] ?? []);
  // `[Next]_vars` becomes `Next \/ UNCHANGED vars`, which means the same.
  const next = (relations.length > 0 ? relations : ['[Next]_vars'])
    .join(' \\/ ')
    .replace(/\[(\w+)\]_/g, '$1 \\/ UNCHANGED ');
  const text = String.raw`---- MODULE OwnSteps ----
EXTENDS ${job.root}
VARIABLE inNetwork
OwnStepsRaft == INSTANCE Raft
OwnStepsReplications(i, s) ==
    {sent \in SUBSET ((inNetwork \ messages) \cup (inNetwork \cap ReplicationMessages(i, s))) :
        sent \in OwnStepsRaft!Replications(i, s)}
OwnStepsHandle(m) == (m \notin inNetwork \/ messages \subseteq inNetwork) /\ OwnStepsRaft!Handle(m)
OwnStepsNext == ${next}
====`;
  const rest = config.replace(/\b(SPECIFICATION|INIT|NEXT)\s+\w+/g, '');
  const replacements = 'CONSTANTS Replications <- OwnStepsReplications Handle <- OwnStepsHandle';
  return {
    ...job,
    root: 'OwnSteps',
    config: `${replacements}\nINIT Init NEXT OwnStepsNext\n${rest}`,
    modules: { ...job.modules, 'OwnSteps.tla': text },
  };
}

/** Tests the steps of a run in a model of {@link ownJob}. The result is as for {@link foreignStep}. */
function firstRefused(model: Model, { states, endsInError }: CheckedRun): number | null {
  const variables = model.machine.variables.slice(0, -1); // All but `inNetwork`.
  const isWhole = (state: SpecState): boolean => variables.every((name) => name in state);
  if (states.length === 0 || !states.every(isWhole)) return 0; // TLC prints only the fields of an ALIAS.
  const at = states.findIndex((after, n) => {
    const before = states[n - 1];
    return before === undefined ? !isInitial(model, after) : !leadsTo(model, before, after);
  });
  if (at >= 0) return at;
  const last = states.at(-1) ?? {};
  const isErrorOfModel = endsInError && !tryActions(model, last, {}).includes('error');
  return isErrorOfModel ? states.length : null;
}

function isInitial(model: Model, state: SpecState): boolean {
  model.machine.set([], valuesOf(model, state));
  model.search.found = () => true;
  return model.initial();
}

/**
 * True if the model can get from `before` to `after`. One step of a run may also lose messages, as in
 * `MCThreeCandidates.tla`. We then split it into the step itself and one step for each loss. We do not know which of
 * the vanished messages was handled, if any, so we try each.
 */
function leadsTo(model: Model, before: SpecState, after: SpecState): boolean {
  const left = messagesIn(after);
  const gone = messagesIn(before).filter((m) => !left.includes(m));
  // The candidates for the lost messages: none, all that are gone, or all but one that was handled.
  const losses = [[], gone, ...gone.map((handled) => gone.filter((m) => m !== handled))];
  return losses.some((lost) => {
    // The states before each loss. The first still has all lost messages, and each further one has one fewer.
    const between = lost.map((_, n) => ({ ...after, messages: set([...left, ...lost.slice(n)]) }));
    const path = [before, ...between];
    return path.every((state, n) => tryActions(model, state, path[n + 1] ?? after).includes(true));
  });
}

/**
 * Asks each action whether it has a step to `after`, and returns their answers. If `after` is empty, every answer is
 * `false` or `'error'`, which shows whether any step from `before` causes an error.
 */
function tryActions(model: Model, before: SpecState, after: SpecState): (boolean | 'error')[] {
  const now = valuesOf(model, { ...before, inNetwork: after['messages'] ?? set([]) });
  model.search.found = () => 'messages' in after;
  return [...new Set(model.actions.map(({ name }) => name))].map((name) => {
    model.machine.set(now, valuesOf(model, after));
    model.search.only = name;
    try {
      return model.next();
    } catch (error) {
      evaluationError(error); // Rethrows an error of the kit.
      return 'error';
    }
  });
}

function valuesOf({ machine }: Model, state: SpecState): readonly Value[] {
  return machine.variables.map((name) => state[name] as Value);
}
