/**
 * Decides the verdict of a check, for the kit's own checker and for TLC alike.
 *
 * The absence of an error proves nothing: the checker may have seen no state, stopped early, or skipped a property. So
 * a check passes only if its evidence covers all that was requested.
 */
import type { Walks } from '../check/check.ts';
import type { Place } from '../error.ts';
import type { ModelOutline } from './outline.ts';

/** The name of the violated property after a deadlock. */
export const DEADLOCK = 'freedom from deadlock';

/** The check that the user has requested. */
export interface CheckRequest {
  /** The folder with the modules. */
  readonly folder: string;
  readonly model: ModelOutline;
  readonly extent: CheckExtent;
  /** Set for a weakening, which must violate this property. With `null`, any property counts. */
  readonly mustViolate?: { readonly property: string | null };
  /** Set if the model is the kit's own one for a recorded run. */
  readonly isOfTrace?: true;
  /** The properties of the model that the request leaves to another check. */
  readonly leftOut?: readonly string[];
}

/** The states to check. */
export type CheckExtent =
  | { readonly kind: 'search' }
  /** A search on several machines, which checks only the first step that leads to each state. */
  | { readonly kind: 'distributed' }
  /** Only the first states of a search. */
  | { readonly kind: 'sample' }
  | ({
      readonly kind: 'walks';
      /** False for a model that is meant for a full search. If walks miss its goals, that is only bad luck. */
      readonly needsGoals: boolean;
    } & Pick<Walks, 'behaviours' | 'depth'>);

/** The record of the work that a checker has done. */
export interface CheckEvidence {
  readonly ending:
    | { readonly kind: 'violated'; readonly property: string }
    /** An error has ended the check, or it has reached a limit, or it has nothing left to do. */
    | { readonly kind: 'error' | 'limit' | 'finished' };
  /** The number of states that were explored. */
  readonly states: number;
  /** The number of states whose successors a search has not generated. */
  readonly queued: number;
  /** The number of random walks that are known to have ended. */
  readonly walks: number;
  /** The properties of which every part was checked. */
  readonly checked: readonly string[];
  readonly missedGoals: readonly string[];
  /** The checker's warnings, except those that are known to be harmless. */
  readonly warnings: readonly string[];
  readonly doubts: readonly CheckDoubt[];
}

/** A reason to distrust a check that has ended without a violation. */
export type CheckDoubt =
  /** An EXCEPT had a key outside the domain. TLC warns of that, too. */
  | { readonly kind: 'idle except'; readonly at: Place }
  /** The model has no behaviour that satisfies its fairness conditions, so each liveness property holds. */
  | { readonly kind: 'no fair behaviour' }
  /** An error has ended TLC's search for a fair behaviour. */
  | { readonly kind: 'fairness unknown'; readonly error: string }
  /** The random walks of this TLC evaluate a liveness property in the wrong state. */
  | { readonly kind: 'liveness in walks'; readonly tlc: string }
  /** This TLC can overlook a violation of liveness in a component of the state graph with this many states. */
  | { readonly kind: 'component'; readonly tlc: string; readonly states: number }
  /** The kit's own checker has found a failure where TLC has not. */
  | { readonly kind: 'contradicted'; readonly tlc: string; readonly failure: string };

/** A reason why a check has not passed. */
export type CheckGap =
  | CheckDoubt
  /** The checker has found a violation or an error, or has reached a limit. Its own report tells the details. */
  | { readonly kind: 'reported' }
  /** A weakening has not violated its property. */
  | { readonly kind: 'survived' }
  | { readonly kind: 'no states' }
  | { readonly kind: 'queue'; readonly queued: number }
  | { readonly kind: 'few walks' }
  | { readonly kind: 'nothing to check' }
  /** A state predicate is listed under PROPERTY, where it is only about the initial states. */
  | { readonly kind: 'only initial'; readonly property: string }
  | { readonly kind: 'unchecked'; readonly properties: readonly string[] }
  | { readonly kind: 'missed goals'; readonly goals: readonly string[] }
  | { readonly kind: 'warning'; readonly text: string };

export interface CheckVerdict {
  readonly passed: boolean;
  readonly gaps: readonly CheckGap[];
}

/** Returns the outline of a model that the kit has built to check one claim about each step. */
export function outlineOfSteps(claim: string): ModelOutline {
  return {
    properties: [{ name: claim, about: ['step'] }],
    replacements: [],
    hasStates: true,
    hasAssumptions: false,
    hasAssertions: false,
    checksDeadlock: false,
    restrictions: [],
    isRandom: false,
    canExit: false,
    hasFairness: false,
    translations: [],
  };
}

export function decideVerdict(request: CheckRequest, evidence: CheckEvidence): CheckVerdict {
  const gaps = findGaps(request, evidence);
  return { passed: gaps.length === 0, gaps };
}

function findGaps(request: CheckRequest, evidence: CheckEvidence): readonly CheckGap[] {
  const { mustViolate } = request;
  const { ending } = evidence;
  if (mustViolate !== undefined) {
    // A counterexample is evidence enough, however little else was checked.
    if (ending.kind !== 'violated') return [{ kind: 'survived' }];
    const isExpected = mustViolate.property === null || mustViolate.property === ending.property;
    return isExpected ? [] : [{ kind: 'survived' }];
  }
  if (ending.kind !== 'finished') return [{ kind: 'reported' }];
  return [
    ...gapsInStates(request, evidence),
    ...gapsInProperties(request, evidence),
    ...evidence.warnings.map((text): CheckGap => ({ kind: 'warning', text })),
    ...evidence.doubts,
  ];
}

function gapsInStates({ model, extent }: CheckRequest, evidence: CheckEvidence): CheckGap[] {
  const { states, queued, walks, missedGoals } = evidence;
  if (!model.hasStates) return [];
  if (states === 0) return [{ kind: 'no states' }];
  const isSearch = extent.kind === 'search' || extent.kind === 'distributed';
  if (isSearch && queued > 0) return [{ kind: 'queue', queued }];
  if (extent.kind === 'walks' && walks < extent.behaviours) return [{ kind: 'few walks' }];
  const needsGoals = extent.kind !== 'walks' || extent.needsGoals;
  return needsGoals && missedGoals.length > 0 ? [{ kind: 'missed goals', goals: missedGoals }] : [];
}

function gapsInProperties(request: CheckRequest, { checked }: CheckEvidence): CheckGap[] {
  const { model, leftOut = [] } = request;
  const hasOtherClaim = model.hasStates
    ? model.checksDeadlock || model.hasAssertions
    : model.hasAssumptions;
  if (model.properties.length === 0 && !hasOtherClaim) return [{ kind: 'nothing to check' }];

  const properties = model.properties.filter(({ name }) => !leftOut.includes(name));
  const gaps = properties
    .filter(({ about }) => about.every((subject) => subject === 'initial'))
    .map(({ name }): CheckGap => ({ kind: 'only initial', property: name }));
  const unchecked = properties.map(({ name }) => name).filter((name) => !checked.includes(name));
  if (unchecked.length > 0) gaps.push({ kind: 'unchecked', properties: unchecked });
  return gaps;
}
