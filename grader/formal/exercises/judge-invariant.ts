/** Judges a student's invariant: it must hold in all runs of the right Raft, and catch each of its weakenings. */
import { brief } from '../tla/values/print.ts';
import { idOf } from '../tla/values/table.ts';
import { type ExerciseAttempt, type ExerciseFailure, refused } from './attempt.ts';
import { type InvariantExercise, invariants, tellingsOf } from './invariants.ts';
import type { MoveScript } from './moves.ts';
import { Refusal } from './refusal.ts';
import { stateLines } from './shown.ts';
import { type SpecRun, shrunk } from './spec-run.ts';
import type { StageState } from './stage.ts';

export function judgeInvariant(
  attempt: ExerciseAttempt,
  exercise: InvariantExercise,
): ExerciseFailure | null {
  const watch = new InvariantWatch(attempt);
  return tooStrong(attempt, watch) ?? tooWeak(attempt, watch, exercise);
}

/** The first state of a run in which the invariant is not TRUE. */
interface InvariantAlarm {
  /** The run up to that state. */
  readonly script: MoveScript;
  readonly state: StageState;
  /** `null` if the invariant is FALSE. */
  readonly refusal: Refusal | null;
}

class InvariantWatch {
  readonly #attempt: ExerciseAttempt;
  /** The places of the variables that the formula names. States that agree in them are evaluated once. */
  readonly #read: readonly number[];
  readonly #holding = new Set<string>();

  constructor(attempt: ExerciseAttempt) {
    const { evidence, formula } = attempt;
    this.#attempt = attempt;
    this.#read = evidence.stage.variables.flatMap((name, at) =>
      formula.words.has(name) ? [at] : [],
    );
  }

  alarmIn({ initial, moves, states }: SpecRun): InvariantAlarm | null {
    for (const [steps, state] of states.entries()) {
      const key = this.#read.map((at) => idOf(state[at] ?? false)).join();
      const value = this.#holding.has(key) || this.#valueIn(state);
      if (value === true) this.#holding.add(key);
      else
        return { script: { initial, moves: moves.slice(0, steps) }, state, refusal: value || null };
    }
    return null;
  }

  #valueIn(state: StageState): boolean | Refusal {
    try {
      const value = this.#attempt.formula.valueIn(state);
      if (typeof value === 'boolean') return value;
      return new Refusal(
        'crashed',
        null,
        `an invariant must be TRUE or FALSE, but it is ${brief(value)}`,
      );
    } catch (error) {
      if (error instanceof Refusal) return error;
      throw error;
    }
  }
}

function tooStrong(attempt: ExerciseAttempt, watch: InvariantWatch): ExerciseFailure | null {
  const { name, evidence, record } = attempt;
  for (const run of evidence.rightRuns) {
    const first = watch.alarmIn(run);
    if (first === null) continue;
    const { refusal } = first;
    const alarmOf = (script: MoveScript) => watch.alarmIn(evidence.play(script));
    const isAlike = (script: MoveScript) => alarmOf(script)?.refusal === null;
    const alarm = (record && refusal === null && alarmOf(shrunk(first.script, isAlike))) || first;
    const shown = evidence.play(alarm.script);
    const failure: ExerciseFailure =
      refusal === null
        ? {
            verdict: 'wrong',
            text: `${name} is FALSE in a state of the right Raft, so it is not an invariant`,
            lines: reasonLines(attempt, alarm.state),
          }
        : refused(attempt, refusal);
    return withRun(attempt, failure, { run: shown, raft: 'the right Raft' });
  }
  return null;
}

function reasonLines({ formula }: ExerciseAttempt, state: StageState): string[] {
  try {
    return [`In your formula, ${formula.reasonIn(state)}.`];
  } catch (error) {
    if (error instanceof Refusal) return [];
    throw error;
  }
}

function tooWeak(
  attempt: ExerciseAttempt,
  watch: InvariantWatch,
  { stories }: InvariantExercise,
): ExerciseFailure | null {
  const { name, evidence } = attempt;
  const missed: { weakening: string; story: string; run: SpecRun }[] = [];
  for (const [weakening, script] of Object.entries(stories)) {
    const { story, replaced } = evidence.weakening(weakening);
    for (const telling of tellingsOf(script)) {
      const run = evidence.play(telling, replaced);
      const alarm = watch.alarmIn(run);
      if (alarm?.refusal) {
        const failure = refused(attempt, alarm.refusal);
        const lines = [...failure.lines, GUARD];
        const shown = {
          run: evidence.play(alarm.script, replaced),
          raft: `the weakening ${weakening}`,
        };
        return withRun(attempt, { ...failure, lines }, shown);
      }
      if (alarm !== null) continue;
      missed.push({ weakening, story, run });
      break;
    }
  }
  const [first] = missed;
  if (first === undefined) return null;
  const all = Object.keys(stories).length;
  const caught = missed.length === all ? 'none' : `only ${all - missed.length}`;
  const names = missed.map(({ weakening }) => weakening).join(', ');
  const failure: ExerciseFailure = {
    verdict: 'wrong',
    text: `${name} holds in the right Raft, but catches ${caught} of ${all} weakenings: it misses ${names}`,
    lines: [
      `${first.weakening}: ${first.story}`,
      'Your formula is TRUE in every state of a run with this mistake, although the last state violates the sentence.',
    ],
  };
  return withRun(attempt, failure, { run: first.run, raft: `the weakening ${first.weakening}` });
}

const GUARD =
  'An error is not FALSE. A weakened Raft keeps fewer promises, so check that an index exists before you use it.';

/** Adds the last state of a run, and the run itself. */
function withRun(
  { id, name, formula, evidence, record }: ExerciseAttempt,
  failure: ExerciseFailure,
  { run, raft }: { readonly run: SpecRun; readonly raft: string },
): ExerciseFailure {
  const steps = run.moves.length;
  const words = new Set([...formula.words, ...(invariants[name]?.shown ?? [])]);
  const heading =
    steps === 0
      ? `The initial state of ${raft}:`
      : `The state of ${raft} after ${steps} step${steps === 1 ? '' : 's'}:`;
  return {
    ...failure,
    lines: [...failure.lines, heading, ...stateLines(run, evidence.stage.variables, words)],
    recording: record && steps > 0 ? run.recording(id) : null,
  };
}
