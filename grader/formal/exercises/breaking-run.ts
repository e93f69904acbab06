/**
 * Shows a student the harm that a wrong rule does. It puts the rule into `Raft.tla`, and plays the prepared scripts
 * until a run breaks a safety property. That run is shortened, and goes into the report.
 */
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

/**
 * The safety properties that apply to a run of the specification. The others need more, such as responses to clients.
 */
export const specifiedProperties = safetyProperties.filter(({ unspecified }) => !unspecified);

/** The search gives up after this many steps of runs in which the wrong rule makes a difference. */
const STEPS_MAX = 2_500;

const NONE_FOUND =
  'None of the runs that were tried breaks a safety property with your rule. It may stop the cluster from making progress, or do harm only in other runs.';

/** Searches for a run that breaks a property, and returns it with the lines for the report. */
export function breakingRun(attempt: ExerciseAttempt): {
  lines: string[];
  recording: Recording | null;
} {
  let steps = 0;
  for (const script of [...allStories, ...attempt.evidence.walks]) {
    const run = playWithWrongRule(attempt, script);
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
  return { lines: [NONE_FOUND], recording: null };
}

/** Plays a script with the student's rule, and returns the run if it breaks a property. */
function brokenRun(attempt: ExerciseAttempt, script: MoveScript): BrokenRun | null {
  const run = playWithWrongRule(attempt, script);
  return run && violationIn(attempt, run);
}

/** Plays a script with the student's rule. Returns `null` if the rule always gave the correct value in this run. */
function playWithWrongRule(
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
  // If a move throws, `run` keeps the moves before it.
  nullIfThrows(() => listingAtMost(FORMULA_LIMITS.elements, () => run.play(script.moves)));
  return differs ? run : null;
}

/** Checks the properties on a run, and cuts its recording off at the first violation. */
function violationIn({ id }: ExerciseAttempt, played: SpecRun): BrokenRun | null {
  return nullIfThrows(() => {
    const { run, events } = played.recording(id);
    const violation = judge(run, events, specifiedProperties);
    if (violation === null) return null;
    return {
      script: played,
      recording: { run, events: events.slice(0, violation.event.n) },
      violation,
    };
  });
}

/** A wrong rule can return any value, so the next step or the trace may make no sense. Such a run shows nothing. */
function nullIfThrows<Returned>(work: () => Returned): Returned | null {
  try {
    return work();
  } catch {
    return null;
  }
}
