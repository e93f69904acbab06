/** The HTML report of a class. It is for the staff, because it names students and seeds. */
import type { StoredSubmission } from '../directory.ts';
import { type Manifest, otherKitOf } from '../manifest.ts';
import { Attention, type AttentionProps, concernsOfClass } from './attention.tsx';
import { type ClassProps, Separated } from './elements.tsx';
import { HeatMap } from './heat-map.tsx';
import type { Hours } from './hours.ts';
import { Hardest, Mistakes } from './lessons.tsx';
import { renderPage } from './page.tsx';
import { type EarlierResults, playedOf } from './report-data.ts';
import { type SimilarCode, similarCode } from './similar-code.ts';
import { SimilarSection } from './similar-section.tsx';
import { totalFigures } from './statistics.ts';
import { Grades, HoursTable, Points } from './tables.tsx';

/** The parts of a report that need other results or other pages. */
export interface OtherResults {
  readonly before?: readonly EarlierResults[];
  readonly similar?: SimilarCode;
  readonly hours?: readonly Hours[];
  /** The submissions that a fault of the machine or the kit left without a grade. */
  readonly ungraded?: readonly string[];
  /** See `hasUnknownGaps`. */
  readonly hasGaps?: boolean;
  /** The built `table-script.ts`. */
  readonly script?: string;
}

export function reportHtml(
  manifest: Manifest,
  all: readonly StoredSubmission[],
  {
    before = [],
    similar = similarCode(all),
    hours = [],
    ungraded = [],
    hasGaps = false,
    script = '',
  }: OtherResults = {},
): string {
  const played = playedOf(all);
  const concerns = concernsOfClass(all, similar);
  const isShard = manifest.shard !== null && manifest.shard.of > 1;
  const isWhole = ungraded.length === 0 && !hasGaps && !isShard;
  return renderPage(
    'Class report',
    <>
      <nav>
        <Separated by=" ">
          <a href="#grades">Grades</a>
          <a href="#points">Points</a>
          <a href="#hardest">Hardest scenarios</a>
          <a href="#mistakes">Mistakes</a>
          <a href="#scenarios">Scenarios</a>
          <a href="#similar">Similar code</a>
        </Separated>
      </nav>
      <Attention concerns={concerns} ungraded={ungraded} hasGaps={hasGaps} />
      <Tiles all={all} concerns={concerns} ungraded={ungraded} />
      <Grades all={all} before={before} concerns={concerns} />
      <Points all={all} />
      <HoursTable hours={hours} />
      <Hardest all={all} isWhole={isWhole} />
      <Mistakes all={all} isWhole={isWhole} />
      <HeatMap all={played} />
      <SimilarSection {...similar} />
      <Settings {...manifest} />
    </>,
    script,
  );
}

function Tiles({ all, concerns, ungraded }: ClassProps & Omit<AttentionProps, 'hasGaps'>) {
  const count = all.length === 1 ? 'submission' : 'submissions';
  const { median, full } = totalFigures(all);
  const tiles = [
    [all.length, ungraded.length === 0 ? count : `of ${all.length + ungraded.length} graded`],
    [all.length === 0 ? '–' : `${median} %`, 'median score'],
    [full, 'with all points'],
    [concerns.size + ungraded.length, 'need attention'],
  ];
  return (
    <ul class="tiles">
      {tiles.map(([value, text]) => (
        <li>
          <b>{value}</b>
          {text}
        </li>
      ))}
    </ul>
  );
}

function Settings(manifest: Manifest) {
  const { kit, kitHash, node, firstSeed, seeds, shard } = manifest;
  const other = otherKitOf(manifest)?.slice(0, 12);
  const parts = [
    `Graded with kit ${kit} (${kitHash.slice(0, 12)}) and Node.js ${node}`,
    ...(other ? [`Reused grades can come from another version of the kit (${other})`] : []),
    firstSeed === null ? 'Seeds chosen by a salt' : `First seed: ${firstSeed}`,
    `Seeds per scenario: ${seeds ?? 'default'}`,
    ...(shard === null ? [] : [`Shard ${shard.index} of ${shard.of}`]),
  ];
  return <p class="quiet">{parts.join('. ')}.</p>;
}
