/**
 * Ranks the readings on which a wrong part of a step depends.
 *
 * The search begins at some leads, such as the write of a wrong field, and follows their dependences. Each step adds to
 * the distance, and a step into another function adds about 1. The nearest code is the likeliest to have the mistake.
 */
import type { ProbeSite } from '../probes.ts';
import { CALLED } from '../sentences.ts';
import type { Dependence, Dependences } from './dependences.ts';
import type { ProgramOutline } from './outline.ts';
import { isHelper, isMethod, passesOn } from './shapes.ts';

/** A reading that may be to blame. */
export interface BlameLead {
  readonly at: number;
  readonly distance: number;
  /** The step's action at that line. Completes "where #7 …". */
  readonly action: string;
  /** The action of the readings whose values went into this one. Without it, the search does not follow them. */
  readonly ofData?: string | undefined;
  /** True if the search follows neither the conditions nor the caller of the reading. */
  readonly isAlone?: boolean;
}

export interface SliceOptions {
  /**
   * - `value`: a number or an entry in an effect is wrong. Its data matters more than the conditions around it.
   * - `act`: the step has done something that it must not do, or has done it wrongly.
   * - `omission`: code is missing, so even a function that only passes a call on can be to blame.
   */
  readonly mistake: 'value' | 'act' | 'omission';
  readonly outline: ProgramOutline;
  /** True for a reading at which the search ends, and which it does not return. */
  isEnd(at: number): boolean;
}

const DECIDED = 'decided on that';

/** The length of each step of the search. The census in `mutants/` hardly changes if one of them is halved. */
const STEP = {
  inFunction: 0.1,
  toCondition: 0.4,
  fromHelper: 0.4,
  toPredicate: 0.6,
  toFunction: 1,
} as const;
/** The distance that is added for a line which is unlikely to be wrong. */
const UNLIKELY = { somewhat: 0.4, very: 1 } as const;
/** The search follows a site in this number of its passes, so its work does not grow with the length of a log. */
const PASSES_MAX = 3;

/** Returns the leads and the readings on which they depend, the likeliest first. */
export function rankReadings(
  graph: Dependences,
  leads: readonly BlameLead[],
  options: SliceOptions,
): readonly BlameLead[] {
  const found: BlameLead[] = [];
  const visits = new Map<ProbeSite, readonly BlameLead[]>();
  const open = [...leads];
  while (open.length > 0) {
    // The nearest lead comes last. Of several passes, that is the latest.
    open.sort((one, other) => other.distance - one.distance || one.at - other.at);
    const lead = open.pop() as BlameLead;
    const site = graph.tree.siteAt(lead.at);
    const earlier = (visits.get(site) ?? []).filter((one) => leadsAsFar(one, lead));
    const isDone = earlier.length >= PASSES_MAX || earlier.some(({ at }) => at === lead.at);
    if (isDone || options.isEnd(lead.at)) continue;
    visits.set(site, [...(visits.get(site) ?? []), lead]);
    const added = leads.includes(lead) ? 0 : unlikelihoodOf(lead, site, options);
    found.push({ ...lead, distance: lead.distance + added });
    open.push(...nextLeads(graph, lead, options));
  }
  return found.sort((one, other) => one.distance - other.distance);
}

/** True if the search follows from one lead all that it follows from the other. */
function leadsAsFar(one: BlameLead, other: BlameLead): boolean {
  const coversData = one.ofData !== undefined || other.ofData === undefined;
  return coversData && (!one.isAlone || other.isAlone === true);
}

function unlikelihoodOf({ action }: BlameLead, site: ProbeSite, options: SliceOptions): number {
  const isCall = action === CALLED;
  if (isCall && options.mistake === 'omission' && isMethod(site)) return UNLIKELY.somewhat;
  const isPassing = isCall || passesOn(site);
  if (isPassing && isHelper(site)) return Infinity;
  if (isCall) return UNLIKELY.very;
  // A function with many callers has worked for the others. It is still a suspect if the wrong value came from it.
  const ofSharing = options.mistake === 'value' ? UNLIKELY.somewhat : UNLIKELY.very;
  return (isPassing ? UNLIKELY.somewhat : 0) + (options.outline.isShared(site) ? ofSharing : 0);
}

function nextLeads(
  graph: Dependences,
  lead: BlameLead,
  { mistake }: SliceOptions,
): readonly BlameLead[] {
  const { at, distance, ofData } = lead;
  const { tree } = graph;
  const call = tree.callAt(at);
  const leaving = isHelper(tree.siteAt(at)) ? STEP.fromHelper : STEP.toFunction;
  const toCondition = (test: number, rank: number): BlameLead => ({
    at: test,
    distance: distance + STEP.toCondition * (rank + 1) + (mistake === 'value' ? UNLIKELY.very : 0),
    action: DECIDED,
    ofData: DECIDED,
  });
  const toData = ({ at: source, kind }: Dependence, action: string): BlameLead => {
    if (kind === 'condition') return toCondition(source, 0);
    const isPredicate = kind === 'value' && typeof tree.valueAt(source) === 'boolean';
    const toOther = isPredicate ? Math.min(STEP.toPredicate, leaving) : leaving;
    const length = tree.callAt(source) === call ? STEP.inFunction : toOther;
    const added = kind === 'write' ? UNLIKELY.somewhat : 0;
    return { at: source, distance: distance + length + added, action, ofData };
  };
  const data = ofData === undefined ? [] : graph.dataOf(at).map((one) => toData(one, ofData));
  if (lead.isAlone) return data;
  const toCaller = { at: call.calledAt, distance: distance + leaving, action: CALLED };
  return [...data, ...graph.conditionsOf(at).map(toCondition), ...(call.caller ? [toCaller] : [])];
}
