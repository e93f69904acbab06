/** The outcomes of generated mutants, as lines for the terminal. */
import { shortened } from '../../base/text/shortened.ts';
import type { GeneratedResult, MutantOutcome } from './outcomes.ts';
import { verdictOn } from './verdicts.ts';

/** The grade must catch this many of 1,000 wrong mutants. */
const TARGET_PER_MILLE = 995;
/** The maximum number of characters of a quoted text. */
const QUOTE_MAX = 600;

const CAUGHT: readonly MutantOutcome[] = ['caught', 'searched', 'earlier'];
/** The summary lists these outcomes only if some mutant has them. */
const HIDDEN_IF_ZERO: readonly MutantOutcome[] = ['earlier', 'cleared', 'unjudged'];

const LABELS: Readonly<Record<MutantOutcome, string>> = {
  caught: 'caught by a hand-written scenario',
  searched: 'caught only by the search scenario',
  earlier: 'caught only by labs 2A to 2E',
  refuted: 'survives and is refuted (wrong)',
  differs: 'survives, not refuted, but differs from a model',
  unrefuted: 'survives, not refuted',
  cleared: 'survives, and is equivalent or harmless by its verdict',
  unloadable: 'does not load (not counted)',
  unjudged: 'not judged, because of a fault of the kit or the machine',
};

/** True if the grade catches enough of the wrong mutants, and every mutant was judged. */
export function meetsTarget(results: readonly GeneratedResult[]): boolean {
  const { caught, wrong } = shareOf(results);
  return 1_000 * caught >= TARGET_PER_MILLE * wrong && countOf(results, 'unjudged') === 0;
}

export function progressText(results: readonly GeneratedResult[], total: number): string {
  const { caught, wrong } = shareOf(results);
  const survivors = `${wrong - caught} refuted, ${countOf(results, 'unrefuted') + countOf(results, 'differs')} not refuted`;
  return `${results.length} of ${total} mutants: ${caught} caught, ${countOf(results, 'cleared')} with a verdict, ${survivors}`;
}

/** True for a result that needs no attention. */
export function isSettled({ mutant, outcome }: GeneratedResult): boolean {
  const isCaught = CAUGHT.includes(outcome);
  return outcome === 'cleared' || (isCaught && verdictOn(mutant) === undefined);
}

/** A mutant's place and outcome, its change, the failure that decided, and its verdict or the name for one. */
export function outcomeLines({ mutant, outcome, text }: GeneratedResult): readonly string[] {
  const known = verdictOn(mutant);
  const needsVerdict = !known && ['refuted', 'differs', 'unrefuted'].includes(outcome);
  return [
    `${mutant.id}  ${LABELS[outcome]}`,
    `  - ${quoted(mutant.old)}`,
    `  + ${quoted(mutant.new)}`,
    ...(text === '' ? [] : [`  ${quoted(text)}`]),
    ...(known ? [`  Its verdict is "${known.verdict}": ${known.reason}`] : []),
    ...(needsVerdict ? [`  Name in verdicts.json: ${JSON.stringify(mutant.name)}`] : []),
  ];
}

/** The last lines of the output: the refuted survivors, the number of mutants with each outcome, and the share. */
export function outcomeSummary(results: readonly GeneratedResult[]): readonly string[] {
  const refuted = results
    .filter(({ outcome }) => outcome === 'refuted')
    .map(({ mutant }) => mutant.id);
  const outcomes = (Object.keys(LABELS) as MutantOutcome[]).filter(
    (outcome) => !HIDDEN_IF_ZERO.includes(outcome) || countOf(results, outcome) > 0,
  );
  return [
    ...(refuted.length === 0 ? [] : [`Refuted survivors: ${refuted.join(' ')}`, '']),
    ...outcomes.map(
      (outcome) => `${String(countOf(results, outcome)).padStart(5)}  ${LABELS[outcome]}`,
    ),
    '',
    ...shareLines(results),
  ];
}

function shareLines(results: readonly GeneratedResult[]): readonly string[] {
  const { caught, wrong } = shareOf(results);
  if (wrong === 0) return ['No mutant is known to be wrong.'];
  // Rounds down, so that a share below the target never looks like the target.
  const percent = (all: number): string =>
    `${(Math.floor((10_000 * caught) / all) / 100).toFixed(2)} %`;
  const strict = wrong + countOf(results, 'differs');
  return [
    `The grade catches ${caught} of ${wrong} wrong mutants: ${percent(wrong)}. The target is ${TARGET_PER_MILLE / 10} %.`,
    ...(strict === wrong
      ? []
      : [
          `If each difference from a model counts as wrong: ${caught} of ${strict}, ${percent(strict)}.`,
        ]),
  ];
}

function shareOf(results: readonly GeneratedResult[]): { caught: number; wrong: number } {
  const caught = results.filter(({ outcome }) => CAUGHT.includes(outcome)).length;
  return { caught, wrong: caught + countOf(results, 'refuted') };
}

function countOf(results: readonly GeneratedResult[], wanted: MutantOutcome): number {
  return results.filter(({ outcome }) => outcome === wanted).length;
}

function quoted(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return shortened(line, QUOTE_MAX, { kept: QUOTE_MAX });
}
