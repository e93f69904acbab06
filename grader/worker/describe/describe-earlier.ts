/** Describes the harmless violations after which a failed run went on, for a Raft and for a service. */
import { shortened } from '../../base/text/shortened.ts';
import type { ReportedParts } from '../../grade/jobs.ts';
import type { EarlierViolation } from '../../run/report/earlier-violations.ts';
import { headlineOf } from '../../run/report/failure-text.ts';
import { eventsNamedIn } from '../../run/report/key-steps.ts';
import type { RunResult } from '../../run/verdict.ts';
import { quietly } from '../console.ts';

/** The ways to repeat a failed run. `excused` has the ids of the harmless rules after which it goes on. */
interface ViolationReplay<Result> {
  /** Plays the run with a recording, up to its first failure. */
  play(excused: readonly string[]): Result;
  /** Describes such a run. `text` is the verdict of its shortest form. */
  describe(broken: Result, excused: readonly string[]): ReportedParts & { readonly text: string };
}

/**
 * Plays a run once for each harmless rule that it broke before its failure. The first play ends at the first
 * violation, the second goes on after that rule and ends at the next, and so on.
 */
export function describeEarlierViolations<Result extends RunResult>(
  { harmless = [], isExcused, rule }: RunResult,
  { play, describe }: ViolationReplay<Result>,
): Pick<ReportedParts, 'earlier'> {
  // The report of an excused run is about its violation. That of an unsafe run needs no other cause.
  if (isExcused || rule?.caps) return {};
  const earlier: EarlierViolation[] = [];
  while (earlier.length < harmless.length) {
    const excused = earlier.map((violation) => violation.rule);
    const broken = quietly(() => play(excused));
    if (broken.rule === null || !harmless.includes(broken.rule.id)) break;
    const { text, ...parts } = describe(broken, excused);
    earlier.push(summarize(broken.rule.id, shortened(headlineOf({ ...broken, text })), parts));
  }
  return earlier.length === 0 ? {} : { earlier };
}

/** Keeps the parts of a whole report that show the step and its lines. */
function summarize(
  rule: string,
  text: string,
  { code: sentences, focus, keySteps }: ReportedParts,
): EarlierViolation {
  const code = focus?.place ? sentences.slice(0, sentences.indexOf(focus.place) + 1) : sentences;
  const named = eventsNamedIn([text, ...code]);
  const steps = keySteps
    .filter((block) => block.kind === 'step')
    .filter((step, at, all) => step.isFaulty || named.includes(step.n) || at === all.length - 1);
  return { rule, text, code, quote: focus?.quote ?? [], steps };
}
