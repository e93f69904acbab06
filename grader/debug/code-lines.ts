/** Names the lines of the student's code behind a failure. Each sentence says what the code did, not that it is wrong. */
import { full } from 'acorn-walk';
import type { Subject } from '../run/subject.ts';
import { isLoaded } from '../sandbox/load.ts';
import { handlerOf } from '../trace/handler.ts';
import type { Recorded } from '../trace/lines.ts';
import { originOf, type StepPath } from './origin.ts';
import { ProbedRaft, type ProbeHit } from './probed-raft.ts';
import type { ModuleVariable, ProbeSite } from './probes.ts';
import { placeText } from './program.ts';
import { isHandlerEvent, type OutsideState, repeatStep } from './repeat-step.ts';
import { kindOfEffect, type SuspectStep, suspectOf } from './suspect.ts';

const LINES_MAX = 3;
/** The width of a list of lines. With the indentation of a report, it fits into 80 columns. */
const WIDTH = 76;
/** The skeleton has these files complete, so their lines are left out of the list. */
const GIVEN_FILES = ['assert.ts', 'effects.ts'];

/** Returns up to three sentences about a failed run; none if nothing is known. */
export function codeLines(
  subject: Subject,
  recorded: Recorded,
  alive = (): void => {},
): readonly string[] {
  const { events, ended } = recorded;
  if (!isLoaded(subject) || !ended || !['wrong', 'crashed', 'no progress'].includes(ended.verdict))
    return [];
  const suspect = suspectOf(events, ended);
  const event = suspect?.event ?? events.findLast(isHandlerEvent);
  if (event === undefined) return [];
  try {
    const raft = new ProbedRaft(subject, { logs: true });
    const repeated = repeatStep(raft, recorded, event, alive);
    if (repeated === null) return [];
    const { hits, outside } = repeated;
    return [
      ...(outside === null ? [] : outsideLines(raft, outside)),
      ...(suspect === null ? [] : stepLines(raft, suspect, hits)),
    ].slice(0, LINES_MAX);
  } catch {
    // Code that notices the probes can throw anything. The report is complete without these lines.
    return [];
  }
}

function outsideLines(raft: ProbedRaft, { n, hits, changed }: OutsideState): readonly string[] {
  const ran = new Set(hits.map(({ site }) => site));
  for (const variable of changed) {
    const [use] = [...ran].filter((site) => site.use.kind !== 'statement' && reads(site, variable));
    const site = use ?? [...ran].findLast((one) => reads(one, variable));
    if (site === undefined) continue;
    const name = `\`${raft.parsed.nameOf(variable.id)}\` (${placeText(variable.place)})`;
    return [
      `State outside the state: ${name} changes. Move it into the state.`,
      `Step #${n} uses it at ${siteText(raft, site)}.`,
    ];
  }
  return [
    `State outside the state: with freshly loaded code, step #${n} ends differently.`,
    'Keep all data of a server in its state.',
  ];
}

function reads({ node }: ProbeSite, { id }: ModuleVariable): boolean {
  let isFound = false;
  full(node, (inner) => {
    isFound ||= inner.type === 'Identifier' && inner.name === id.name;
  });
  return isFound;
}

function stepLines(
  raft: ProbedRaft,
  suspect: SuspectStep,
  hits: readonly ProbeHit[],
): readonly string[] {
  if (hits.length === 0) return [];
  const { event, remark } = suspect;
  const facts = [
    ...(remark === undefined ? [] : [`${remark}.`]),
    ...originLines(raft, suspect, hits),
  ];
  const step = `Step #${event.n}`;
  const lines = facts.map((fact, at) =>
    /^[A-Z]/.test(fact) ? fact : `${at === 0 ? step : 'It'} ${fact}`,
  );
  return [...lines, ranLine(`${lines.length === 0 ? step : 'The step'} ran`, raft, hits)];
}

/** The first sentence has no subject yet. */
function originLines(
  raft: ProbedRaft,
  suspect: SuspectStep,
  hits: readonly ProbeHit[],
): readonly string[] {
  const { event, path, remark } = suspect;
  const text = (site: ProbeSite): string => siteText(raft, site, handlerOf(event.input));
  const origin = path === null ? null : originOf(hits, path);
  if (path === null || origin === null) {
    const end = hits.findLast(({ site }) => site.use.kind === 'return');
    return remark === undefined || end === undefined ? [] : [`returned at ${text(end.site)}.`];
  }
  // The nearest source, and the last one, which computed the value.
  const sources = origin.sources.filter((_, at, all) => at === 0 || at === all.length - 1);
  const value = path[0] === 'state' ? 'The value' : `Its field \`${path.at(-1)}\``;
  return [
    `${deedOf(suspect, path)} at ${text(origin.made)}.`,
    ...(sources.length === 0 ? [] : [`${value} comes from ${sources.map(text).join(' and ')}.`]),
  ];
}

/** ``set `role` `` or `made its AppendEntriesRequest` */
function deedOf({ event }: SuspectStep, [part, key]: StepPath): string {
  if (part === 'state') return `set \`${key}\``;
  const effect = event.kind === 'step' ? event.effects[Number(key)] : undefined;
  if (effect === undefined) return `made effects[${key}]`;
  return `made its ${effect.type === 'send' ? kindOfEffect(effect) : `\`${effect.type}\``}`;
}

/** `log.ts:6 (entryAt)`. The report has already named the handler. */
function siteText({ parsed }: ProbedRaft, { place, within }: ProbeSite, handler = ''): string {
  const name = within === null ? handler : parsed.nameOf(within.id);
  return name === handler ? placeText(place) : `${placeText(place)} (${name})`;
}

/** `Step #7 ran election.ts:32-35,39-40 term.ts:5 …`, with the files in the order in which it entered them. */
function ranLine(head: string, { sites }: ProbedRaft, hits: readonly ProbeHit[]): string {
  const ran = [...new Set(hits.map(({ site }) => site))];
  let text = head;
  for (const file of new Set(ran.map(({ place }) => place.file))) {
    if (GIVEN_FILES.includes(file)) continue;
    const linesIn = (some: readonly ProbeSite[]): number[] =>
      some.flatMap(({ place }) => (place.file === file ? [place.line] : []));
    const more = ` ${file}:${rangesOf(new Set(linesIn(ran)), linesIn(sites))}`;
    if (text !== head && text.length + more.length > WIDTH - 2) return `${text} …`;
    text += more;
  }
  return text;
}

/** `32-35,39`. A range may include lines without statements. */
function rangesOf(ran: ReadonlySet<number>, all: readonly number[]): string {
  const ranges: [number, number][] = [];
  let isOpen = false;
  for (const line of [...new Set(all)].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (ran.has(line) && isOpen && last !== undefined) last[1] = line;
    else if (ran.has(line)) ranges.push([line, line]);
    isOpen = ran.has(line);
  }
  return ranges.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(',');
}
