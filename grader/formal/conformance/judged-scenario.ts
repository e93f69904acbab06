/**
 * The specification as the judge of a scenario.
 *
 * The specification judges each step in isolation, so it also catches mistakes that happened to break no property in
 * this run.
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
  /** The specification, for the search of a scenario. */
  readonly sampledRule?: SampledRule;
  /** See `PlayOptions`. */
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
      if (!isMissedGoal(error)) throw error;
    }
  };
  const forms = FORMS.filter((form) => lab.properties.some(({ id }) => id === form.id));
  return {
    scenario: { ...scenario, play },
    properties: [...forms, allowedSteps(lab, specification)],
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

const RULE = {
  id: 'allowed-steps',
  sentence: 'The specification allows every step of a server.',
  paper: 'Raft.tla',
  // The specification also forbids harmless steps.
  caps: false,
} as const;

/** Neither the specification nor a scenario can read data that breaks these rules. */
const FORMS: readonly Property[] = [wellFormedBodies, wellFormedVoters];

const MISSING =
  'not judged, because the specification of the kit is missing or damaged. Install the kit again.';

function isMissedGoal(error: unknown): boolean {
  if (!(error instanceof RunEnded)) return false;
  const { verdict, blame } = error;
  const counts = [RULE, ...FORMS].some(({ id }) => id === blame.rule?.id);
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

/** Steps beyond the specification, such as those of a pre-vote, do not break this property. */
function allowedSteps(lab: Lab, open: OpenSpecification): Property {
  return {
    ...RULE,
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

/** The specification as one more judge beside the properties. It has no opinion on a run that it cannot describe. */
function sampledRuleOf(lab: Lab, open: OpenSpecification): SampledRule {
  const only: SampledRule['only'] = (isChosen) => ({
    ...RULE,
    watch(info) {
      const specification = info.slowDisks ? null : open();
      // The name tells the lab, and so whether the disks count.
      const recorded = { run: { ...info, scenario: `${lab.id}.0` }, events: [] };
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
  return { ...only(() => true), only };
}
