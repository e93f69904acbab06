/** Looks for a run in which Raft with a student's wrong rule breaks a property. */
import { judge, safetyProperties, type Violation } from '../../checkers/index.ts';
import type { Recording } from '../../run/verdict.ts';
import { listingAtMost } from '../tla/values/sets.ts';
import type { ExerciseAttempt } from './attempt.ts';
import { allStories } from './invariants.ts';
import { FORMULA_LIMITS } from './meter.ts';
import type { MoveScript } from './moves.ts';
import { SpecRun, shrunk } from './spec-run.ts';
import type { Callable } from './stage.ts';

interface BrokenRun {
  readonly script: MoveScript;
  readonly recording: Recording;
  readonly violation: Violation;
}

/** A run of the specification has no answers to clients, for example, so it breaks the other properties. */
export const specifiedProperties = safetyProperties.filter(({ unspecified }) => !unspecified);

/** The search gives up after this many steps of runs in which the wrong rule makes a difference. */
const STEPS_MAX = 2_500;

const NONE =
  'None of the runs that were tried breaks a safety property with your rule. It may stop the cluster from making progress, or do harm only in other runs.';

export function breakingRun(attempt: ExerciseAttempt): {
  lines: string[];
  recording: Recording | null;
} {
  let steps = 0;
  for (const script of [...allStories, ...attempt.evidence.walks]) {
    const run = deviantRun(attempt, script);
    steps += run?.moves.length ?? 0;
    if (steps > STEPS_MAX) break;
    const found = run && violationIn(attempt, run);
    if (found === null) continue;
    const { property } = found.violation;
    const breaks = (fewer: MoveScript) =>
      brokenRun(attempt, fewer)?.violation.property.id === property.id;
    const { recording, violation } = brokenRun(attempt, shrunk(found.script, breaks)) ?? found;
    const lines = [
      `With your ${attempt.name}, Raft breaks this property: ${property.sentence}`,
      `In the last step of the run, ${violation.text.replace(/[.]$/, '')}.`,
    ];
    return { lines, recording };
  }
  return { lines: [NONE], recording: null };
}

function brokenRun(attempt: ExerciseAttempt, script: MoveScript): BrokenRun | null {
  const run = deviantRun(attempt, script);
  return run && violationIn(attempt, run);
}

/** Plays a script with the student's rule; `null` if the rule has only right values in it. */
function deviantRun(
  { name, formula, evidence }: ExerciseAttempt,
  script: MoveScript,
): SpecRun | null {
  const right = evidence.stage.right(name);
  let differs = false;
  const rule: Callable = (args) => {
    const value = formula.call(args);
    differs ||= value !== right(args);
    return value;
  };
  const run = new SpecRun(evidence.stage, script.initial, { [name]: rule });
  unlessSenseless(() => listingAtMost(FORMULA_LIMITS.elements, () => run.play(script.moves)));
  return differs ? run : null;
}

function violationIn({ id }: ExerciseAttempt, script: SpecRun): BrokenRun | null {
  return unlessSenseless(() => {
    const { run, events } = script.recording(id);
    const violation = judge(run, events, specifiedProperties);
    if (violation === null) return null;
    return { script, recording: { run, events: events.slice(0, violation.event.n) }, violation };
  });
}

/** A wrong rule can return any value, so the next step or the trace may make no sense. Such a run shows nothing. */
function unlessSenseless<Returned>(work: () => Returned): Returned | null {
  try {
    return work();
  } catch {
    return null;
  }
}
