/**
 * Chooses and prints the few steps of a failed run that its report shows, for a Raft and for a service.
 *
 * The faulty step, in which the mistake probably lies, is marked with `>` and shown in detail. Each other step gets one
 * sentence.
 */
import { unwrapped, wrap } from './story.ts';

/** Begins the row of the faulty step, in place of the indent. */
export const FAULTY_MARK = '> ';
/** The number of steps that are shown, unless the report names more. */
const STEPS_SHOWN = 6;
/** Fewer equal steps are shown one by one. */
const REPETITIONS_MIN = 3;

/** The indent or the mark before the number of an event, as in `  #7` or `> #7`. */
const EVENT_START = /^[> ] (?=#\d)/m;

/** A step that a report can show. */
export interface ReportedStep {
  readonly n: number;
  /** `#7`, or `#7 at 120 ms`. */
  readonly label: string;
  /** The step in one plain sentence. */
  readonly text: string;
  /** The kind of the step, without times and other numbers. Consecutive steps of the same shape are shown as one. */
  readonly shape: string;
  /** Steps with a higher relevance are chosen first, and then the later ones. */
  readonly relevance: number;
  /** The submission's notes and console output, indented. */
  readonly output: readonly string[];
  /** The step with all its changes, effects and output. */
  details(): readonly string[];
}

/** The numbers of the events that a report is about. */
export interface ReportFocus {
  readonly faulty: number | undefined;
  /** These are always shown. */
  readonly named: readonly number[];
}

/** True for a line of a report that is no paragraph of prose. */
export function isPreformatted(line: string): boolean {
  return line === '' || line.startsWith(' ') || line.startsWith(FAULTY_MARK);
}

/** The numbers of the events that sentences name, in their order. */
export function eventsNamedIn(sentences: readonly string[]): number[] {
  return [...sentences.join(' ').matchAll(/#(\d+)/g)].map(([, n]) => Number(n));
}

/**
 * Splits the rows of {@link keyStepLines} into events again, for a web page. It joins wrapped rows, because a page
 * wraps them by itself.
 */
export function eventsOfRows(rows: readonly string[]): { n: number; text: string }[] {
  return unwrapped(rows)
    .join('\n')
    .split(EVENT_START)
    .slice(1) // Drops the heading before the first event.
    .map((text) => ({ n: Number.parseInt(text.slice(1), 10), text: text.trimEnd() }));
}

/** A heading, the faulty step in detail, and a row for each of the other steps that matter most. */
export function keyStepLines(
  steps: readonly ReportedStep[],
  { faulty, named }: ReportFocus,
): string[] {
  const isNamed = ({ n }: ReportedStep): boolean => n === faulty || named.includes(n);
  const groups = groupRepetitions(steps, isNamed);
  const required = groups.filter(([first]) => isNamed(first));
  const optional = groups
    .filter(([first]) => !isNamed(first))
    .sort(([one], [other]) => other.relevance - one.relevance || other.n - one.n)
    .slice(0, Math.max(0, STEPS_SHOWN - required.length));
  const lines = groups
    .filter((group) => required.includes(group) || optional.includes(group))
    .flatMap((group) =>
      group[0].n === faulty
        ? group[0].details().map((line, at) => (at === 0 ? FAULTY_MARK : '  ') + line)
        : briefLines(group).map((line) => `  ${line}`),
    );
  return lines.length === 0 ? [] : ['The events that matter:', ...lines];
}

/** The lines before the faulty step, its own, and those after it. */
export function splitAtFaulty(lines: readonly string[]): readonly [string[], string[], string[]] {
  const start = lines.findIndex((line) => line.startsWith(FAULTY_MARK));
  if (start < 0) return [[...lines], [], []];
  const next = lines.findIndex((line, at) => at > start && !line.startsWith('    '));
  const end = next < 0 ? lines.length : next;
  return [lines.slice(0, start), lines.slice(start, end), lines.slice(end)];
}

/** Marks the faulty step among the steps of a full report. If they lack it, it comes first. */
export function withFaultyStep(steps: readonly string[], keySteps: readonly string[]): string[] {
  const [, faulty] = splitAtFaulty(keySteps);
  const [n] = eventsNamedIn(faulty);
  if (n === undefined) return [...steps];
  // The first line of the step begins as in `  #7: ` or `  #7 at 120 ms: `.
  const isFaulty = (line: string): boolean => new RegExp(`^ {2}#${n}[: ]`).test(line);
  return steps.some(isFaulty)
    ? steps.map((line) => (isFaulty(line) ? FAULTY_MARK + line.trimStart() : line))
    : ['The faulty step:', ...faulty, ...steps];
}

type Repetitions = [ReportedStep, ...ReportedStep[]];

/** Groups consecutive steps of the same shape. Every other step is a group of its own. */
function groupRepetitions(
  steps: readonly ReportedStep[],
  standsAlone: (step: ReportedStep) => boolean,
): readonly Repetitions[] {
  const groups: Repetitions[] = [];
  for (const step of steps) {
    const last = groups.at(-1);
    const isRepetition =
      last?.[0].shape === step.shape && !standsAlone(step) && !standsAlone(last[0]);
    if (isRepetition) last.push(step);
    else groups.push([step]);
  }
  return groups.flatMap((group): Repetitions[] =>
    group.length >= REPETITIONS_MIN ? [group] : group.map((step) => [step]),
  );
}

function briefLines([{ label, text, output }, ...repetitions]: Repetitions): readonly string[] {
  const last = repetitions.at(-1);
  const more = last ? [`    … ${repetitions.length} more like this, up to ${last.label}`] : [];
  return [...wrap([`${label}: ${text}`]), ...output, ...more];
}
