/**
 * Writes the feedback comment in Moodle's worksheet, such as `Lab 2A: 80 of 100 points. [−20 points: …] Your grade: 16
 * of 20 points.`
 *
 * The cell can already have a comment. The kit replaces its own, and leaves one with a tutor's words alone. To tell them
 * apart, it removes every sentence that it could have written.
 */

import { counted } from '../../base/text/words.ts';
import { labOf } from '../../grade/formats/results.ts';
import { loadingErrorTexts, unplayable } from '../../grade/formats/test-result.ts';
import { lossLines } from '../../run/report/losses.ts';
import {
  type Account,
  commitIn,
  correctionsIn,
  isSkipped,
  isUnattempted,
  resultsOf,
} from './account.ts';
import type { BookCell } from './cell.ts';
import { BEFORE_PENALTY, gradeText, outcomeText } from './final-grade.ts';

/** Such as `Lab 2A: no submission.` or `Lab 2A: 80 of 100 points, 2 days late.` */
const LAB_OUTCOME =
  /Lab \w+: (no submission|[\d.]+ of [\d,.]+ points?( of extra credit)?(, \d+ days? late)?)\./;

/** The brackets after the outcome, such as ` [−20 points: …]`. */
const LOSSES = / \[[−+=][\d.,]+ points?: [^\]]*\]/;

/** Moodle can still have comments whose losses have no brackets, such as ` 80 points, capped at 70: 2A.3 broke…` */
const BARE_LOSSES =
  / [\d.]+ points?, [\w .]+?(: \S+ broke a safety rule| for harmless rules( \([\w ,-]+\))?)\./;

/** Such as `[This submission cannot be graded: …]`. Without brackets, only one fixed text has a known end. */
const ERRORS =
  /\[(This submission|Labs? [\w, ]+?) (cannot be graded|has an error): [^\]]*\]|(This submission|Labs? [\w, ]+?) cannot be graded: nothing was handed in\./g;

const COMMIT = /\[The points are those of commit [^\]]*\]/g;

/** Matches the sentences that `describeLabs` writes about one lab. */
const LAB_TEXT = new RegExp(`${LAB_OUTCOME.source}(${LOSSES.source}|${BARE_LOSSES.source})?`, 'g');

const GRADE_TEXT = new RegExp(
  String.raw`Your grade: [\d.]+ of [\d,.]+ points?(${BEFORE_PENALTY})?\.`,
  'g',
);

/** Returns the kit's comment for a student; `null` if the old one is up to date, or has only a tutor's words. */
export function updateComment(old: string, account: Account, cell: BookCell): string | null {
  const ofTutor = tutorsWordsIn(old);
  if (ofTutor !== '' && ofTutor === old.trim()) return null;
  const text = `${describeLabs(account)} Your grade: ${gradeText(account, cell)}.`;
  const html = asHtml(text);
  return old.includes(text) || old.includes(html) ? null : html;
}

export function tutorsWordsIn(comment: string): string {
  const withoutLabs = comment.replace(ERRORS, '').replace(COMMIT, '').replace(LAB_TEXT, '');
  return (withoutLabs === comment ? comment : withoutLabs.replace(GRADE_TEXT, '')).trim();
}

/** Moodle stores a comment as HTML. So the `<` of a line of code would open a tag, and hide the rest. */
export function asHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

function describeLabs(student: Account): string {
  const results = resultsOf(student);
  const texts = student.labs.map((lab) => {
    const text = `Lab ${lab.id}: ${outcomeText(lab)}`;
    if (isUnattempted(lab, student)) return `${text}.`;
    const grade = labOf(results, lab.id);
    const corrections = correctionsIn(lab);
    if (grade === undefined && corrections.length === 0) return `Lab ${lab.id}: no submission.`;
    const late = lab.days === 0 ? '' : `, ${counted(lab.days, 'day')} late`;
    const losses = grade && unplayable({ labs: [grade] }) === null ? lossLines(grade) : [];
    const changes = [...losses, ...corrections].join(' ');
    return changes === '' ? `${text}${late}.` : `${text}${late}. ${bracketed(changes)}`;
  });
  const handedIn = { ...student, labs: student.labs.filter((lab) => !isSkipped(lab)) };
  const remarks = [...loadingErrorTexts(resultsOf(handedIn)), ...student.labs.flatMap(commitIn)];
  return [...texts, ...new Set(remarks.map(bracketed))].join(' ');
}

/** The brackets show where the kit's text ends, and a tutor's begins. */
function bracketed(text: string): string {
  return `[${text.replaceAll('[', '(').replaceAll(']', ')')}]`;
}
