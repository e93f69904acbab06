/**
 * Chooses the lines that a report names in a Raft that keeps its data in objects. `pointers.ts` does that for others.
 *
 * Such a Raft spreads one step over many small methods, and has its own names for the fields. Only the line that packs
 * the state has the contract's name. So the search begins at leads: the writes behind a wrong field, the making of a
 * wrong effect, or the conditions that skipped missing work. `slice.ts` follows them back, and the report names one line
 * in each of the nearest functions.
 */
import type { AnyNode } from 'acorn';
import type { LineTest } from '../every-event.ts';
import { fieldOf, isOwn, resultOf } from '../origin.ts';
import type { LinePointer } from '../pointers.ts';
import type { ProbedCode, ProbeHit } from '../probed-code.ts';
import type { SourceLine, StepPath } from '../step-code.ts';
import type { StepToExplain } from '../suspect-step.ts';
import { lineOf } from '../typescript-step-code.ts';
import { CallTree } from './call-tree.ts';
import { StateConversion } from './conversion.ts';
import { Dependences } from './dependences.ts';
import type { ObjectStep } from './object-step.ts';
import { procedureLeads, skipLeads } from './omission-leads.ts';
import { ProgramOutline } from './outline.ts';
import { passesOn, usesThis } from './shapes.ts';
import { type BlameLead, rankReadings, type SliceOptions } from './slice.ts';
import {
  conversionLeads,
  effectLeads,
  orderLeads,
  wholeEffectLeads,
  writeLeads,
} from './value-leads.ts';

/** With the line of a second step, a report then names at most six lines. */
const FUNCTIONS_MAX = 5;
/** Code that is further away is not named. */
const DISTANCE_MAX = 3;

/** The start of a search. */
interface SliceStart extends Pick<SliceOptions, 'mistake'> {
  readonly leads: readonly BlameLead[];
  /** True if nothing in the run ties the leads to the mistake, except that they ran. */
  readonly isGuess?: boolean;
}

/** Returns the pointers for the call that `code` has watched; `null` if that call keeps no data in objects. */
export function objectPointers(
  step: StepToExplain,
  code: ProbedCode,
  runsInEveryEvent: LineTest,
): readonly LinePointer[] | null {
  const readings = code.readings();
  if (!hasRunMethod(readings)) return null;
  const tree = new CallTree(readings);
  const graph = new Dependences(tree);
  const [conversion, outline] = [new StateConversion(graph), new ProgramOutline(code.sites)];
  if (!conversion.hasObjects()) return null;
  const context = { step, tree, conversion, outline };
  const lineAt = ({ at }: BlameLead): SourceLine => lineOf(code, tree.siteAt(at));
  const asPointers = (leads: readonly BlameLead[]): readonly LinePointer[] =>
    [...Map.groupBy(leads, ({ action }) => action)].map(([action, own]) => ({
      action,
      lines: own.map(lineAt),
    }));
  if (step.path && step.latePersist)
    return asPointers(orderLeads(context, step.path, step.latePersist));

  const { leads, mistake, isGuess } = startOf(context, graph);
  const isEnd = (at: number): boolean => conversion.loaders.has(tree.callAt(at));
  // A dispatcher that hands the message on has not computed the wrong value.
  const handsMessageOn = ({ at }: BlameLead): boolean =>
    mistake === 'value' &&
    tree.siteAt(at).use.kind === 'argument' &&
    tree.siteAt(at).node.type === 'Identifier' &&
    fieldOf(tree.valueAt(at), 'from') !== undefined;
  const isTelling = (lead: BlameLead): boolean =>
    lead.distance <= DISTANCE_MAX &&
    isOwn(tree.siteAt(lead.at)) &&
    !runsInEveryEvent(lineAt(lead)) &&
    !handsMessageOn(lead);
  const ofConversion = conversionLeads(context);
  const ranked = [
    ...ofConversion,
    ...rankReadings(graph, leads, { mistake, outline, isEnd }).filter(isTelling),
  ];
  const byFunction = Map.groupBy(ranked, ({ at }) => tree.siteAt(at).within?.node);
  const nearest = [...byFunction.values()].flatMap((own) => own.slice(0, 1));
  // A guess is worth naming only if the report can name all that are as good.
  const isTooVague = isGuess && nearest.length > FUNCTIONS_MAX;
  const named = isTooVague ? ofConversion : nearest.slice(0, FUNCTIONS_MAX);
  const source = mistake === 'value' && !step.hasFailed ? computationIn(named, tree) : [];
  return [...asPointers(source), ...asPointers(named.filter((one) => !source.includes(one)))];
}

