/**
 * The specification's verdict on mutants. For the cheapest run of each mutant that breaks a rule, it names the step
 * that `Raft.tla` does not allow.
 */
import { wholeRuleOf } from '../checkers/index.ts';
import type { Specification } from '../formal/conformance/spec-query.ts';
import { checkTrace, type TraceFindings } from '../formal/conformance/trace-check.ts';
import { unspecified } from '../formal/conformance/unspecified.ts';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import { load } from '../sandbox/load/load.ts';
import { cheapestFirst, type ScenarioFailure } from './gradings.ts';
import { codeOf, type MutationResult } from './mutation-test.ts';

/** A mutant's run, explained in terms of the specification. */
export interface SpecVerdict {
  readonly id: string;
  readonly failure: ScenarioFailure;
  /** The last event of the run, at which the rule is broken. */
  readonly brokenAt: number;
  /**
   * - `explained`: the specification forbids a step of the run.
   * - `beyond`: the last step does something that the specification does not describe.
   * - `unspecified`: the specification does not have the broken rule.
   * - `not explained`: none of these; it allows every step.
   */
  readonly kind: 'explained' | 'beyond' | 'unspecified' | 'not explained';
  /** The step, its action and the operators or fields that it disagrees with; or why there is no such step. */
  readonly reason: string;
}

/** The verdict on the first grading of a mutant; `null` if it broke no rule. */
export async function specVerdict(
  { raft, gradings }: MutationResult,
  { spec, labs }: { readonly spec: Specification; readonly labs: readonly Lab[] },
): Promise<SpecVerdict | null> {
  const run = chosenRun(gradings[0]?.failures ?? [], labs);
  if (run === undefined) return null;
  const { failure, scenario, properties } = run;
  const subject = load(await codeOf(raft));
  const { recording } = play({ scenario, subject, seed: failure.seed, properties, record: true });
  if (recording === null) throw new Error(`${scenario.id} was not recorded`);
  const whyUnspecified = unspecified({ rule: failure.rule ?? '', kind: scenario.kind });
  const brokenAt = recording.events.at(-1)?.n ?? 0;
  return {
    id: raft.id,
    failure,
    brokenAt,
    ...verdictOf(checkTrace(spec, recording, { labs }), whyUnspecified),
  };
}

/** The cheapest run that breaks a property, or else a rule of its scenario. */
function chosenRun(failures: readonly ScenarioFailure[], labs: readonly Lab[]) {
  const runs = cheapestFirst(failures).flatMap((failure) =>
    labs.flatMap(({ scenarios, properties }) => {
      const scenario = scenarios.find(({ id }) => id === failure.scenario);
      return scenario === undefined || failure.rule === null
        ? []
        : [{ failure, scenario, properties }];
    }),
  );
  const broken = runs.find(({ failure, properties }) =>
    properties.some(({ id }) => id === wholeRuleOf(failure.rule ?? '')),
  );
  return broken ?? runs[0];
}

function verdictOf(
  { forbidden, last }: TraceFindings,
  whyUnspecified: string | null,
): Pick<SpecVerdict, 'kind' | 'reason'> {
  if (forbidden !== null) {
    const { event, action, overrides, differences } = forbidden;
    const names =
      overrides.length > 0
        ? overrides.map(({ name }) => name)
        : differences.map(({ field }) => field);
    return { kind: 'explained', reason: stepText(event.n, action, names) };
  }
  if (last !== null) {
    const { event, step, what, overrides } = last;
    const text = stepText(
      event.n,
      step.action ?? 'Custom',
      overrides.map(({ name }) => name),
    );
    return { kind: 'beyond', reason: `${text}: ${what.join('; ')}` };
  }
  if (whyUnspecified !== null) return { kind: 'unspecified', reason: whyUnspecified };
  return { kind: 'not explained', reason: 'the specification allows every step' };
}

function stepText(event: number, action: string, names: readonly string[]): string {
  const by = names.length === 0 ? '' : `, ${[...new Set(names)].join(' or ')}`;
  return `event ${event}, ${action}${by}`;
}

/** One line for one mutant. */
export function verdictLine({ id, failure, brokenAt, kind, reason }: SpecVerdict): string {
  const run = `${failure.scenario} seed ${failure.seed} breaks ${failure.rule} at event ${brokenAt}`;
  return `${kind.padEnd(13)} ${id}: ${run}. ${reason}`;
}

/** The number of verdicts of each kind. */
export function verdictSummary(all: readonly SpecVerdict[]): readonly string[] {
  const count = (wanted: SpecVerdict['kind']): number => {
    return all.filter(({ kind }) => kind === wanted).length;
  };
  return [
    `${all.length} mutants break a rule. Up to that event, the specification`,
    `  forbids a step: ${count('explained')}`,
    `  does not describe the last step: ${count('beyond')}`,
    `  does not have the rule: ${count('unspecified')}`,
    `  allows every step: ${count('not explained')}`,
  ];
}
