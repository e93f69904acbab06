/**
 * Shortens a counterexample that a random walk through the model `MCWide.tla` has found.
 *
 * Most steps of a random walk have nothing to do with the violation. So we leave out one step, and replay the later
 * ones with the same inputs and the same sent messages. If the last step still violates the property, the step stays
 * out. The model itself computes each replayed step, so the result is a real behaviour of the model, even if a user has
 * changed `Raft.tla`.
 */
import type { Model } from '../../tla/check/model.ts';
import { type CheckResult, evaluationError, type TraceState } from '../../tla/check/outcome.ts';
import { SpecError, ValueError } from '../../tla/error.ts';
import type { Job } from '../../tla/tlc/models.ts';
import { withoutChance } from '../../tla/tlc/replay-walk.ts';
import { Func, type Value } from '../../tla/values/value.ts';
import {
  messagesIn,
  receivedIn,
  type SpecState,
  sentIn,
  specStates,
  variable,
} from '../spec-state.ts';
import { field, set } from '../values.ts';

/**
 * The actions that `MCWide.tla` adds to `Raft.tla`. A counterexample with one of them may not be a behaviour of the
 * user's own specification (see `cli/spec/foreign-step.ts`). So the walks that check the properties of Figure 3 leave
 * them out, and a shorter walk avoids them.
 */
export const BEYOND_RAFT: readonly string[] = [
  'DoNothing',
  'PreVote',
  'StepDown',
  'AdoptTerm',
  'FollowAndRefuse',
  'DropConflict',
  'KeepLog',
].map((name) => `Wide${name}`);

interface WalkStep {
  readonly action: string | null;
  readonly before: SpecState;
  readonly after: SpecState;
}

/**
 * Leaves out each step without which the last step still violates the same property. Returns any outcome that is not a
 * counterexample of `MCWide.tla` as it is.
 *
 * @param job - The modules and the configuration of `model`.
 * @param load - Compiles a changed job.
 */
export async function shorterWalk(
  model: Model,
  outcome: CheckResult,
  job: Job,
  load: (job: Job) => Promise<Model>,
): Promise<CheckResult> {
  if (outcome.kind !== 'invariant' && outcome.kind !== 'step') return outcome;
  const isWide = model.modules.some(({ name }) => name === 'MCWide');
  // With an ALIAS, each state of a counterexample carries its value for display, which a replay does not compute.
  if (model.alias !== null || !isWide) return outcome;
  // The model enables steps and makes choices at random. A replay needs a copy that offers all of them.
  const replayModel = await load(withAllChoices(withoutChance(job, model))).catch(
    (error: unknown) => {
      if (!(error instanceof SpecError)) throw error; // A changed MCWide.tla can lack an operator.
    },
  );
  if (replayModel === undefined) return outcome;
  // The variable `connected` only changes the odds of a step. So it keeps its first value, with all servers.
  const [first = {}, ...later] = specStates(outcome.trace, model.machine.variables);
  const rest = later.map((state) => ({ ...state, connected: variable(first, 'connected') }));
  let steps: readonly WalkStep[] = rest.map((after, n) => {
    return { action: outcome.trace[n + 1]?.action ?? null, before: rest[n - 1] ?? first, after };
  });
  let shortest = outcome;
  // Replaces step n with other steps, or with none. Keeps the new walk if it still violates the property.
  const tryReplacing = (n: number, ...instead: readonly WalkStep[]): boolean => {
    const run = replaySteps(replayModel, steps[n]?.before ?? first, [
      ...instead,
      ...steps.slice(n + 1),
    ]);
    if (run === null || run.length === 0) return false;
    const all = [...steps.slice(0, n), ...run];
    const states = all.map(({ action, after }) => ({ action, values: Object.values(after) }));
    const trace = [...outcome.trace.slice(0, 1), ...states];
    const reason = brokenAtEnd(model, outcome.property, trace);
    if (reason === null) return false;
    steps = all;
    shortest = { ...outcome, reason, trace };
    return true;
  };
  // Repeat until the walk gets no shorter, because leaving out one step can make another one unnecessary.
  let lengthBefore = Number.POSITIVE_INFINITY;
  while (steps.length < lengthBefore) {
    lengthBefore = steps.length;
    // Backwards, because a step can go only after the steps that depend on it.
    for (const [n, step] of [...steps.entries()].reverse()) {
      const isLeftOut = tryReplacing(n);
      if (isLeftOut || !BEYOND_RAFT.includes(step.action ?? '')) continue;
      // The step is needed, but Raft.tla lacks it. Try the action of Raft.tla for the same input instead.
      const action = receivedIn(step.before, step.after) ? 'WideHandle' : 'WideHeartbeatTimeout';
      tryReplacing(n, { ...step, action });
    }
  }
  return shortest;
}

