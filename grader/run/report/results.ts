/** The results of a grading as a machine-readable document, described by results.schema.json. */
import type { Grade } from '../points.ts';

/** The document leaves out a run's events (`recording`), and so also the number of one of them (`since`). */
const ABOUT_EVENTS = ['recording', 'since'];

/** The document: JSON with a trailing newline. */
export function resultsText(grade: Grade): string {
  // A grade that hides scenarios from a student has a field `summary`. It is not part of the format.
  const shown = (name: string, value: unknown): unknown =>
    ABOUT_EVENTS.includes(name) || name === 'summary' ? undefined : value;
  return `${JSON.stringify(grade, shown, 2)}\n`;
}
