/** Looks for a run in which Raft with a student's wrong rule breaks a property. */
import { judge, safetyProperties, type Violation } from '../checkers/index.ts';
import type { Recording } from '../run/verdict.ts';
import { listingAtMost } from '../tla/values/sets.ts';
import type { Attempt } from './attempt.ts';
import { allStories } from './invariants.ts';
import { FORMULA_LIMITS } from './meter.ts';
import type { MoveScript } from './moves.ts';
import { Performance, shrunk } from './performance.ts';
import type { Callable } from './stage.ts';

interface BrokenRun {
  readonly script: MoveScript;
  readonly recording: Recording;
  readonly violation: Violation;
}

const NONE =
  'None of the runs that were tried breaks a safety property with your rule. It may stop the cluster from making progress, or do harm only in other runs.';

export function breakingRun(attempt: Attempt): { lines: string[]; recording: Recording | null } {
  for (const script of [...allStories, ...attempt.evidence.rightRuns]) {
    const found = brokenRun(attempt, script);
    if (found === null) continue;
    const { property } = found.violation;
    const breaks = (fewer: MoveScript) =>
      brokenRun(attempt, fewer)?.violation.property === property;
    const { recording, violation } = brokenRun(attempt, shrunk(found.script, breaks)) ?? found;
    const line = `With your ${attempt.name}, Raft breaks a rule in the run below: "${property.sentence}" In the last step, ${violation.text}.`;
    return { lines: [line], recording };
  }
  return { lines: [NONE], recording: null };
}

/** Plays a script with the student's rule, up to the first violation. */
function brokenRun({ id, name, formula, evidence }: Attempt, script: MoveScript): BrokenRun | null {
  const right = evidence.stage.right(name);
  let differs = false;
  const rule: Callable = (args) => {
    const value = formula.call(args);
    differs ||= value !== right(args);
    return value;
  };
  const run = new Performance(evidence.stage, script.initial, { [name]: rule });
  // A wrong rule can return any value, so neither the next step nor the trace need make sense. Such a run shows nothing.
  unlessSenseless(() => listingAtMost(FORMULA_LIMITS.elements, () => run.play(script.moves)));
  if (!differs) return null;
  return unlessSenseless(() => {
    const { run: info, events } = run.recording(id);
    const violation = judge(info, events, safetyProperties);
    if (violation === null) return null;
    const recording = { run: info, events: events.slice(0, violation.event.n) };
    return { script: run, recording, violation };
  });
}

function unlessSenseless<Returned>(work: () => Returned): Returned | null {
  try {
    return work();
  } catch {
    return null;
  }
}
