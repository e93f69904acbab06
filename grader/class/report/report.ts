/** The HTML report of a class. It is for the staff, because it names students and seeds. */
import { capText } from '../../report/failure-text.ts';
import { AUDIENCES } from '../../report/formats/audience.ts';
import { labOf } from '../../report/formats/results.ts';
import type { LabGrade } from '../../run/points.ts';
import type { StoredSubmission } from '../directory.ts';
import { findPerson } from '../intake/people.ts';
import type { Manifest } from '../manifest.ts';
import { FAILURES_PAGE } from './failures-page.ts';
import { heatMap } from './heat-map.ts';
import { type Hours, hoursTable } from './hours.ts';
import { htmlText, page, submissionLink } from './html.ts';
import { hardest, mistakes } from './lessons.ts';
import { concernsOf, labsOf, nameOf, percentOf, problemOf } from './report-data.ts';
import { type SimilarCode, similarCode } from './similar-code.ts';

/** An earlier grading of the same class, used to show progress since then. */
interface EarlierResults {
  /** The name of its folder. */
  readonly name: string;
  readonly all: readonly StoredSubmission[];
}

/** The parts of a report that need other results or other pages. */
export interface OtherResults {
  readonly before?: readonly EarlierResults[];
  readonly similar?: SimilarCode;
  readonly hours?: readonly Hours[];
}

export function reportHtml(
  manifest: Manifest,
  all: readonly StoredSubmission[],
  { before = [], similar = similarCode(all), hours = [] }: OtherResults = {},
): string {
  const played = all.filter((one) => problemOf(one) === null);
  return page('Class report', [
    '<nav><a href="#grades">Grades</a><a href="#points">Points</a><a href="#hardest">Hardest scenarios</a>',
    '<a href="#mistakes">Mistakes</a><a href="#scenarios">Scenarios</a><a href="#similar">Similar code</a></nav>',
    ...tiles(all),
    ...attention(all),
    ...grades(all, before),
    ...points(all),
    ...hoursTable(hours),
    ...hardest(played),
    ...mistakes(all),
    ...heatMap(played),
    ...similar.html,
    settings(manifest),
  ]);
}

function tiles(all: readonly StoredSubmission[]): string[] {
  const percents = all.map(percentOf);
  const tile = (value: number | string, text: string): string => `<li><b>${value}</b>${text}`;
  return [
    '<ul class="tiles">',
    tile(all.length, all.length === 1 ? 'submission' : 'submissions'),
    tile(`${median(percents)} %`, 'median score'),
    tile(all.filter(({ results }) => results.earned === results.points).length, 'with all points'),
    tile(all.filter((one) => concernsOf(one).length > 0).length, 'need attention'),
    '</ul>',
  ];
}

function attention(all: readonly StoredSubmission[]): string[] {
  const groups = new Map<string, StoredSubmission[]>();
  for (const one of all) {
    for (const concern of concernsOf(one))
      groups.set(concern, [...(groups.get(concern) ?? []), one]);
  }
  if (groups.size === 0) return [];
  const sorted = [...groups].sort(([, one], [, other]) => other.length - one.length);
  return [
    '<h2 id="attention">Needs attention</h2>',
    '<ul class="plain">',
    ...sorted.map(([problem, members]) => {
      const names = members.map((one) => submissionLink(one.id, FAILURES_PAGE, nameOf(one)));
      return `<li><b>${members.length} × ${htmlText(problem)}</b>: ${names.join(', ')}`;
    }),
    '</ul>',
  ];
}

