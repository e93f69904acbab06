/** Makes the document that the options of `class gradebook` ask for: an import, feedback, or the plain table. */
import type { ResultsDirectory } from '../../class/directory.ts';
import type { Account } from '../../class/gradebook/account.ts';
import { canvasFeedbackZip } from '../../class/gradebook/canvas-feedback.ts';
import type { BookColumn, ExcessRule } from '../../class/gradebook/cell.ts';
import type { Facts } from '../../class/gradebook/facts.ts';
import { gradingsOf } from '../../class/gradebook/feedback.ts';
import { writeImport } from '../../class/gradebook/fill-export.ts';
import { writeWorksheet } from '../../class/gradebook/fill-worksheet.ts';
import { UNNAMED_COLUMN } from '../../class/gradebook/final-grade.ts';
import type { LatePolicy } from '../../class/gradebook/late/late-policy.ts';
import {
  type BookLine,
  type FillRules,
  linesOf,
  linesWithoutSheet,
} from '../../class/gradebook/lines.ts';
import {
  BYPASSED_WORKFLOW,
  refuseOtherMaximum,
  worksheetOf,
} from '../../class/gradebook/moodle-export.ts';
import { moodleFeedbackZip } from '../../class/gradebook/moodle-feedback.ts';
import { type NameFinder, requireNamed } from '../../class/gradebook/names.ts';
import { accountText, stateColumns, stateOpen } from '../../class/gradebook/reasons.ts';
import { writeTable } from '../../class/gradebook/table.ts';
import type { TermCells } from '../../class/gradebook/term-cells.ts';
import { shownName } from '../../class/intake/unreadable.ts';
import { grouped } from '../../class/lists/match-rows.ts';
import type { StoredList } from '../../class/term-file/format.ts';
import { type Course, extraCreditOf } from '../../grade/course/course.ts';
import { columnsWithoutSheet, type ReturnedLabs } from './gradebook-columns.ts';
import { CANVAS_FEEDBACK, FEEDBACK_PLATFORMS, type GradebookOptions } from './gradebook-options.ts';
import type { FilledSheet } from './gradebook-sheet.ts';

export interface DocumentSources {
  /** The accounts, with only the selected labs. */
  readonly accounts: readonly Account[];
  readonly find: NameFinder<Account>;
  readonly choice: ReturnedLabs;
  readonly course: Course | null;
  readonly policy: LatePolicy | null;
  /** The results with the points of the course. Feedback takes its failure reports from them. */
  readonly directories: readonly ResultsDirectory[];
  readonly filled: FilledSheet | null;
  /** The lists about the returned labs, oldest first. */
  readonly lists: readonly StoredList[];
  /** The cells that the term remembers. The document adds its own. */
  readonly memory: TermCells;
  readonly facts: Facts;
}

export interface BookDocument {
  readonly document: string | Uint8Array;
  /** The students in the document, and those whom it leaves out for a doubt. */
  readonly lines: readonly BookLine[];
}

export async function makeDocument(
  options: GradebookOptions,
  sources: DocumentSources,
): Promise<BookDocument> {
  const { accounts, choice, course, policy, filled, facts, memory } = sources;
  const rules = fillRules(options, sources);
  const decided = filled === null ? [] : linesOf(accounts, filled.sheet, { rules, facts });
  const isFeedback =
    options.student !== undefined || FEEDBACK_PLATFORMS[options.to ?? ''] !== undefined;
  if (isFeedback || filled === null) {
    memory.remember();
    return makeText(options, sources, { isFeedback, decided, rules });
  }

  const { exported, assignment, sheet } = filled;
  const due = course?.labs.find(({ id }) => choice.selected.includes(id))?.due ?? null;
  const mayReopen = course?.moodleAttempts !== 'manual';
  const { document, lines } = exported
    ? writeImport(exported, decided, facts)
    : {
        document: assignment ? writeWorksheet(assignment, decided, { facts, due, mayReopen }) : '',
        lines: decided,
      };
  stateColumns(lines, facts);
  facts.list('Labs in no column', labsBeside(sheet.columns, choice));
  if (policy === null && exported?.platform.name === 'moodle') {
    const late = lines.filter(({ account }) => account?.labs.some((lab) => lab.isMarkedLate));
    facts.list(
      "Late in the worksheet, but Moodle's own penalties need --worksheet in place of --export",
      late.map(({ name }) => shownName(name)),
    );
  }
  const inSheet = lines.filter(({ row }) => row !== undefined);
  memory.remember((column) =>
    inSheet.flatMap(({ cells }) => cells.filter((cell) => cell.column === column)),
  );
  return { document, lines };
}

