/** Makes the document that the options of `class gradebook` ask for: an import, feedback, or the plain table. */
import type { ResultsDirectory } from '../../class/directory.ts';
import type { Account } from '../../class/gradebook/account.ts';
import { canvasFeedbackZip } from '../../class/gradebook/canvas-feedback.ts';
import type { ExcessRule } from '../../class/gradebook/cell.ts';
import type { Facts } from '../../class/gradebook/facts.ts';
import { gradingsOf } from '../../class/gradebook/feedback.ts';
import {
  type ExportSheet,
  readExportSheet,
  writeImport,
} from '../../class/gradebook/fill-export.ts';
import {
  type AssignmentSheet,
  asPlatformSheet,
  writeWorksheet,
} from '../../class/gradebook/fill-worksheet.ts';
import {
  type BookLine,
  linesOf,
  linesWithoutSheet,
  type PlatformSheet,
} from '../../class/gradebook/lines.ts';
import { moodleFeedbackZip } from '../../class/gradebook/moodle-feedback.ts';
import { type NameFinder, requireNamed } from '../../class/gradebook/names.ts';
import { accountText, stateColumns } from '../../class/gradebook/reasons.ts';
import { writeTable } from '../../class/gradebook/table.ts';
import { classListOf } from '../../class/lists/class-list.ts';
import { describeList } from '../../class/lists/description.ts';
import { readTable } from '../../class/lists/table.ts';
import type { Course } from '../../grade/course/course.ts';
import { columnChoice, readList } from '../common/list-options.ts';
import { columnsWithoutSheet, type ReturnedLabs } from './gradebook-columns.ts';
import { tell } from './gradebook-inputs.ts';
import { CANVAS_FEEDBACK, type GradebookOptions, MOODLE_FEEDBACK } from './gradebook-options.ts';

export interface DocumentSources {
  /** The accounts, with only the selected labs. */
  readonly accounts: readonly Account[];
  readonly find: NameFinder<Account>;
  readonly choice: ReturnedLabs;
  readonly course: Course | null;
  /** The results with the points of the course. Feedback takes its failure reports from them. */
  readonly directories: readonly ResultsDirectory[];
  /** The worksheet that gets the grades, if there is one. */
  readonly assignment: AssignmentSheet | null;
  readonly facts: Facts;
}

export interface BookDocument {
  readonly document: string | Uint8Array;
  /** The students in the document, and those whom it leaves out for a doubt. */
  readonly lines: readonly BookLine[];
}

/** The platform of each feedback format. */
const PLATFORM_OF: Readonly<Record<string, string>> = {
  [CANVAS_FEEDBACK]: 'canvas',
  [MOODLE_FEEDBACK]: 'moodle',
};

export async function makeDocument(
  options: GradebookOptions,
  sources: DocumentSources,
): Promise<BookDocument> {
  const { to, student, replace = [] } = options;
  const { accounts, find, choice, course, assignment, facts } = sources;
  const feedbackPlatform = PLATFORM_OF[to ?? ''];
  const exported = assignment ? null : await readExport(options, choice, feedbackPlatform ?? to);
  const sheet: PlatformSheet | null = assignment ? asPlatformSheet(assignment, choice) : exported;
  const platform = assignment ? 'worksheet' : (exported?.platform.name ?? feedbackPlatform ?? to);
  const excess = excessRule(course, platform);
  const named = (id: string, option: string) => requireNamed(find, { id, person: {} }, option);
  const replaced = new Set(replace.flatMap((id) => named(id, '--replace')).map(({ id }) => id));
  const rules = { gradings: choice.gradings, excess, replaced };
  const decided = sheet === null ? [] : linesOf(accounts, sheet, { rules, facts });
  const isFeedback = student !== undefined || feedbackPlatform !== undefined;

  if (!isFeedback && sheet !== null) {
    const filled = exported
      ? writeImport(exported, decided, facts)
      : { document: assignment ? writeWorksheet(assignment, decided, facts) : '', lines: decided };
    stateColumns(filled.lines, facts);
    facts.list('Labs in no column', labsBeside(sheet.columns, choice));
    return filled;
  }

  // The other documents have a line for each account, also without a row in the platform's file.
  const columns = isFeedback ? (sheet?.columns ?? columnsWithoutSheet(choice)) : [];
  const shown = student === undefined ? accounts : named(student, '--student');
  const inSheet = new Map(decided.map(({ account, cells }) => [account, cells]));
  const cellsOf = (account: Account) =>
    inSheet.get(account) ??
    linesWithoutSheet([account], columns, excess).flatMap(({ cells }) => cells);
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
  const feedback = { directories, audience: options.audience, cellsOf };
  return { document: await zip(accounts, choice.named, feedback, facts), lines };
}

function labsBeside(
  columns: PlatformSheet['columns'],
  { selected }: ReturnedLabs,
): readonly string[] {
  return selected.filter((id) => !columns.some(({ labs }) => labs.includes(id)));
}

/** Only Canvas always takes a grade above the maximum. For another platform, the course must decide. */
function excessRule(course: Course | null, platform: string | undefined): ExcessRule {
  const rule = course?.aboveMaximum ?? null;
  if (rule === null) return platform === 'canvas' || platform === undefined ? 'allow' : 'undecided';
  return rule === 'allow' && platform === 'worksheet' ? 'impossible' : rule;
}

/** Reads the file of `--export`. `--columns` describes this file, unless there are lists of `--submitted` to describe. */
async function readExport(
  { export: file, columns, submitted, encoding }: GradebookOptions,
  choice: ReturnedLabs,
  platform: string | undefined,
): Promise<ExportSheet | null> {
  if (file === undefined) return null;
  const table = readTable(await readList(file, encoding), file);
  const list = classListOf(table, columnChoice(submitted === undefined ? columns : []));
  const isExport = true;
  for (const line of describeList(list, isExport)) tell(line);
  return readExportSheet(list, choice, platform);
}
