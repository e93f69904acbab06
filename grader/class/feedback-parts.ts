/**
 * Writes and recognizes parts of a feedback text, such as `student.txt`. The gradebook later takes these parts from the
 * stored text, and puts them into the feedback with the final grade.
 */
import type { LabGrade, ScenarioGrade } from '../run/points.ts';
import { failuresOf } from '../run/report/failures.ts';
import { plainly } from '../run/report/visible.ts';
import { WHERE_TO_REPLAY } from './report/failures-page.tsx';

const NOTE_LABEL = 'Note: ';

export function noteLine(note: string): string {
  return plainly(`${NOTE_LABEL}${note}`);
}

/** Lists every failed scenario with its failed seeds, for the staff. The text above the list describes only a few. */
export function seedLines(labs: readonly LabGrade[]): string[] {
  const failures = failuresOf(labs.flatMap(({ scenarios }) => scenarios));
  if (failures.length === 0) return [];
  const lines = failures.map(({ scenario, result }) => {
    const what = result.rule?.id ?? result.verdict;
    return `  ${scenario.id.padEnd(6)} ${what.padEnd(30)} ${scenario.failedSeeds.join(' ')}`;
  });
  return [WHERE_TO_REPLAY, '', 'All failures with their seeds:', ...lines, ''];
}

/** The parts that `result.json` lacks. Everything else in a stored text can be written again from the results. */
interface StoredParts {
  /** Only a replay could write these again. */
  readonly reports: readonly string[];
  readonly notes: readonly string[];
}

/** Returns the failure reports of these scenarios, and the notes. A report begins with its scenario's id and name. */
export function readStoredParts(text: string, scenarios: readonly ScenarioGrade[]): StoredParts {
  // A block is a line, and the indented or empty lines after it.
  const blocks = text.split(/\n(?=\S)/).map((block) => block.trimEnd());
  const headings = scenarios.map(({ id, name }) => `${id} ${name}: `);
  return {
    reports: blocks.filter((block) => headings.some((heading) => block.startsWith(heading))),
    notes: blocks.filter((block) => block.startsWith(NOTE_LABEL)),
  };
}
