/** Puts a verdict into words: what a check has covered, or why it has not passed. */
import { placeText } from '../error.ts';
import { vacuousLine } from '../report.ts';
import type { ModelOutline } from './outline.ts';
import type { CheckGap, CheckRequest, CheckVerdict } from './verdict.ts';

/** A longer list of properties is only counted. */
const NAMES_MAX = 4;

/** Says what a check has covered, and names its folder. */
export function coveredLine(request: CheckRequest): string {
  const { model } = request;
  const folder = describeFolder(request.folder);
  if (!model.hasStates) return `Checked in ${folder}: only the assumptions.`;
  const restricted = model.restrictions.length > 0 ? `, under ${listed(model.restrictions)}` : '';
  const covered = `Checked in ${folder}: ${describeClaims(request)}, in ${describeExtent(request)}${restricted}.`;
  return [covered, ...describeCaveats(model)].join(' ');
}

/** Names the folder of a check that has not found all properties true. */
export function folderLine({ folder }: Pick<CheckRequest, 'folder'>): string {
  return `Checked in ${describeFolder(folder)}.`;
}

/** A path that ends with a dot would run into the full stop after it. */
function describeFolder(folder: string): string {
  if (folder === '.') return 'the current folder';
  if (folder === '..') return 'the parent folder';
  return folder.endsWith('.') ? `"${folder}"` : folder;
}

function describeClaims({ model, leftOut = [] }: CheckRequest): string {
  const all = model.properties.map(({ name }) => name).filter((name) => !leftOut.includes(name));
  const names = [...new Set(all)];
  const claims = [
    ...(names.length > NAMES_MAX ? [`${names.length} properties`] : names),
    ...(model.hasAssertions ? ['the assertions'] : []),
    ...(model.checksDeadlock ? ['freedom from deadlock'] : []),
  ];
  return names.length === 0 ? `only ${listed(claims)}` : listed(claims);
}

/** Returns a sentence for each reason why the check may be about something else than the module seems to say. */
function describeCaveats({ replacements, translations }: ModelOutline): readonly string[] {
  const replaced = replacements.map(({ name, by }) =>
    by === undefined ? name : `${name} (with ${by})`,
  );
  return [
    ...(replaced.length > 0 ? [`The configuration replaces ${listed(replaced)}.`] : []),
    ...translations.map(
      ({ at }) =>
        `In ${at.file}, that is the translation, which may differ from the PlusCal algorithm.`,
    ),
  ];
}

function describeExtent({ model, extent }: CheckRequest): string {
  const states = model.isRandom
    ? 'only the states of one draw of its random choices'
    : 'all reachable states';
  switch (extent.kind) {
    case 'search':
      return states;
    case 'distributed':
      return `${states}, but only in the first step that leads to each`;
    case 'sample':
      return 'the states nearest to the initial ones';
    case 'walks': {
      const { behaviours, depth } = extent;
      if (depth === 1) return 'only the initial states';
      return `${behaviours} random ${behaviours === 1 ? 'walk' : 'walks'} of at most ${depth} states`;
    }
  }
}

function listed(items: readonly string[]): string {
  return new Intl.ListFormat('en-GB').format(items);
}

/** Returns a sentence for each gap, except for those that the checker's own report explains. */
export function gapLines({ gaps }: Pick<CheckVerdict, 'gaps'>): readonly string[] {
  return gaps.flatMap(describeGap);
}

function describeGap(gap: CheckGap): readonly string[] {
  switch (gap.kind) {
    case 'reported':
    case 'survived':
      return [];
    case 'no states':
      return [
        'No state was explored, so nothing was checked. Some state must satisfy the initial predicate and each CONSTRAINT.',
      ];
    case 'queue':
      return [
        `The search ended early, with ${gap.queued} left on the queue. If the model calls TLCSet("exit", ...), remove that.`,
      ];
    case 'few walks':
      return ['The model can end the walks early. Remove its TLCSet("exit", ...).'];
    case 'nothing to check':
      return [
        'The model has nothing to check. List a formula under INVARIANT or PROPERTY. A module without variables needs an ASSUME.',
      ];
    case 'only initial':
      return [
        `${gap.property} was checked in only the initial states, because it has no temporal operator. To check all states, list it under INVARIANT.`,
      ];
    case 'unchecked':
      return [`Not checked: ${gap.properties.join(', ')}.`];
    case 'missed goals':
      return [vacuousLine(gap.goals)];
    case 'idle except':
      return [
        `${placeText(gap.at)}: this EXCEPT changes nothing, because its key is outside the domain. The result does not count until you correct the key, or add a guard.`,
      ];
    case 'no fair behaviour':
      return [
        'TLC found no fair behaviour, so every liveness property would hold. Some behaviour must satisfy the fairness conditions without leaving the CONSTRAINT. Put the limit into a guard of the action, or weaken the fairness. Random walks can also be too short to find one.',
      ];
    case 'fairness unknown':
      return [
        'A pass of liveness needs a fair behaviour, but the search for one has failed:',
        ...gap.error.split('\n'),
      ];
    case 'liveness in walks':
      return [
        `${gap.tlc} can overlook a violation of liveness in a random walk. Check the model without --simulate, or list only its safety properties.`,
      ];
    case 'component':
      return [
        `${gap.tlc} can overlook a violation of liveness among exactly ${gap.states} states that all reach each other, as in this model. Change a constant, or set TLA2TOOLS_JAR to a build of TLC from December 2026 or later.`,
      ];
    case 'contradicted':
      return [
        `${gap.tlc} has found no error, but it evaluates some expressions wrongly. The kit's own checker finds one:`,
        gap.failure,
      ];
    case 'warning':
      return [
        'The result does not count until you remove the cause of this warning of TLC:',
        ...gap.text.split('\n'),
      ];
  }
}
