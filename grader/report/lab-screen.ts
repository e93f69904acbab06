/**
 * A lab's results on one screen: the most useful failure in full, the others briefly, and the points at the end.
 */
import type { LabGrade, ScenarioGrade } from '../run/points.ts';
import { capText, type FailureDetails, othersText } from './failure-text.ts';
import type { DistinctFailure } from './failures.ts';
import { shorterAndShorter } from './shorter-steps.ts';
import { briefly, failureReport, type Painter, plainly } from './terminal.ts';
import { counted } from './words.ts';

/** The maximum number of lines for the failures that are shown briefly. A student fixes one failure at a time. */
const BRIEF_LINES = 8;
const NAME_WIDTH = 42;

export interface LabScreen {
  /** Lines about saved schedules. */
  readonly saved: readonly string[];
  /** The failures that are shown briefly. */
  readonly others: readonly DistinctFailure[];
  /** The scenarios that stopped at a stub. */
  readonly unwritten: readonly ScenarioGrade[];
  /** The failure that is shown in full. */
  readonly failure: FailureDetails | null;
  /** The next step of the handout. */
  readonly next: readonly string[];
  /** See {@link pointsText}. */
  readonly result: string;
  /** The command that shows all failures. */
  readonly command: string;
}

/** @param most - The number of lines that fit on the screen. */
export function screenLines(screen: LabScreen, most: number, paint: Painter): readonly string[] {
  const { saved, failure, next, result } = screen;
  const brief = briefLines(screen, BRIEF_LINES, paint);
  const parts = [next, [result]];
  const used = [saved, brief, ...parts].reduce((sum, part) => sum + part.length + 1, 0);
  const report = failure === null ? [] : fittingReport(failure, most - used, paint);
  // If the report cannot get any shorter, the other failures make room.
  const room = Math.max(1, brief.length - Math.max(0, used + report.length - most));
  return [saved, briefLines(screen, room, paint), report, ...parts]
    .filter((part) => part.length > 0)
    .flatMap((part, at) => (at === 0 && part === saved ? part : ['', ...part]));
}

function briefLines(
  { others, unwritten, command }: LabScreen,
  most: number,
  paint: Painter,
): readonly string[] {
  const lines = [
    ...others.flatMap((failure) => failureLines(failure, paint)),
    ...stubLines(unwritten),
  ];
  if (lines.length <= most) return lines;
  const shown = lines.slice(0, most - 1);
  return [...shown, `… ${lines.length - shown.length} more lines. To see them: ${command}`];
}

/** A failure in at most two lines. */
function failureLines({ scenario, result, others }: DistinctFailure, paint: Painter): string[] {
  const name = `${scenario.id.padEnd(6)} ${scenario.name}`.padEnd(NAME_WIDTH);
  const line = `${paint('red', 'FAIL')} ${name} ${paint('yellow', plainly(briefly(scenario)))}`;
  return others.length === 0 ? [line] : [line, `     ${othersText(others, result)}`];
}

/** A line for each function that is not written yet. */
function stubLines(unwritten: readonly ScenarioGrade[]): string[] {
  const counts = new Map<string, number>();
  for (const { failure } of unwritten) {
    const stub = plainly(failure?.text ?? '');
    counts.set(stub, (counts.get(stub) ?? 0) + 1);
  }
  return [...counts].map(([stub, count]) => {
    return `${counted(count, 'scenario')} ${count === 1 ? 'needs' : 'need'} ${stub}, which is not written yet.`;
  });
}

/** Fits the report into `most` lines, if possible: drops the story first, then shortens the early steps. */
function fittingReport(failure: FailureDetails, most: number, paint: Painter): readonly string[] {
  const whole = failureReport(failure, paint);
  if (whole.length <= most) return whole;
  const { about, steps = [], scenario } = failure;
  const story = about === undefined ? {} : { about: `npx raft-lab hint ${scenario.id}` };
  let report = whole;
  for (const some of shorterAndShorter(steps)) {
    report = failureReport({ ...failure, ...story, steps: some }, paint);
    if (report.length <= most) break;
  }
  return report;
}

/** `36 of 38 scenarios passed.` */
export function passedText(scenarios: readonly ScenarioGrade[]): string {
  const passed = scenarios.filter((one) => one.passed === one.seeds).length;
  return `${passed} of ${counted(scenarios.length, 'scenario')} passed.`;
}

/** Returns {@link passedText} with the points of a whole lab: `58 of 59 scenarios passed. This is worth 96 of 100 points.` */
export function pointsText(lab: LabGrade): string {
  const { scenarios, earned, points } = lab;
  const passed = passedText(scenarios);
  const worth = `is worth ${earned} of ${points} points`;
  const cap = capText(lab);
  if (cap !== '') return `${passed} ${cap}`;
  const unjudged = scenarios.find(({ verdict }) => verdict === 'not judged');
  if (unjudged === undefined) return `${passed} This ${worth}.`;
  return `${passed} This ${worth}: most are ${plainly(unjudged.failure?.text ?? '')}.`;
}
