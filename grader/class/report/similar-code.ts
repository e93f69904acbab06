/** The part of a class report about submissions with similar code. */

import { counted } from '../../report/words.ts';
import type { StoredCode, StoredSubmission } from '../directory.ts';
import {
  copiesOfEarlier,
  FINGERPRINTS_MIN,
  SIMILAR_PERCENT,
  type SimilarGroup,
  type SimilarPair,
  similarGroups,
} from '../similar/similar.ts';
import { htmlText, submissionLink } from './html.ts';
import { nameOf, problemOf } from './report-data.ts';

/** The code of a submission. */
export interface ReportedCode extends StoredCode {
  /** The results folder of its class, as the instructor typed it; absent for the current class. */
  readonly earlierClass?: string;
}

export interface SimilarCode {
  /** The report section. */
  readonly html: readonly string[];
  /** The pairs listed in the section. The first links to `similar/1.html`, and so on. */
  readonly pairs: readonly SimilarPair<ReportedCode>[];
}

/** @param earlier - The submissions of earlier classes. */
export function similarCode(
  all: readonly StoredSubmission[],
  earlier: readonly ReportedCode[] = [],
): SimilarCode {
  const pairs: SimilarPair<ReportedCode>[] = [];
  const linkTo = (pair: SimilarPair<ReportedCode>): string => {
    const text = `${nameWithClass(pair.one)} and ${nameWithClass(pair.other)}`;
    return `<a href="similar/${pairs.push(pair)}.html">${htmlText(text)}</a> ${pair.percent} %`;
  };
  const groups = similarGroups(all);
  const copies = copiesOfEarlier(all, earlier);
  const text =
    groups.length + copies.length === 0
      ? 'No two submissions have similar code.'
      : 'The percentage shows how much code is shared. Names, comments, layout and the code of the skeleton do not count. Each pair links to the two submissions side by side. Read both before you draw a conclusion.';
  const html = [
    '<h2 id="similar">Similar code</h2>',
    `<p>${text}</p>`,
    '<ul class="plain">',
    ...copiesOfReference(all),
    ...copies.map((pair) => `<li><b>Similar to an earlier class</b> ${linkTo(pair)}`),
    ...groups.map((group) => similarGroupHtml(group, linkTo)),
    '</ul>',
    ...notCompared(all),
    ...oldRemark([...all, ...earlier]),
  ];
  return { html, pairs };
}

/** Lists copies of the reference. This also catches copies of lab 2T's Rafts, which differ from it only slightly. */
function copiesOfReference(all: readonly StoredSubmission[]): string[] {
  const copies = all.filter(
    ({ fromReference, fingerprints }) =>
      fromReference >= SIMILAR_PERCENT && fingerprints.length >= FINGERPRINTS_MIN,
  );
  if (copies.length === 0) return [];
  const links = copies.map((one) => `${codeLink(one)} ${one.fromReference} %`);
  return [`<li><b>Similar to the reference or a Raft of lab 2T</b> ${links.join(', ')}`];
}

/** Names the submissions that run, but have too little code to compare, or code that takes too long to read. */
function notCompared(all: readonly StoredSubmission[]): string[] {
  const links = all
    .filter((one) => one.fingerprints.length < FINGERPRINTS_MIN && problemOf(one) === null)
    .map((one) => codeLink(one));
  return links.length === 0
    ? []
    : [
        `<p>Not compared, because there is too little code that can be read: ${links.join(', ')}.</p>`,
      ];
}

/** Says what is missing for submissions that version 0.1.0 graded. */
function oldRemark(all: readonly ReportedCode[]): string[] {
  const { length } = all.filter(({ isOld }) => isOld);
  if (length === 0) return [];
  return [
    `<p>Version 0.1.0 of the kit graded ${counted(length, 'submission')}, and stored no code. Such submissions are compared only with each other. To compare them with newer ones, grade them again.</p>`,
  ];
}

function codeLink(one: StoredSubmission): string {
  return submissionLink(one.id, one.isOld ? '' : 'code/', nameOf(one));
}

/** Returns a name such as `ada`, or `ada in ../2025/results`. */
export function nameWithClass(code: ReportedCode): string {
  const { earlierClass } = code;
  return earlierClass === undefined ? nameOf(code) : `${nameOf(code)} in ${earlierClass}`;
}

const PAIRS_SHOWN = 12;

function similarGroupHtml(
  { members, pairs }: SimilarGroup<StoredSubmission>,
  linkTo: (pair: SimilarPair<StoredSubmission>) => string,
): string {
  const shown = pairs.slice(0, PAIRS_SHOWN).map(linkTo);
  const rest = pairs.length - shown.length;
  if (rest > 0) shown.push(`${rest} more`);
  const links = members.map((one) => codeLink(one));
  return `<li><b>${counted(members.length, 'submission')}</b> ${links.join(', ')}<br>${shown.join('; ')}`;
}
