/** Shortens the steps of a report, the earliest ones first. The submission's notes and console output are never cut. */
import { counted } from './words.ts';

/** The lines of a step, or a line between steps. */
type StepsPart = readonly string[];

/**
 * Yields the lines, and then shorter and shorter forms. First the steps are cut to their first line, one by one. Then
 * they are left out, one by one. The first and the last step stay, and so does each step that the end of the report
 * refers to.
 */
export function* shorterAndShorter(lines: readonly string[]): Generator<readonly string[]> {
  yield lines;
  const parts = partsOf(lines);
  const steps = parts
    .filter(isStep)
    .slice(1, -1)
    .filter((step) => !isNamed(step, parts));
  for (let count = 1; count <= steps.length; count += 1) {
    const brief = new Set(steps.slice(0, count));
    yield parts.flatMap((part) => (brief.has(part) ? briefly(part) : part));
  }
  const silent = steps.filter((step) => remarksIn(step).length === 0);
  for (let count = 1; count <= silent.length; count += 1) {
    yield withoutSteps(parts, steps, new Set(silent.slice(0, count)));
  }
}

function isStep([head = '']: StepsPart): boolean {
  return head.startsWith('  #');
}

/** True for a line such as `… 2 idle events`. */
function isIdle([line = '']: StepsPart): boolean {
  return / idle events?$/.test(line);
}

/** True if another part refers to a step, such as `no election timer since #62`. */
function isNamed([head = '']: StepsPart, parts: readonly StepsPart[]): boolean {
  const [, number] = /^ {2}(#\d+)/.exec(head) ?? [];
  const name = new RegExp(`${number}\\b`);
  return parts.some((part) => !isStep(part) && !isRuler(part) && name.test(part.join()));
}

/** True for the numbers under a picture of calls. The picture already shows these steps. */
function isRuler([line = '']: StepsPart): boolean {
  return /^ {2}step( +#\d+)+$/.test(line);
}

/** Leaves out the missing steps. A line such as `… 3 steps` replaces each group of them. */
function withoutSteps(
  parts: readonly StepsPart[],
  steps: readonly StepsPart[],
  missing: ReadonlySet<StepsPart>,
): readonly string[] {
  const kept: string[] = [];
  let gap: StepsPart[] = [];
  for (const part of parts) {
    if (missing.has(part)) gap.push(part);
    if (missing.has(part) || isIdle(part)) continue;
    // Replacing a single step would not save a line.
    kept.push(...(gap.length > 1 ? [`  … ${counted(gap.length, 'step')}`] : gap.flatMap(briefly)));
    gap = [];
    kept.push(...(steps.includes(part) ? briefly(part) : part));
  }
  return kept;
}

/** The first line and all remarks. */
function briefly(step: StepsPart): StepsPart {
  const [head = ''] = step;
  return step.length === 1 ? step : [`${head} …`, ...remarksIn(step)];
}

/** The notes and the output of the submission, including their continuation lines. */
function remarksIn(step: StepsPart): StepsPart {
  let isRemark = false;
  return step.filter((line) => {
    const isContinued = line.startsWith(' '.repeat(10));
    isRemark = /^ +console: |\bnotes "/.test(line) || (isRemark && isContinued);
    return isRemark;
  });
}

/** Groups the lines into parts. A line that is indented more than a step continues the previous part. */
function partsOf(lines: readonly string[]): readonly StepsPart[] {
  const parts: string[][] = [];
  for (const line of lines) {
    if (line.startsWith('    ')) parts.at(-1)?.push(line);
    else parts.push([line]);
  }
  return parts;
}