function grades(all: readonly StoredSubmission[], earlier: readonly EarlierResults[]): string[] {
  const labs = labsOf(all);
  const before = earlier.map(({ all: others }) => {
    const people = others.map((other) => ({ ...other.people[0] }));
    return ({ id, people: [person = {}] }: StoredSubmission): StoredSubmission | undefined => {
      const known = findPerson(id, person, people);
      return others.find((other, at) => other.id === id || people[at] === known);
    };
  });
  const rows = all.map((one) => {
    const { id, results } = one;
    const earned = labs.map((lab) => numberCell(labOf(results, lab.id)?.earned ?? ''));
    const progress = before.map((find) => {
      const other = find(one);
      return numberCell(other === undefined ? '' : `${percentOf(other)} %`);
    });
    const percent = percentOf(one);
    const bar = `<td class="n bar" style="--part-of-all:${percent}%">${percent} %`;
    const remark = htmlText(
      [...concernsOf(one), capRemark(results.labs)].filter(Boolean).join('; '),
    );
    const texts = AUDIENCES.map((audience) => submissionLink(id, `${audience}.txt`, audience));
    const name = submissionLink(id, FAILURES_PAGE, nameOf(one));
    return `<tr><th scope="row">${name}${progress.join('')}${bar}${earned.join('')}<td class="texts">${texts.join(' ')}<td class="remark">${remark}`;
  });
  const heads = [
    ...earlier.map(({ name }) => name),
    earlier.length === 0 ? 'total' : 'now',
    ...labs.map(({ id, points: most }) => `${id} of ${most}`),
  ];
  return [
    '<h2 id="grades-title">Grades</h2>',
    '<p>Each submission has three texts: <b>student</b> to send right away, <b>after</b> to send after the due date, and <b>staff</b> for you.</p>',
    '<p id="search" hidden><label>Find students <input type="search"></label></p>',
    '<div class="wide"><table class="sorted" id="grades">',
    `<thead><tr><th>student${heads.map((text) => `<th class="n">${htmlText(text)}`).join('')}<th>texts<th>remark</thead><tbody>`,
    ...rows,
    '</tbody></table></div>',
  ];
}

/** Returns `Capped, because 2A.3 and 2B.2 broke a safety rule.`; empty if no lab lost points to the safety cap. */
function capRemark(labs: readonly LabGrade[]): string {
  const scenarios = labs.flatMap((lab) =>
    capText(lab) === '' ? [] : ((lab.cap ?? lab.forfeit)?.scenario ?? []),
  );
  if (scenarios.length === 0) return '';
  return `Capped, because ${new Intl.ListFormat('en').format(scenarios)} broke a safety rule.`;
}

function numberCell(number: number | string): string {
  return `<td class="n">${number}`;
}

function points(all: readonly StoredSubmission[]): string[] {
  const rows = labsOf(all).map((lab) => {
    const earned = all.map(({ results }) => labOf(results, lab.id)?.earned ?? 0);
    const full = earned.filter((one) => one === lab.points).length;
    const cells = [lab.points, mean(earned), median(earned), full];
    return `<tr><th scope="row">${htmlText(`${lab.id} ${lab.title}`)}${cells.map(numberCell).join('')}`;
  });
  const percents = all.map(percentOf);
  const bars = RANGES.map(([from, to, name]) => {
    const count = percents.filter((percent) => percent >= from && percent < to).length;
    const part = Math.round((100 * count) / Math.max(1, all.length));
    return `<tr><th scope="row">${name}<td class="n bar" style="--part-of-all:${part}%">${count}`;
  });
  return [
    '<h2 id="points">Points</h2>',
    '<table><thead><tr><th>lab<th class="n">points<th class="n">mean<th class="n">median<th class="n">with all points</thead>',
    ...rows,
    '</table>',
    '<h3>Submissions by their share of all points</h3>',
    '<table class="spread">',
    ...bars,
    '</table>',
  ];
}

const RANGES: readonly (readonly [from: number, to: number, name: string])[] = [
  [100, 101, '100 %'],
  [90, 100, '90 to 99 %'],
  [75, 90, '75 to 89 %'],
  [50, 75, '50 to 74 %'],
  [25, 50, '25 to 49 %'],
  [0, 25, 'below 25 %'],
];

function settings(manifest: Manifest): string {
  const { kit, kitHash, node, firstSeed, seeds, shard } = manifest;
  const parts = [
    `Graded with kit ${kit} (${kitHash.slice(0, 12)}) and Node.js ${node}`,
    firstSeed === null ? 'Seeds chosen by a salt' : `First seed: ${firstSeed}`,
    `Seeds per scenario: ${seeds ?? 'default'}`,
    ...(shard === null ? [] : [`Shard ${shard.index} of ${shard.of}`]),
  ];
  return `<p class="quiet">${htmlText(parts.join('. '))}.</p>`;
}

function mean(numbers: readonly number[]): number {
  const sum = numbers.reduce((total, one) => total + one, 0);
  return Math.round((10 * sum) / Math.max(1, numbers.length)) / 10;
}

function median(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((one, other) => one - other);
  const middle = sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1);
  return mean(middle);
}
