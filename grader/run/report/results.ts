/** The results of a grading as a machine-readable document, described by results.schema.json. */
import type { Grade } from '../points.ts';

/** The fields of a run that are about its events. They are left out, because only `--trace` writes the events. */
const ABOUT_EVENTS = ['recording', 'since'];

/** The document: JSON with a trailing newline. */
export function resultsText(grade: Grade): string {
  // The format has no `summary`, which only a redacted grade has.
  const shown = (name: string, value: unknown): unknown =>
    ABOUT_EVENTS.includes(name) || name === 'summary' ? undefined : value;
  return `${JSON.stringify(grade, shown, 2)}\n`;
}
