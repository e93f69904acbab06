/**
 * Chooses the properties that judge the runs of a scenario.
 *
 * Most scenarios use the properties of their lab. Some use the property `allowed-steps`, which this file defines:
 * `Raft.tla` must allow every step of every server. It judges each step in isolation, so it also catches mistakes that
 * happened to do no harm in this run. A search uses both.
 */

import { wellFormedBodies } from '../../checkers/extensions/bodies.ts';
import { wellFormedVoters } from '../../checkers/extensions/joint.ts';
import { keepsATimer } from '../../checkers/properties/keeps-a-timer.ts';
import type { Property } from '../../checkers/property.ts';
import { type Lab, labWith, scenarioIn } from '../../run/lab.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { SampledRule } from '../../run/scenario-search.ts';
import { RunEnded } from '../../run/verdict.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { forbiddenText } from './explanation.ts';
import { NO_SLOW_DISKS } from './run-reader.ts';
import type { OpenSpecification } from './spec-query.ts';
import { type ForbiddenStep, type StepWatch, watchSteps } from './trace-check.ts';

export interface JudgedScenario {
  readonly scenario: Scenario;
  /** The properties that judge its runs. */
  readonly properties: readonly Property[];
  /** Only for a search: `allowed-steps`, which is so slow that the search applies it to a sample of its steps. */
  readonly sampledRule?: SampledRule;
  /** True if the scenario is one of those that the rest of its lab depends on. */
  readonly isBasic?: boolean;
}

/**
 * Returns a scenario with the properties that judge it. Usually, these are the properties of its lab. If the scenario
 * is `isSpecified`, only the specification judges it. A run then passes if all of its steps are allowed, even if it
 * misses the goals of the scenario.
 */
export function judged(
  lab: Lab,
  scenario: Scenario,
  specification: OpenSpecification,
): JudgedScenario {
  if (scenario.search) return { scenario, ...searchRules(lab, specification) };
  if (!scenario.isSpecified)
    return { scenario, properties: lab.properties, isBasic: lab.basis.includes(scenario.id) };
  const play: Scenario['play'] = (world) => {
    try {
      scenario.play(world);
    } catch (error) {
      if (!isIgnoredEnding(error)) throw error;
    }
  };
  const wellFormed = WELL_FORMED_DATA.filter((form) =>
    lab.properties.some(({ id }) => id === form.id),
  );
  return {
    scenario: { ...scenario, play },
    properties: [...wellFormed, allowedSteps(lab, specification)],
  };
}

/** Like {@link judged}, for the scenario with an id. */
export function judgedById(
  labs: readonly Lab[],
  id: string,
  specification: OpenSpecification,
): JudgedScenario {
  return judged(labWith(labs, id), scenarioIn(labs, id), specification);
}

/** The rules of a search: those of its lab, one about timers, and the specification. */
export function searchRules(
  lab: Lab,
  specification: OpenSpecification,
): Required<Pick<JudgedScenario, 'properties' | 'sampledRule'>> {
  return {
    properties: [...lab.properties, keepsATimer],
    sampledRule: sampledRuleOf(lab, specification),
  };
}

const ALLOWED_STEPS = {
  id: 'allowed-steps',
  sentence: 'The specification allows every step of a server.',
  paper: 'Raft.tla',
  // The specification also forbids harmless steps.
  caps: false,
} as const;

/** The rules that message bodies and lists of voters are well formed. The specification cannot read other data. */
const WELL_FORMED_DATA: readonly Property[] = [wellFormedBodies, wellFormedVoters];

const MISSING =
  'not judged, because the specification of the kit is missing or damaged. Install the kit again.';

/**
 * True for an end of a run that does not count if only the specification judges: a missed goal, or a violation of one
 * of the scenario's own rules.
 */
function isIgnoredEnding(error: unknown): boolean {
  if (!(error instanceof RunEnded)) return false;
  const { verdict, blame } = error;
  const counts = [ALLOWED_STEPS, ...WELL_FORMED_DATA].some(({ id }) => id === blame.rule?.id);
  return verdict === 'no progress' || (verdict === 'wrong' && !counts);
}

/**
 * Checks one event. The run is inconclusive if the specification cannot represent the state, such as a log with a hole.
 */
function forbiddenBy(check: StepWatch, event: TraceEvent): ForbiddenStep | null {
  try {
    return check(event)?.forbidden ?? null;
  } catch {
    const text = `the specification cannot describe the state after event ${event.n}`;
    throw new RunEnded('inconclusive', text);
  }
}

/** The property that the specification forbids no step. Safe steps that it merely lacks, such as a pre-vote, pass. */
function allowedSteps(lab: Lab, open: OpenSpecification): Property {
  return {
    ...ALLOWED_STEPS,
    watch(run) {
      let check: StepWatch | null = null;
      return (event) => {
        if (run.slowDisks) throw new RunEnded('not judged', NO_SLOW_DISKS);
        const specification = open();
        if (specification === null) {
          throw new RunEnded('not judged', MISSING);
        }
        check ??= watchSteps(specification, { run, events: [] }, { labs: [lab] });
        const forbidden = forbiddenBy(check, event);
        return forbidden === null ? null : forbiddenText(forbidden);
      };
    },
  };
}

/**
 * Like {@link allowedSteps}, for a search. `only` restricts it to chosen steps. If the specification is missing or
 * cannot describe a state, this rule stops checking, and the other properties go on.
 */
function sampledRuleOf(lab: Lab, open: OpenSpecification): SampledRule {
  const only: SampledRule['only'] = (isChosen) => ({
    ...ALLOWED_STEPS,
    watch(info) {
      const specification = info.slowDisks ? null : open();
      // `watchSteps` finds the lab by the scenario's name, and checks the disks only in a lab with crashes.
      const recorded = { run: { ...info, scenario: `${lab.id}.0` }, events: [] };
      // `null` once this rule has stopped checking.
      let check = specification && watchSteps(specification, recorded, { labs: [lab], isChosen });
      return (event) => {
        try {
          const forbidden = check?.(event)?.forbidden ?? null;
          return forbidden === null ? null : forbiddenText(forbidden);
        } catch {
          check = null;
          return null;
        }
      };
    },
  });
  const onEveryStep = only(() => true);
  return { ...onEveryStep, only };
}
