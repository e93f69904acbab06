/** Writes the report of `raft-lab spec mistakes`: which generated mutants of the specification the models catch. */
import { MISTAKE_KINDS } from './edits.ts';
import type { ChangedLine, SpecMistake } from './mistakes.ts';
import type { MistakeOutcome } from './outcomes.ts';
import type { ListFaults } from './survivors.ts';

/** Returns a mistake as a small diff, and a remark on it. */
export function mistakeLines(mistake: SpecMistake, remark?: string): string[] {
  const head = `${mistake.id}, line ${mistake.line}`;
  return [remark === undefined ? head : `${head}: ${remark}`, ...diffLines(mistake)];
}

function diffLines({ right, wrong }: ChangedLine): string[] {
  return [`  - ${right}`, `  + ${wrong}`];
}

export function outcomeText(outcome: MistakeOutcome): string {
  if (outcome === null) return 'survives.';
  const verb = outcome.kind === 'crashed' ? 'crashes' : 'is caught by';
  return `${verb} ${outcome.model}. ${outcome.reason}`;
}

/** The kind of outcome and the title of each column. A survivor has the outcome `null`, and so no kind. */
const COLUMNS = [
  ['violated', 'break a property'],
  ['vacuous', 'miss a goal'],
  [undefined, 'survive'],
  ['crashed', 'crash'],
] as const;

/** Returns a table of the outcomes by kind of mistake, and their sum in a sentence. */
export function outcomeTable(outcomes: ReadonlyMap<SpecMistake, MistakeOutcome>): string[] {
  const all = [...outcomes];
  const countsOf = (some: typeof all) =>
    COLUMNS.map(([kind]) => some.filter(([, outcome]) => outcome?.kind === kind).length);
  const row = (name: string, cells: readonly (string | number)[]): string =>
    [
      name.padEnd(10),
      ...COLUMNS.map(([, title], at) => `${cells[at]}`.padStart(title.length)),
    ].join('  ');
  const titles = COLUMNS.map(([, title]) => title);
  const total = countsOf(all);
  const [violated = 0, vacuous = 0, , crashed = 0] = total;
  return [
    row('', titles),
    ...MISTAKE_KINDS.map((kind) =>
      row(kind, countsOf(all.filter(([{ edit }]) => edit.kind === kind))),
    ),
    row('all', total),
    '',
    `Mistakes caught: ${violated + vacuous} of ${all.length - crashed}. Not counted, because the checker has no verdict: ${crashed}.`,
  ];
}

/** Returns what is wrong with the list of survivors, and what to do; nothing if it is right. */
export function faultLines(
  { unlisted, caught, outdated }: ListFaults,
  outcomes: ReadonlyMap<SpecMistake, MistakeOutcome>,
  file: string,
): string[] {
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', title, ...lines];
  return [
    ...section(
      `These mistakes survive, and ${file} has no reason. Strengthen a model or a property, or list a safe one there:`,
      unlisted.flatMap((mistake) => mistakeLines(mistake)),
    ),
    ...section(
      `${file} calls these mistakes safe, but a model fails with them. Remove them there:`,
      caught.flatMap((mistake) =>
        mistakeLines(mistake, outcomeText(outcomes.get(mistake) ?? null)),
      ),
    ),
    ...section(
      `${file} lists mistakes that no longer exist. Update or remove them there:`,
      outdated.flatMap((entry) => [entry.definition, ...diffLines(entry)]),
    ),
  ];
}