function fillRules(
  { to, replace = [] }: GradebookOptions,
  { find, choice, course, filled, lists, memory }: DocumentSources,
): Required<FillRules> {
  const named = (id: string, source: string) => requireNamed(find, { id, person: {} }, source);
  const keptOf = grouped(course?.keep ?? [], ({ student, place }) => named(student, place));
  const platform = filled?.isWorksheet
    ? 'worksheet'
    : (filled?.platform ?? FEEDBACK_PLATFORMS[to ?? ''] ?? to);
  const individual = course?.gradedIndividually ?? [];
  return {
    gradings: choice.gradings,
    excess: excessRule(course, platform),
    replaced: new Set(replace.flatMap((id) => named(id, '--replace')).map(({ id }) => id)),
    isKept: (account, column) =>
      keptOf(account).some(({ labs }) => labs.some((lab) => column.labs.includes(lab))),
    sharedLabs:
      platform === 'canvas' ? choice.selected.filter((lab) => !individual.includes(lab)) : [],
    trace(column, rows) {
      if (filled === null) return rows.map(({ entry }) => entry);
      const entries = memory.trace(column, rows, filled);
      const isAssignment = filled.exported?.columns.find((one) => one === column)?.isAssignment;
      const sheet = worksheetOf(column, lists, extraCreditOf(course));
      if (platform !== 'moodle' || !isAssignment || sheet === undefined) return entries;
      refuseOtherMaximum(column, sheet);
      return sheet.hasWorkflow
        ? entries.map((one) => ({ ...one, obstacle: BYPASSED_WORKFLOW }))
        : entries;
    },
  };
}

interface DecidedSheet {
  readonly isFeedback: boolean;
  /** The lines of the platform's file; empty without one. */
  readonly decided: readonly BookLine[];
  readonly rules: Required<FillRules>;
}

/** Makes feedback or the plain table. These have a line for each account, also without a row in the platform's file. */
async function makeText(
  { to, student, audience }: GradebookOptions,
  sources: DocumentSources,
  { isFeedback, decided, rules }: DecidedSheet,
): Promise<BookDocument> {
  const { accounts, find, choice, filled, facts, memory } = sources;
  const columns = isFeedback ? (filled?.sheet.columns ?? feedbackColumns(sources)) : [];
  const shown =
    student === undefined ? accounts : requireNamed(find, { id: student, person: {} }, '--student');
  const inSheet = new Map(decided.map(({ account, cells }) => [account, cells]));
  const entryOf = (account: Account, column: BookColumn) => ({
    ...memory.lastEntry(account, column),
    isReplaced: rules.replaced.has(account.id),
    isOneOfSeveral: columns.length > 1,
    isKept: rules.isKept(account, column),
  });
  const cellsOf = (account: Account) =>
    inSheet.get(account) ??
    linesWithoutSheet([account], columns, rules.excess, entryOf).flatMap(({ cells }) => cells);
  // A lab in no column gets a cell of its own, so that its doubts are reported.
  const ofLabs = labsBeside(columns, choice).map((id) => ({
    title: `lab ${id}`,
    labs: [id],
    points: null,
  }));
  const lines = linesWithoutSheet(shown, ofLabs, 'allow').map((line) => ({
    ...line,
    cells: [...(line.account ? cellsOf(line.account) : []), ...line.cells],
  }));
  stateOpen(lines, facts);
  if (!isFeedback) return { document: writeTable(accounts, choice.selected), lines };
  if (student !== undefined)
    return { document: shown.map((one) => accountText(one, cellsOf(one))).join('\n'), lines };

  if (columns.length === 0 || columns.some(({ points }) => points === null)) {
    facts.state(
      "The feedback ends with the labs' points. If your gradebook scales them, add the --export, --worksheet or --out-of of its import.",
    );
  }
  const directories = gradingsOf(choice.named, sources.directories, choice.selected);
  const zip = to === CANVAS_FEEDBACK ? canvasFeedbackZip : moodleFeedbackZip;
  const feedback = { directories, audience, cellsOf };
  return { document: await zip(accounts, choice.named, feedback, facts), lines };
}

/** Returns the columns for feedback without the platform's file. A stored worksheet gives the scale of its entries. */
function feedbackColumns({ choice, course, lists }: DocumentSources): readonly BookColumn[] {
  const named = columnsWithoutSheet(choice);
  const whole = { title: UNNAMED_COLUMN, labs: choice.selected, points: null };
  return (named.length > 0 ? named : [whole]).flatMap((column) => {
    const sheet = worksheetOf(column, lists, extraCreditOf(course));
    if (sheet !== undefined) refuseOtherMaximum(column, sheet);
    const hasEntries = sheet?.rows.some(({ grade }) => grade !== undefined);
    const points = column.points ?? (hasEntries ? sheet?.maximum?.[0] : null) ?? null;
    return column === whole && points === null ? [] : { ...column, points };
  });
}

function labsBeside(columns: readonly BookColumn[], { selected }: ReturnedLabs): readonly string[] {
  return selected.filter((id) => !columns.some(({ labs }) => labs.includes(id)));
}

/** Only Canvas always takes a grade above the maximum. For another platform, the course must decide. */
function excessRule(course: Course | null, platform: string | undefined): ExcessRule {
  const rule = course?.aboveMaximum ?? null;
  if (rule === null) return platform === 'canvas' || platform === undefined ? 'allow' : 'undecided';
  return rule === 'allow' && platform === 'worksheet' ? 'impossible' : rule;
}
