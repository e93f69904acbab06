/** Reads the platform's file that `class gradebook` fills: an export of the gradebook, or Moodle's worksheet. */
import { type ExportSheet, readExportSheet } from '../../class/gradebook/fill-export.ts';
import { type AssignmentSheet, asPlatformSheet } from '../../class/gradebook/fill-worksheet.ts';
import type { PlatformSheet } from '../../class/gradebook/lines.ts';
import type { WantedColumn } from '../../class/gradebook/targets.ts';
import type { FilledFile } from '../../class/gradebook/term-cells.ts';
import { classListOf } from '../../class/lists/class-list.ts';
import { describeList } from '../../class/lists/description.ts';
import { readTable } from '../../class/lists/table.ts';
import { type StoredColumn, shortHash } from '../../class/term-file/format.ts';
import type { Course } from '../../grade/course/course.ts';
import { columnChoice, readList } from '../common/list-options.ts';
import type { ReturnedLabs } from './gradebook-columns.ts';
import { tell } from './gradebook-inputs.ts';
import { FEEDBACK_PLATFORMS, type GradebookOptions } from './gradebook-options.ts';

export interface FilledSheet extends FilledFile {
  readonly sheet: PlatformSheet;
  /** Exactly one of the two is set. */
  readonly exported?: ExportSheet;
  readonly assignment?: AssignmentSheet;
}

/** Returns `null` for a command without such a file. */
export async function readSheet(
  options: GradebookOptions,
  choice: ReturnedLabs,
  assignment: AssignmentSheet | null,
): Promise<FilledSheet | null> {
  if (assignment !== null) {
    const sheet = asPlatformSheet(assignment, choice);
    return { sheet, assignment, platform: 'moodle', isWorksheet: true, hash: hashOf(sheet) };
  }
  const { export: file, columns, submitted, encoding, to } = options;
  if (file === undefined) return null;
  const table = readTable(await readList(file, encoding), file);
  // `--columns` describes this file, unless there are lists of `--submitted` to describe.
  const list = classListOf(table, columnChoice(submitted === undefined ? columns : []));
  const isExport = true;
  for (const line of describeList(list, isExport)) tell(line);
  const sheet = readExportSheet(list, choice, FEEDBACK_PLATFORMS[to ?? ''] ?? to);
  const platform = sheet.platform.name;
  return { sheet, exported: sheet, platform, isWorksheet: false, hash: hashOf(sheet) };
}

function hashOf({ list: { layout } }: PlatformSheet): string {
  return shortHash(JSON.stringify(layout.body.map(({ cells }) => cells)));
}

/** Returns the course's columns. One that it names by an id gets the title from this export, or from an earlier one. */
export function titledColumns(
  course: Course | null,
  filled: FilledSheet | null,
  stored: readonly StoredColumn[],
): readonly WantedColumn[] {
  return (course?.columns ?? []).map((wanted) => {
    const { column } = wanted;
    const shown = filled?.exported?.columns.find(({ id, heading, at }) =>
      [id, heading, `#${at + 1}`].includes(column),
    );
    const title = shown?.title ?? stored.find(({ id }) => id === column)?.title;
    return { ...wanted, column: title ?? column };
  });
}
