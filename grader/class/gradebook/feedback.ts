/**
 * Writes the feedback file of one student: the tests, the failures, the points of each lab, and last the grade.
 *
 * The grading has already stored a feedback text, but with the points before late days, corrections and extra credit.
 * So this file renders the stored reports again. All points come from the student's account.
 */

import { plainly } from '../../base/text/visible.ts';
import { counted } from '../../base/text/words.ts';
import type { Audience } from '../../grade/formats/audience.ts';
import { labOf } from '../../grade/formats/results.ts';
import { loadingErrorTexts, unplayable } from '../../grade/formats/test-result.ts';
import type { LabGrade } from '../../run/points.ts';
import { isUnwrittenSum, lossLines } from '../../run/report/losses.ts';
import {
  labHeading,
  measurementsOf,
  type Painter,
  scenarioLine,
  unpainted,
  wrapText,
} from '../../run/report/terminal.ts';
import { ClassError } from '../class-error.ts';
import type { ResultsDirectory } from '../directory.ts';
import { noteLines, renderReports, seedLines } from '../feedback/render.ts';
import type { Manifest } from '../manifest.ts';
import {
  type Account,
  commitIn,
  correctionsIn,
  isUnattempted,
  type LabAccount,
  resultsOf,
} from './account.ts';
import type { BookCell } from './cell.ts';
import { isDoubt } from './doubt.ts';
import { cellLine, NOTHING_LOST, outcomeText, totalLine, visibleLabs } from './final-grade.ts';
import { isMissing, type StudentWork } from './students.ts';

export interface FeedbackSources {
  readonly directories: readonly ResultsDirectory[];
  readonly audience: Audience;
  /** Returns a student's cells in the gradebook. */
  readonly cellsOf: (account: Account) => readonly BookCell[];
}

export const DIFFERENT_FEEDBACK = 'Not in the zip, because their partners would read it too';

export interface Feedback {
  readonly text: string;
  /** True if it has a correction, or points from another hand-in. Partners must not read those. */
  readonly isPersonal: boolean;
}

/**
 * Writes the feedback on the labs in `ids`. If a column of the gradebook adds up one of them and other labs, the
 * feedback also states the points of those other labs, but nothing about their tests.
 *
 * @returns `null` if any of these points are in doubt.
 */
export async function writeFeedback(
  account: Account,
  ids: readonly string[],
  sources: FeedbackSources,
): Promise<Feedback | null> {
  const cells = sources
    .cellsOf(account)
    .filter(({ column }) => column.labs.some((id) => ids.includes(id)));
  const covered = account.labs.filter(({ id }) => ids.includes(id));
  // The labs whose points the feedback states.
  const counting = visibleLabs(account, cells).filter(
    ({ id }) => ids.includes(id) || cells.some(({ column }) => column.labs.includes(id)),
  );
  if (counting.some(({ points }) => isDoubt(points))) return null;

  const paragraphs: string[] = [];
  for (const work of new Set(covered.flatMap((lab) => lab.work ?? []))) {
    const labs = covered.filter((lab) => lab.work === work);
    paragraphs.push(...(await describeTests({ ...account, labs }, work, sources)));
  }
  const points = counting.flatMap((lab) =>
    covered.includes(lab) ? explainPoints(lab, account) : [labLine(lab)],
  );
  const grade =
    cells.length === 0
      ? [totalLine(counting)]
      : ['Your grade:', ...cells.map((cell) => `  ${cellLine(account, cell)}`)];
  paragraphs.push(points.map(plainly).join('\n'), grade.map(plainly).join('\n'));

  const isOfOtherHandIn = (lab: LabAccount): boolean => !covered.includes(lab);
  return {
    text: `${paragraphs.filter((one) => one !== '').join('\n\n')}\n`,
    isPersonal: counting.some((lab) => isOfOtherHandIn(lab) || correctionsIn(lab).length > 0),
  };
}

/**
 * Returns the paragraphs about one submission: a table for each lab, its errors, its failures and its notes.
 *
 * @param account - Has only the labs of this submission.
 */
