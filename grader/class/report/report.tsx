/** The HTML report of a class. It is for the staff, because it names students and seeds. */
import type { StoredSubmission } from '../directory.ts';
import { type Manifest, otherKitOf } from '../manifest.ts';
import { type ClassProps, Separated, SubmissionLink } from './elements.tsx';
import { HeatMap } from './heat-map.tsx';
import type { Hours } from './hours.ts';
import { Hardest, Mistakes } from './lessons.tsx';
import { renderPage } from './page.tsx';
import { byConcern, concernsOf, type EarlierResults, percentOf, playedOf } from './report-data.ts';
import { type SimilarCode, similarCode } from './similar-code.ts';
import { SimilarSection } from './similar-section.tsx';
import { median } from './statistics.ts';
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
  }: OtherResults = {},
): string {
  const played = playedOf(all);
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
      {hasGaps && (
        <p>
          <b>This grading is not finished, and may lack students. Add --resume.</b>
        </p>
      )}
      <Tiles all={all} ungraded={ungraded} />
      <Attention all={all} ungraded={ungraded} />
      <Grades all={all} before={before} />
      <Points all={all} />
      <HoursTable hours={hours} />
      <Hardest all={played} />
      <Mistakes all={all} />
      <HeatMap all={played} />
      <SimilarSection {...similar} />
      <Settings {...manifest} />
    </>,
  );
}

interface AttentionProps extends ClassProps {
  readonly ungraded: readonly string[];
}

function Tiles({ all, ungraded }: AttentionProps) {
  const tiles = [
    [all.length, all.length === 1 ? 'submission' : 'submissions'],
    [`${median(all.map(percentOf))} %`, 'median score'],
    [all.filter(({ results }) => results.earned === results.points).length, 'with all points'],
    [all.filter((one) => concernsOf(one).length > 0).length + ungraded.length, 'need attention'],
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

function Attention({ all, ungraded }: AttentionProps) {
  const groups = byConcern(all);
  if (groups.length + ungraded.length === 0) return null;
  return (
    <>
      <h2 id="attention">Needs attention</h2>
      <ul class="plain">
        {ungraded.length > 0 && (
          <li>
            <b>{`${ungraded.length} × not graded yet, add --resume`}</b>: {ungraded.join(', ')}
          </li>
        )}
        {groups.map(([concern, members]) => (
          <li>
            <b>{`${members.length} × ${concern}`}</b>:{' '}
            <Separated by=", ">
              {members.map((one) => (
                <SubmissionLink to={one} />
              ))}
            </Separated>
          </li>
        ))}
      </ul>
    </>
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