/**
 * Changes a job so that the model offers every choice that `MCWide.tla` would draw at random. A server could send too
 * many different sets of requests to list them. So the new variable `sentInStep` holds the messages of the step that is
 * replayed, and only its subsets are offered.
 */
function withAllChoices(job: Job): Job {
  const text = String.raw`---- MODULE AllChoices ----
EXTENDS ${job.root}
VARIABLE sentInStep
AnyChoice(usual, choices) == choices
SentReplications(i, s) == {sent \in SUBSET sentInStep : sent \in Plain!Replications(i, s)}
SentVoteRequests(i, s) == {m \in sentInStep : WideCampaigns(i) /\ m = RequestVoteRequest(i, s, m.to)}
====`;
  const config = `${job.config.replace(/<-\s*WideReplications\b/, '<- SentReplications')}
CONSTANTS Mostly <- AnyChoice VoteRequests <- SentVoteRequests\n`;
  const modules = { ...job.modules, 'AllChoices.tla': text };
  return { ...job, root: 'AllChoices', config, modules };
}

/** Takes these steps from another state; `null` if one of them is no longer possible. */
function replaySteps(
  model: Model,
  first: SpecState,
  steps: readonly WalkStep[],
): WalkStep[] | null {
  const run: WalkStep[] = [];
  for (const step of steps) {
    const before = run.at(-1)?.after ?? first;
    const after = replayStep(model, before, step);
    if (after === undefined) return null;
    run.push({ action: step.action, before, after });
  }
  return run;
}

/**
 * Takes a step of the old walk from another state, and returns the new state; `undefined` if the step is impossible
 * there. If the action has several results, it chooses the one that is most like the old result.
 */
function replayStep(model: Model, state: SpecState, step: WalkStep): SpecState | undefined {
  const { action, before, after } = step;
  const { machine, search } = model;
  const [inFlight = [], oldBefore = [], oldAfter = []] = [state, before, after].map(messagesIn);
  // The step removes the same messages from the network as it did in the old walk.
  const kept = inFlight.filter((m) => oldAfter.includes(m) || !oldBefore.includes(m));
  const [sent, names] = [sentIn(before, after), Object.keys(state)];
  // Set the current state, with `sentInStep` as its last variable. Fix the input and the network of the next state, and
  // let the action compute the other variables.
  machine.set([...Object.values(state), set(sent)], []);
  machine.next.fill(undefined);
  machine.next[names.indexOf('messages')] = set([...kept, ...sent]);
  machine.next[names.indexOf('lastStep')] = after['lastStep'];
  const found: SpecState[] = [];
  search.only = action;
  search.found = () => {
    found.push(...specStates([{ values: machine.next as Value[] }], names));
    return false; // Go on to the next result.
  };
  try {
    model.next();
  } catch (error) {
    evaluationError(error); // Rethrows, unless the action merely cannot be evaluated in this state.
  }
  const server = field(variable(after, 'lastStep'), 'server');
  // The distance is the number of variables that differ from the old result, at the server that takes the step.
  const atServer = (value?: Value): Value | undefined =>
    value instanceof Func ? (value.values[value.domain.indexOf(server)] ?? value) : value;
  const distance = (result: SpecState) =>
    names.filter((name) => atServer(result[name]) !== atServer(after[name])).length;
  return found.sort((one, other) => distance(one) - distance(other))[0];
}

/** The reason why a property does not hold in the last step; `null` if it holds. */
function brokenAtEnd(model: Model, property: string, trace: readonly TraceState[]): string | null {
  model.machine.set(trace.at(-2)?.values ?? [], trace.at(-1)?.values ?? []);
  try {
    const all = [...model.invariants, ...model.steps];
    return all.find(({ name, holds }) => name === property && !holds())?.reason() ?? null;
  } catch (error) {
    if (error instanceof ValueError) return null;
    throw error;
  }
}
