/**
 * Chooses the step that has caused the failure of a run, among the steps that the specification forbids.
 *
 * A Raft can have several mistakes, and only one of them did the harm. For example, a server sends a wrong but harmless
 * response in event 10, and votes twice in event 50. Event 90 then shows two leaders. Event 90 is the symptom, event 50
 * is the cause, and event 10 is an aside, which the report mentions separately.
 */
import { isSafetyRule } from '../../checkers/harmless.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Recorded } from '../../trace/lines.ts';
import type { RecordedRun } from './run-reader.ts';
import type { Specification } from './spec-query.ts';
import { type ForbiddenStep, type TraceCheckOptions, watchSteps } from './trace-check.ts';

/** Only this many events at the start of a run are checked, and the symptom. More would delay the report. */
const CHECKED_EVENTS = 300;

export type EndedRun = RecordedRun & Partial<Pick<Recorded, 'ended'>>;

export interface SpecBlame {
  readonly cause?: ForbiddenStep | undefined;
  /** The first forbidden step, if it is not the cause. */
  readonly aside?: ForbiddenStep | undefined;
}

/**
 * Finds the cause of a failure. The specification judges each step only against the state before it. So if it forbids
 * the symptom, that step is itself a mistake, and usually the cause. Otherwise the cause is an earlier forbidden step.
 *
 * @param symptom - The event in which the failure shows, if there is one.
 */
export function blameIn(
  specification: Specification,
  run: EndedRun,
  symptom: TraceEvent | undefined,
  options: TraceCheckOptions,
): SpecBlame {
  const all = forbiddenUpTo(specification, run, symptom, options);
  const [first] = all;
  // A wrong message that could do harm breaks a safety rule at once, and ends the run. So an earlier step that only
  // sent a wrong message cannot have caused a safety failure.
  const causes = isSafetyRule(run.ended?.rule) ? all.filter(spoilsState) : all;
  const forbiddenSymptom = all.find(({ event }) => event === symptom);
  let cause = causes[0];
  if (forbiddenSymptom !== undefined) {
    const withWrongVotes = all.find((step) => spoilsVotesFor(step, forbiddenSymptom));
    cause = withWrongVotes ?? forbiddenSymptom;
  }
  return { cause, aside: first === cause ? undefined : first };
}

/**
 * True if a step has left a wrong `votedFor` or `votesGranted`, and a later step of the same server reads that field.
 * The later step may then be forbidden only as a consequence: the specification counts the votes that really arrived,
 * while the code relies on its wrong field.
 */
function spoilsVotesFor({ event, differences }: ForbiddenStep, later: ForbiddenStep): boolean {
  const fieldRead = {
    HandleRequestVoteRequest: 'votedFor',
    HandleRequestVoteResponse: 'votesGranted',
  }[later.action];
  return (
    event.server === later.event.server && differences.some(({ field }) => field === fieldRead)
  );
}

/** True if a step leaves a wrong state or disk. False if only a message is wrong. */
export function spoilsState({ differences, disk }: ForbiddenStep): boolean {
  return disk !== null || differences.some(({ message }) => !message);
}

/**
 * Collects the forbidden steps up to the symptom. After the first step that leaves a wrong state, it checks only the
 * symptom.
 */
function forbiddenUpTo(
  specification: Specification,
  run: RecordedRun,
  symptom: TraceEvent | undefined,
  { alive, ...options }: TraceCheckOptions,
): readonly ForbiddenStep[] {
  const found: ForbiddenStep[] = [];
  const isChosen = (event: TraceEvent): boolean =>
    event === symptom || (event.n <= CHECKED_EVENTS && !found.some(spoilsState));
  try {
    const check = watchSteps(specification, run, { ...options, isChosen });
    for (const event of run.events) {
      if (event.n > (symptom?.n ?? CHECKED_EVENTS)) break;
      alive?.();
      const forbidden = check(event)?.forbidden;
      if (forbidden) found.push(forbidden);
    }
  } catch {
    // The specification cannot describe every state, such as a log with a hole. The steps before it still count.
  }
  return found;
}
