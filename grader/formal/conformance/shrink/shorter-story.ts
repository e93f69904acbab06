/**
 * Shortens a counterexample that a walk through `Stories.tla` has drawn.
 *
 * We leave out some steps, and replay the later ones with the actions of the user's `Raft.tla`. Terms and indexes may
 * then change, so each delivery takes the message that its sender has sent this time. A step that is no longer possible
 * is skipped, so an event takes its messages with it. If the same property still fails, the steps stay out.
 */
import type { Model } from '../../tla/check/model.ts';
import { type CheckResult, evaluationError } from '../../tla/check/outcome.ts';
import { SpecError } from '../../tla/error.ts';
import type { Job } from '../../tla/tlc/models.ts';
import { Func, type Value } from '../../tla/values/value.ts';
import { messagesIn, type SpecState, sentIn, specStates, variable } from '../spec-state.ts';
import { field, record, set } from '../values.ts';

type BrokenStory = Extract<CheckResult, { readonly property: string }>;

/** The variables with which a replay tells the model what to do. They come after those of the story. */
const REPLAY_VARIABLES = ['wantedStep', 'wantedSends', 'sendsWholeLog'];

/** The action of every step in a shortened story. `lastStep` tells which step of Raft it is. */
const ACTION = 'DrawnStep';

/**
 * Returns a shorter run that violates the same property. The variables of the drawing mean nothing in it.
 *
 * @param job - The modules and the configuration that have drawn the story.
 * @param load - Compiles a changed job.
 */
export async function shorterStory(
  story: BrokenStory,
  job: Job,
  load: (job: Job) => Promise<Model>,
): Promise<BrokenStory> {
  const model = await load(replayJob(job)).catch((error: unknown) => {
    if (!(error instanceof SpecError)) throw error; // A changed Stories.tla can lack an operator.
  });
  // A replay does not compute the values of an ALIAS.
  if (model === undefined || model.alias !== null) return story;
  const replayer = new StoryReplayer(model, story.property);
  let run: ViolatingRun = {
    states: specStates(story.trace, replayer.variables),
    reason: story.reason,
  };
  const leaveOut = (start: number, count: number): void => {
    const shorter =
      replayer.without(run.states, { start, count, sendsWholeLog: false }) ??
      replayer.without(run.states, { start, count, sendsWholeLog: true });
    run = shorter ?? run;
  };
  // Repeat until the run gets no shorter, because leaving out one step can make another one unnecessary.
  let lengthBefore: number;
  do {
    lengthBefore = run.states.length;
    for (const count of BLOCK_SIZES) {
      for (let start = run.states.length - count; start > 0; start -= 1) {
        if (start + count <= run.states.length) leaveOut(start, count);
      }
    }
  } while (run.states.length < lengthBefore);
  const trace = run.states.map((state, n) => ({
    action: n === 0 ? null : ACTION,
    values: Object.values(state),
  }));
  return { ...story, reason: run.reason, trace };
}

/** The numbers of consecutive steps to leave out. Two steps are a request and its answer. */
const BLOCK_SIZES = [1, 2];

/** Returns a job that takes the step in `wantedStep`, with every choice of `Raft.tla`. */
function replayJob({ name, root, config, modules }: Job): Job {
  const text = String.raw`---- MODULE StoryReplay ----
EXTENDS ${root}
VARIABLES ${REPLAY_VARIABLES.join(', ')}

ReplayRequest(i, s, m) ==
    LET inLog(index) == Max({BaseIndex(s), Min({index, LastIndex(s)})})
    IN  IF m.type = "AppendEntriesRequest"
        THEN AppendEntriesRequest(i, s, m.to, inLog(IF sendsWholeLog THEN 0 ELSE m.prevLogIndex),
                                  inLog(m.prevLogIndex + Len(m.entries)))
        ELSE IF BaseIndex(s) > 0 THEN InstallSnapshotRequest(i, s, m.to)
        ELSE AppendEntriesRequest(i, s, m.to, 0, LastIndex(s))

ReplayReplications(i, s) ==
    AllowedSends(i, s, {ReplayRequest(i, s, m) : m \in {n \in wantedSends :
        s.role = Leader /\ n.type \in {"AppendEntriesRequest", "InstallSnapshotRequest"}}})

ReplayAction(action, i, input) ==
    CASE action = "ElectionTimeout"  -> ElectionTimeout(i)
      [] action = "HeartbeatTimeout" -> HeartbeatTimeout(i)
      [] action = "ClientRequest"    -> ClientRequest(i, input)
      [] action = "Restart"          -> Restart(i)
      [] action = "TakeSnapshot"     -> TakeSnapshot(i, input)
      [] action = "ChangeServers"    -> ChangeServers(i, input)
      [] OTHER                       -> input \in messages /\ Handle(input)

ReplayNext ==
    /\ IF wantedStep.action = "NewAction" THEN NewActions /\ lastStep' = wantedStep
       ELSE /\ ReplayAction(wantedStep.action, wantedStep.server, wantedStep.input)
            /\ Did(wantedStep.action, wantedStep.server, wantedStep.input)
    /\ UNCHANGED <<budget, storyVars, ${REPLAY_VARIABLES.join(', ')}>>
====`;
  const replayConfig = config
    .replace(/\bSPECIFICATION\s+StorySpec\b/, 'INIT StoryInit NEXT ReplayNext')
    .replace(/<-\s*StoryReplications\b/, '<- ReplayReplications')
    .replace(/\b(\w+)\s*<-\s*Story\1\b/g, '');
  return {
    name,
    root: 'StoryReplay',
    config: replayConfig,
    modules: { ...modules, 'StoryReplay.tla': text },
  };
}

