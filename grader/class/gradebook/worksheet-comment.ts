/**
 * Writes the feedback comment in Moodle's worksheet, such as `Lab 2A: 80 of 100 points. [−20 points: …] Your grade: 16
 * of 20 points.`
 *
 * The cell can already have a comment. The kit replaces its own earlier comments, and keeps any to which a tutor has
 * added words. To tell them apart, it removes every sentence that it could have written, and checks whether anything is
 * left.
 */
import { lossLines } from '../../run/report/losses.ts';
import { counted } from '../../run/report/words.ts';
import { labOf } from '../formats/results.ts';
import { loadingErrorTexts, unplayable } from '../formats/test-result.ts';
import { printable } from '../intake/unreadable.ts';
import { type Account, correctionsIn, isSkipped, isUnattempted, resultsOf } from './account.ts';
import { OLD_LOADING_ERROR, OLD_LOSSES } from './compat.ts';
import { outcomeText } from './final-grade.ts';
import type { Remarks } from './remarks.ts';

/** The grade in the worksheet, and its maximum. */
interface WorksheetGrade {
  readonly points: number;
  readonly possible: number;
}

/** Such as `Lab 2A: no submission.` or `Lab 2A: 80 of 100 points, 2 days late.` */
const LAB_OUTCOME =
  /Lab \w+: (no submission|[\d.]+ of [\d,.]+ points?( of extra credit)?(, \d+ days? late)?)\./;

/** The brackets after the outcome, such as ` [−20 points: …]`. */
const LOSSES = / \[[−+][\d.,]+ points?: [^\]]*\]/;

/** Matches the sentences that `describeLabs` writes about one lab. */
const LAB_TEXT = new RegExp(`${LAB_OUTCOME.source}(${LOSSES.source}|${OLD_LOSSES.source})?`, 'g');

/** Such as `[This submission cannot be graded: …]` or `[Lab 2S has an error: …]`. */
const LOADING_ERROR =
  /\[(This submission|Labs? [\w, ]+?) (cannot be graded|has an error): [^\]]*\]/;

/** Matches the sentences about code that cannot run. */
const ERROR_TEXT = new RegExp(`${LOADING_ERROR.source}|${OLD_LOADING_ERROR.source}`, 'g');

/** The last sentence. A comment can lack it, see `compat.ts`. */
const GRADE_TEXT = /Your grade: [\d.]+ of [\d,.]+ points?\./g;

/** Returns the new comment of a student; `null` if the old one has a tutor's words, and stays. */
export function replaceComment(
  old: string,
  student: Account,
  grade: WorksheetGrade,
  remarks: Remarks,
): string | null {
  const labsText = describeLabs(student);
  const gradeText = `Your grade: ${outcomeText(grade)}.`;
  const withoutLabs = old.replace(ERROR_TEXT, '').replace(LAB_TEXT, '');
  const name = [printable(student.id)];
  const hasKitsText = withoutLabs !== old;
  const isKitsOwn = hasKitsText && withoutLabs.replace(GRADE_TEXT, '').trim() === '';
  if (isKitsOwn || old.trim() === '') return `${labsText} ${gradeText}`;

  const hasOldGrade = (old.match(GRADE_TEXT) ?? []).some((text) => text !== gradeText);
  if (!hasKitsText) remarks.note('With a comment that stays', name);
  else if (hasOldGrade || !old.includes(labsText))
    remarks.warn('these comments state old points, and stay because they say more', name);
  return null;
}

function describeLabs(student: Account): string {
  const results = resultsOf(student);
  const texts = student.labs.map((lab) => {
    const text = `Lab ${lab.id}: ${outcomeText(lab)}`;
    if (isUnattempted(lab, student)) return `${text}.`;
    const grade = labOf(results, lab.id);
    if (grade === undefined) return `Lab ${lab.id}: no submission.`;
    const late = lab.days === 0 ? '' : `, ${counted(lab.days, 'day')} late`;
    const losses = unplayable({ labs: [grade] }) === null ? lossLines(grade) : [];
    const changes = [...losses, ...correctionsIn(lab)].join(' ');
    return changes === '' ? `${text}${late}.` : `${text}${late}. ${bracketed(changes)}`;
  });
  const handedIn = { ...student, labs: student.labs.filter((lab) => !isSkipped(lab)) };
  return [...texts, ...loadingErrorTexts(resultsOf(handedIn)).map(bracketed)].join(' ');
}

/** The brackets show where the kit's text ends, and a tutor's begins. */
function bracketed(text: string): string {
  return `[${text.replaceAll('[', '(').replaceAll(']', ')')}]`;
}