async function describeTests(
  account: Account,
  work: StudentWork,
  { directories, audience }: FeedbackSources,
): Promise<readonly string[]> {
  const { submission, grading } = work;
  // A correction that settles a doubt leaves no grade, because the upload may be somebody else's.
  const hasGrade = account.labs.some(({ grade, points }) => grade !== null && !isDoubt(points));
  if (!('results' in submission) || isMissing(work) || !hasGrade) return [];
  const tested = account.labs.flatMap((lab) => {
    const { grade, isExtraCredit } = lab;
    const hasRuns = grade !== null && unplayable({ labs: [grade] }) === null;
    return hasRuns && !isUnattempted(lab, account) ? { grade, isExtraCredit } : [];
  });
  const grades = tested.map(({ grade }) => grade);
  const tables = tested
    .filter(({ grade }) => !isOnlySum(grade))
    .map(({ grade, isExtraCredit }) => scenarioTable(grade, submission.id, isExtraCredit));

  const directory = directories.find(({ path }) => path === grading.path);
  const stored = directory?.readReports(submission) ?? { notes: [], scenarios: {}, runs: [] };
  const reports = renderReports(audience, {
    grade: { ...submission.results, labs: grades },
    reports: stored,
    folder: submission.folder ?? submission.id,
  });
  const errors = loadingErrorTexts(resultsOf(account)).map(plainly);
  const seeds = audience === 'staff' ? seedLines(grades).join('\n').trimEnd() : '';
  return [...tables, ...errors, ...reports, seeds, noteLines(stored).join('\n')];
}

/** Extra credit is optional, so its table marks only the scenarios that pass. */
const withoutFailMarks: Painter = (style, text) =>
  style === 'red' ? ' '.repeat(text.length) : text;

function scenarioTable(grade: LabGrade, submission: string, isExtraCredit: boolean): string {
  const title = `Lab ${grade.id} ${grade.title}${isExtraCredit ? ' (extra credit)' : ''}`;
  const paint = isExtraCredit ? withoutFailMarks : unpainted;
  const rows = grade.scenarios.map((scenario) => scenarioLine(scenario, paint));
  return [...labHeading(title, submission, unpainted), ...rows].join('\n');
}

/**
 * True if a lab's tests are hidden. `redact.ts` has then replaced them by one scenario with the id of the lab. Such a
 * lab gets no table, which would only repeat its total.
 */
function isOnlySum({ id, scenarios }: LabGrade): boolean {
  return scenarios.some((scenario) => scenario.id === id);
}

function labLine(lab: LabAccount): string {
  const name = lab.grade === null ? `Lab ${lab.id}` : `Lab ${lab.id} ${lab.grade.title}`;
  const late = lab.days === 0 ? '' : `, ${counted(lab.days, 'day')} late`;
  return `${name}: ${outcomeText(lab)}${late}`;
}

/** Returns the line of a lab, and below it each loss and correction. */
function explainPoints(lab: LabAccount, account: Account): readonly string[] {
  const sentences = [...commitIn(lab), ...reasonsFor(lab, account), ...correctionsIn(lab)];
  const lines = sentences.flatMap((sentence) => wrapText(sentence));
  return [labLine(lab), ...lines.map((line) => `  ${line}`)];
}

/** Returns the sentences that explain why a lab has lost points, or has no grade. */
function reasonsFor(lab: LabAccount, account: Account): readonly string[] {
  if (isUnattempted(lab, account)) return [NOTHING_LOST];
  const grade = labOf(resultsOf(account), lab.id);
  const withoutResults = lab.steps.filter(({ kind }) => kind === 'missing');
  if (grade === undefined || withoutResults.length > 0)
    return withoutResults.map(({ text }) => text);
  const hasHiddenRuns = isOnlySum(grade) && unplayable({ labs: [grade] }) === null;
  const runs = (hasHiddenRuns ? grade.scenarios : [])
    .filter((sum) => !isUnwrittenSum(sum))
    .map(({ passed, seeds }) => `Hidden tests: ${passed} of ${counted(seeds, 'run')} passed.`);
  return [...runs, ...lossLines(grade), ...measurementsOf(grade.scenarios)];
}

/**
 * Returns the results folders that have one of the labs in `ids`.
 *
 * @param allowed - These labs and their extra credit. The feedback states only the points of that, so it reveals nothing.
 * @throws ClassError if a folder also has any other lab. Its stored feedback would reveal that lab's hidden seeds.
 */
export function gradingsOf<Grading extends { readonly manifest: Pick<Manifest, 'labs'> }>(
  ids: readonly string[],
  all: readonly Grading[],
  allowed: readonly string[],
): readonly Grading[] {
  const chosen = all.filter(({ manifest }) => manifest.labs.some(({ id }) => ids.includes(id)));
  const other = chosen
    .flatMap(({ manifest }) => manifest.labs)
    .find(({ id }) => !allowed.includes(id));
  if (other === undefined) return chosen;
  throw new ClassError(
    `the stored feedback also covers lab ${other.id}; add it to --lab, or grade the labs separately`,
  );
}