/** A run whose last step violates the property. */
interface ViolatingRun {
  readonly states: readonly SpecState[];
  readonly reason: string;
}

/** The steps to leave out: those that lead to `count` states from `start` on. */
interface StoryCut {
  readonly start: number;
  readonly count: number;
  /** Lets each later request begin at the start of the log, so that it needs no rejection and no retry. */
  readonly sendsWholeLog: boolean;
}

/** A step of the run that is being shortened. */
interface StatePair {
  readonly before: SpecState;
  readonly after: SpecState;
}

class StoryReplayer {
  /** The variables of the story. */
  readonly variables: readonly string[];
  readonly #model: Model;
  readonly #property: string;

  constructor(model: Model, property: string) {
    this.variables = model.machine.variables.slice(0, -REPLAY_VARIABLES.length);
    this.#model = model;
    this.#property = property;
  }

  /** Replays a run without some steps, up to the violation. Returns `null` if the property now holds. */
  without(old: readonly SpecState[], cut: StoryCut): ViolatingRun | null {
    const { start, count, sendsWholeLog } = cut;
    const states = old.slice(0, start);
    // For each message of the old run, the one that the replay has sent in its place.
    const standIns = new Map<Value, Value>();
    for (const [n, after] of old.entries()) {
      const [before, now] = [old[n - 1], states.at(-1)];
      if (n < start + count || before === undefined || now === undefined) continue;
      const wantedStep = stepIn(now, variable(after, 'lastStep'), standIns, sendsWholeLog);
      const wantedSends = sentIn(before, after);
      const next = this.#successors([
        ...Object.values(now),
        wantedStep,
        set(wantedSends),
        sendsWholeLog,
      ])
        .map((state) => ({
          state,
          distance: distance({ before, after }, { before: now, after: state }),
        }))
        .sort((one, other) => one.distance - other.distance)[0]?.state;
      if (next === undefined) continue;
      for (const message of wantedSends) {
        const standIn = sentIn(now, next).find((sent) => isSameRoute(sent, message));
        if (standIn !== undefined) standIns.set(message, standIn);
      }
      states.push(next);
      const reason = this.#violation({ before: now, after: next });
      if (reason !== null) return { states, reason };
    }
    return null;
  }

  /** Returns the results of the wanted step; none if it is impossible, or if an expression has no value. */
  #successors(values: readonly Value[]): readonly SpecState[] {
    const { machine, search, next } = this.#model;
    const found: SpecState[] = [];
    machine.set(values, []);
    machine.next.fill(undefined);
    search.found = () => {
      found.push(...specStates([{ values: machine.next as Value[] }], this.variables));
      return false; // Go on to the next result.
    };
    try {
      next();
      return found;
    } catch (error) {
      evaluationError(error); // Rethrows an error of the kit.
      return [];
    }
  }

  /** The reason why the property does not hold in a step; `null` if it holds, or has no value. */
  #violation({ before, after }: StatePair): string | null {
    const { machine, invariants, steps } = this.#model;
    machine.set(Object.values(before), Object.values(after));
    try {
      const parts = [...invariants, ...steps].filter(({ name }) => name === this.#property);
      return parts.find(({ holds }) => !holds())?.reason() ?? null;
    } catch (error) {
      evaluationError(error); // Rethrows an error of the kit.
      return null;
    }
  }
}

/**
 * Returns a value of `lastStep` for the replay. A delivery gets the stand-in of its message.
 *
 * @param takesAny - If that message is missing, another one on the same route will do.
 */
function stepIn(
  state: SpecState,
  step: Value,
  standIns: ReadonlyMap<Value, Value>,
  takesAny: boolean,
): Value {
  const oldInput = field(step, 'input');
  const isDelivery = oldInput instanceof Func && oldInput.domain.form === 'record';
  if (!isDelivery) return step;
  const [wanted, inFlight] = [standIns.get(oldInput) ?? oldInput, messagesIn(state)];
  const needsOther = takesAny && !inFlight.includes(wanted);
  const other = needsOther
    ? inFlight.findLast((message) => isSameRoute(message, wanted))
    : undefined;
  const [action, server] = [field(step, 'action'), field(step, 'server')];
  return record({ action, server, input: other ?? wanted });
}

function isSameRoute(one: Value, other: Value): boolean {
  return ['type', 'from', 'to'].every((name) => field(one, name) === field(other, name));
}

/**
 * Measures how much a replayed step differs from the old one: mainly in the variables that it changes and in the routes
 * of its messages, and then in its values.
 */
function distance(old: StatePair, replayed: StatePair): number {
  const changes = ({ before, after }: StatePair, name: string) => before[name] !== after[name];
  const growth = ({ before, after }: StatePair) =>
    messagesIn(after).length - messagesIn(before).length;
  const names = Object.keys(old.after);
  const [oldSends, sends] = [
    sentIn(old.before, old.after),
    sentIn(replayed.before, replayed.after),
  ];
  const differences =
    names.filter((name) => changes(old, name) !== changes(replayed, name)).length +
    oldSends.filter((message) => !sends.some((sent) => isSameRoute(sent, message))).length +
    Math.abs(growth(old) - oldSends.length - (growth(replayed) - sends.length));
  const otherValues = names.filter((name) => old.after[name] !== replayed.after[name]).length;
  return differences + otherValues / names.length;
}
