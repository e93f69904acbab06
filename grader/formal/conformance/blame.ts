/** Chooses the forbidden step that explains a failure. A Raft can have several mistakes, and only one of them did the harm. */
import { isSafetyRule } from '../../checkers/harmless.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Recorded } from '../../trace/lines.ts';
import type { RecordedRun } from './run-reader.ts';
import type { Specification } from './spec-query.ts';
import { type ForbiddenStep, type TraceCheckOptions, watchSteps } from './trace-check.ts';

/** The number of events at the start of a run that are checked. A report waits for them. */
const CHECKED_EVENTS = 300;

export type EndedRun = RecordedRun & Partial<Pick<Recorded, 'ended'>>;

export interface SpecBlame {
  readonly cause?: ForbiddenStep | undefined;
  /** The first forbidden step, if it is not the cause. */
  readonly aside?: ForbiddenStep | undefined;
}

/**
 * The specification judges each step against the state before it. So a forbidden symptom is a mistake of its own, and
 * an allowed one follows from an earlier step.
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
  // A message that could do harm breaks a safety rule itself, which ends the run.
  const causes = isSafetyRule(run.ended?.rule) ? all.filter(spoilsState) : all;
  const own = all.find(({ event }) => event === symptom);
  const cause = own ? (all.find((one) => miscountsFor(one, own)) ?? own) : causes[0];
  return { cause, aside: first === cause ? undefined : first };
}

/**
 * True if a step has spoilt the votes that a later one relies on. The specification may forbid both, because it takes the
 * votes of a candidate from the messages.
 */
function miscountsFor({ event, differences }: ForbiddenStep, later: ForbiddenStep): boolean {
  const votes = { HandleRequestVoteRequest: 'votedFor', HandleRequestVoteResponse: 'votesGranted' }[
    later.action
  ];
  return event.server === later.event.server && differences.some(({ field }) => field === votes);
}

/** False if only a message is wrong. */
export function spoilsState({ differences, disk }: ForbiddenStep): boolean {
  return disk !== null || differences.some(({ message }) => !message);
}

function forbiddenUpTo(
  specification: Specification,
  run: RecordedRun,
  symptom: TraceEvent | undefined,
  { labs, alive }: TraceCheckOptions,
): readonly ForbiddenStep[] {
  const found: ForbiddenStep[] = [];
  const isChosen = (event: TraceEvent): boolean =>
    event === symptom || (event.n <= CHECKED_EVENTS && !found.some(spoilsState));
  try {
    const check = watchSteps(specification, run, { labs, isChosen });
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