/**
 * If the nearest line only passes a wrong value on, returns the next one if that has computed it. A report and its picture
 * then begin there.
 */
function computationIn([first, next]: readonly BlameLead[], tree: CallTree): readonly BlameLead[] {
  if (first === undefined || next === undefined || !passesOn(tree.siteAt(first.at))) return [];
  const isSameValue = Object.is(tree.valueAt(first.at), tree.valueAt(next.at));
  return isSameValue && !passesOn(tree.siteAt(next.at)) ? [next] : [];
}

function hasRunMethod(readings: readonly ProbeHit[]): boolean {
  const functions = new Set(readings.flatMap(({ site }) => site.within?.node ?? []));
  return [...functions].some((node) => usesThis(node as AnyNode));
}

/** The leads for a whole effect. If the step had to emit another one instead, the condition that chose it comes first. */
function choiceLeads(
  context: ObjectStep,
  graph: Dependences,
  path: StepPath,
): readonly BlameLead[] {
  const { isOmission, effect } = context.step;
  const leads = wholeEffectLeads(context, path);
  const [at] = isOmission && leads[0] ? graph.conditionsOf(leads[0].at) : [];
  if (at === undefined) return leads;
  const action = `decided on ${effect}`;
  return [
    { at, distance: 0, action, ofData: action },
    ...leads.map((lead) => ({ ...lead, distance: lead.distance + 0.1 })),
  ];
}

function startOf(context: ObjectStep, graph: Dependences): SliceStart {
  const { step, tree } = context;
  const { path, isOmission, skipped, hasFailed, beside } = step;
  if (hasFailed && path === null && beside === undefined) {
    // The verdict names the line that has thrown, and the last reading is on that line. Only its data is new.
    const action = 'computed a value for the line that failed';
    const sources = graph.dataOf(tree.readings.length - 1);
    return {
      mistake: 'value',
      leads: sources.map(({ at }) => ({ at, distance: 1, action, ofData: action })),
    };
  }
  if (path?.[0] === 'effects' && skipped === undefined) {
    if (path.length === 2) return { mistake: 'act', leads: choiceLeads(context, graph, path) };
    const wrong = path.reduce(fieldOf, resultOf(tree.readings));
    const isValue = typeof wrong !== 'boolean' && wrong !== null;
    return { mistake: isValue ? 'value' : 'act', leads: effectLeads(context, path) };
  }
  const field = path?.[0] === 'state' ? path[1] : step.missing;
  const ofPath = path?.[0] === 'effects' ? effectLeads(context, path) : [];
  const made = path && field !== undefined ? writeLeads(context, field) : ofPath;
  const lacksCode = skipped !== undefined || isOmission || made.length === 0;
  if (!lacksCode || (hasFailed && path !== null)) return { mistake: 'act', leads: made };

  const skips = skipLeads(context, field);
  // The missing statement often belongs beside the write of another field, or in one of its callers.
  const writes = beside === undefined ? [] : writeLeads(context, beside);
  const besides = writes.map(({ at, action }) => ({ at, action, distance: 0.7 }));
  // If a test has skipped the work, the statement is probably not missing.
  const added = skips[0]?.distance === 0 ? 0.7 : 0;
  const places = [...besides, ...procedureLeads(context, field)];
  const leads = [
    ...made,
    ...skips,
    ...places.map((lead) => ({ ...lead, distance: lead.distance + added })),
  ];
  return { mistake: 'omission', leads, isGuess: leads.every(({ distance }) => distance >= 1) };
}
