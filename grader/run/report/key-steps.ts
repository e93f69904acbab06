/**
 * Chooses the few steps of a failed run that its report shows, for a Raft and for a service.
 *
 * The faulty step, in which the mistake probably lies, is marked, and shown in detail. Each other step gets one
 * sentence.
 */
import { isFaultyStep, type RunBlock, type StepBlock, sentence } from './blocks.ts';
import { plainLines } from './plain-text.ts';

/** The number of steps that are shown, unless the report names more. */
const STEPS_SHOWN = 6;
/** Each further line of the faulty step takes the place of another step, so that the report still fits on a screen. */
const FAULTY_LINES = 12;
const STEPS_SHOWN_MIN = 3;
/** Fewer equal steps are shown one by one. */
const REPETITIONS_MIN = 3;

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
  /** The submission's notes and console output. */
  readonly output: readonly string[];
  /** The step with all its changes, effects and output. */
  inDetail(): StepBlock;
}

/** The numbers of the events that a report is about. */
export interface ReportFocus {
  readonly faulty: number | undefined;
  /** These are always shown. */
  readonly named: readonly number[];
}

/** The numbers of the events that sentences name, in their order. */
export function eventsNamedIn(sentences: readonly string[]): number[] {
  return [...sentences.join(' ').matchAll(/#(\d+)/g)].map(([, n]) => Number(n));
}

/** A heading, the faulty step in detail, and a sentence for each of the other steps that matter most. */
export function keyStepBlocks(
  steps: readonly ReportedStep[],
  { faulty, named }: ReportFocus,
): RunBlock[] {
  const isNamed = ({ n }: ReportedStep): boolean => n === faulty || named.includes(n);
  const groups = groupRepetitions(steps, isNamed);
  const required = groups.filter(([first]) => isNamed(first));
  const inDetail = steps.find(({ n }) => n === faulty)?.inDetail();
  const optional = groups
    .filter(([first]) => !isNamed(first))
    .sort(([one], [other]) => other.relevance - one.relevance || other.n - one.n)
    .slice(0, Math.max(0, stepsShownWith(inDetail) - required.length));
  const blocks = groups
    .filter((group) => required.includes(group) || optional.includes(group))
    .map(
      (group): StepBlock =>
        inDetail && group[0].n === faulty ? { ...inDetail, isFaulty: true } : briefStep(group),
    );
  return blocks.length === 0 ? [] : [sentence('The events that matter:'), ...blocks];
}

function stepsShownWith(faulty: StepBlock | undefined): number {
  // Remarks do not count, or a student who prints more would see fewer steps.
  const lines = faulty ? plainLines({ ...faulty, remarks: [] }).length : 0;
  return Math.max(STEPS_SHOWN - Math.max(lines - FAULTY_LINES, 0), STEPS_SHOWN_MIN);
}

/** Separates the events from the summary of the cluster, which follows them. It begins with the heading of a table. */
export function splitKeySteps(
  keySteps: readonly RunBlock[],
): Record<'events' | 'cluster', readonly RunBlock[]> {
  const tableAt = keySteps.findIndex(({ kind }) => kind === 'table');
  const headingAt = tableAt < 1 ? keySteps.length : tableAt - 1;
  return { events: keySteps.slice(0, headingAt), cluster: keySteps.slice(headingAt) };
}

/** Marks the faulty step among the steps of a full report. If they lack it, it comes first. */
export function withFaultyStep(
  steps: readonly RunBlock[],
  keySteps: readonly RunBlock[],
): readonly RunBlock[] {
  const faulty = keySteps.find(isFaultyStep);
  if (faulty === undefined) return steps;
  const marked = steps.map(
    (block): RunBlock =>
      block.kind === 'step' && block.n === faulty.n ? { ...block, isFaulty: true } : block,
  );
  return marked.some(isFaultyStep) ? marked : [sentence('The faulty step:'), faulty, ...steps];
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

function briefStep([{ n, label, text, output }, ...repetitions]: Repetitions): StepBlock {
  const last = repetitions.at(-1);
  const more = last ? [`… ${repetitions.length} more like this, up to ${last.label}`] : [];
  return { kind: 'step', n, label, text, details: [], remarks: [...output, ...more] };
}
