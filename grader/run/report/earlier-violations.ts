/**
 * The part of a report about the harmless rules that the code broke before its failure.
 *
 * A run goes on after such a violation (`run/past-failures.ts`), so its failure can come thousands of events later. In
 * a search, it can even come in another run. So each violation has its own run, which ends with it.
 */
import { type ReportBlock, type RunBlock, sentence } from './blocks.ts';
import type { QuotedLine } from './quoted-lines.ts';

/** The first step that broke one harmless rule. */
export interface EarlierViolation {
  /** The id of the rule. */
  readonly rule: string;
  /** The violation in one sentence. */
  readonly text: string;
  /** The sentences about the code, up to the one that names the lines. */
  readonly code: readonly string[];
  readonly quote: readonly QuotedLine[];
  /** The step that broke the rule, and the steps that the sentences name. */
  readonly steps: readonly RunBlock[];
}

/** @param shown - The lines that the report quotes anyway. */
export function violationBlocks(
  violation: EarlierViolation,
  shown: readonly QuotedLine[] = [],
): ReportBlock[] {
  const { rule, text, code, steps } = violation;
  const quote = violation.quote.filter(
    (one) => !shown.some((other) => one.line === other.line && one.code === other.code),
  );
  return [
    sentence(`Before this failure, your code broke the rule ${rule}, which may be the cause:`),
    ...[text, ...code].map(sentence),
    ...quote.map((line) => ({ kind: 'quote', line }) as const),
    sentence('These events are from a run that ends with that violation:'),
    ...steps,
  ];
}
