/** The heat map of a class: the verdict of each submission in each scenario. */

import { isSafetyRule } from '../../checkers/harmless.ts';
import { shownVerdict } from '../../grade/formats/test-result.ts';
import { keepsPoints, type ScenarioGrade } from '../../run/points.ts';
import { isNotPlayed, type Verdict } from '../../run/verdict.ts';
import type { StoredSubmission } from '../directory.ts';
import { type ClassProps, Separated, SubmissionLink } from './elements.tsx';
import { renderPage } from './page.tsx';
import { FAILURES_PAGE, labsOf } from './report-data.ts';
import { gradesIn, passesIn } from './statistics.ts';

/** The maximum number of submissions on a page. A map of 2,000 would have half a million cells. */
const COLUMNS_MAX = 300;

/** Returns the pages of the map that follow the one in the report. Each is rendered when it is needed. */
export function furtherMaps(
  all: readonly StoredSubmission[],
  script = '',
): readonly (readonly [file: string, content: () => string])[] {
  return pagesOf(all)
    .slice(1)
    .map((page) => [
      fileOf(page),
      () => renderPage('Class report', <HeatMap all={all} page={page} />, script),
    ]);
}

function pagesOf(all: readonly StoredSubmission[]): readonly number[] {
  return Array.from({ length: Math.ceil(all.length / COLUMNS_MAX) }, (_, page) => page);
}

function fileOf(page: number): string {
  return page === 0 ? 'report.html' : `scenarios-${page + 1}.html`;
}

function PageLinks({ all, page: current }: ClassProps & { readonly page: number }) {
  if (all.length <= COLUMNS_MAX) return null;
  return (
    <p>
      The column "passed" counts the whole class. Submissions:{' '}
      <Separated by=", ">
        {pagesOf(all).map((page) => {
          const range = `${page * COLUMNS_MAX + 1} to ${Math.min(all.length, (page + 1) * COLUMNS_MAX)}`;
          return page === current ? (
            <b>{range}</b>
          ) : (
            <a href={`${fileOf(page)}#scenarios`}>{range}</a>
          );
        })}
      </Separated>
    </p>
  );
}

/** A table with a row for each scenario and a column for each submission. */
export function HeatMap({ all, page = 0 }: ClassProps & { readonly page?: number }) {
  const shown = all.slice(page * COLUMNS_MAX, (page + 1) * COLUMNS_MAX);
  if (all.length === 0) {
    return (
      <>
        <h2 id="scenarios">Scenarios</h2>
        <p>No scenario has a result, because no graded submission has code that runs.</p>
      </>
    );
  }
  return (
    <>
      <h2 id="scenarios">Scenarios</h2>
      <p>
        Each failed cell links to the failure and its seeds, with either a recording of a similar
        run or the command to record one. Submissions in which no scenario was judged are left out.
      </p>
      <p class="key">
        <Separated by=" ">
          {KEY.map(([letter, color, text]) => (
            <span>
              <b class={color}>{letter || '\u00a0'}</b> {text}
            </span>
          ))}
        </Separated>
      </p>
      <PageLinks all={all} page={page} />
      <p id="map-filter" hidden>
        <b /> <button type="button">Show all</button>
      </p>
      <div class="wide" tabindex={0}>
        <table class="map">
          <thead>
            <tr>
              <th>scenario</th>
              <th>passed</th>
              {shown.map((one) => (
                <th>
                  <SubmissionLink to={one} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {labsOf(all).map(({ id, title, scenarios }) => (
              <>
                <tr>
                  <th class="lab">
                    Lab {id} {title}
                  </th>
                </tr>
                {scenarios.map((scenario) => (
                  <ScenarioRow all={all} shown={shown} scenario={scenario} />
                ))}
              </>
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}

interface ScenarioRowProps extends ClassProps {
  /** The submissions that have a column. */
  readonly shown: readonly StoredSubmission[];
  readonly scenario: ScenarioGrade;
}

function ScenarioRow({ all, shown, scenario: { id, name } }: ScenarioRowProps) {
  const grades = gradesIn(id, shown);
  return (
    <tr id={id}>
      <th scope="row">
        {id} <span>{name}</span>
      </th>
      <td class="n">{passesIn(id, all)}</td>
      {shown.map((one, at) => (
        <Cell submission={one} grade={grades[at]} />
      ))}
    </tr>
  );
}

interface VerdictCellProps {
  readonly submission: StoredSubmission;
  readonly grade: ScenarioGrade | undefined;
}

/** A passed cell shows only its color, but a screen reader reads its text. */
function Cell({ submission, grade }: VerdictCellProps) {
  if (grade === undefined) return <td />;
  const { id, verdict, passed, seeds, violation, failure } = grade;
  if (verdict === 'passed') return <td class="pass">passed</td>;
  const [letter, color] = cellOf(grade);
  const cause = (violation ?? failure)?.rule?.id ?? shownVerdict(grade);
  const title = `${cause}, ${passed} of ${seeds} seeds passed`;
  return (
    <td class={color}>
      <SubmissionLink to={submission} file={`${FAILURES_PAGE}#${id}`} title={title}>
        {letter}
      </SubmissionLink>
    </td>
  );
}

/** Returns the letter and the color of a scenario that was not passed. `KEY` explains them. */
function cellOf(grade: ScenarioGrade): readonly [letter: string, color: Color] {
  const { verdict, passed, excused = 0, failure, violation } = grade;
  if (keepsPoints(grade)) return ['h', 'habit'];
  // `U` marks an unsafe run. A violation without events comes from a wrong TLA+ formula, which loses no data.
  if (violation?.events && isSafetyRule(violation.rule)) return ['U', 'fail'];
  const [letter, color] = CELLS[isNotPlayed(failure) ? 'not judged' : verdict];
  const hasEarningSeeds = passed + excused > 0;
  return [letter, hasEarningSeeds && color === 'fail' ? 'part' : color];
}

/** A CSS class defined in style.ts. `part` marks a failed scenario in which some seeds earned points. */
type Color = 'pass' | 'habit' | 'part' | 'fail' | 'none';

/** Each failure has a letter besides its color, because not everybody can tell the colors apart. */
const CELLS: Readonly<Record<Verdict, readonly [letter: string, color: Color]>> = {
  passed: ['', 'pass'],
  wrong: ['W', 'fail'],
  'no progress': ['N', 'fail'],
  inconclusive: ['I', 'fail'],
  crashed: ['C', 'fail'],
  'endless loop': ['L', 'fail'],
  'out of budget': ['B', 'fail'],
  nondeterministic: ['D', 'fail'],
  forbidden: ['F', 'fail'],
  'not written yet': ['–', 'none'],
  'not judged': ['·', 'none'],
};

const KEY: readonly (readonly [letter: string, color: Color, text: string])[] = [
  ['', 'pass', 'passed'],
  ['h', 'habit', 'habit: broke a rule, but kept the points'],
  ['W', 'part', 'earned points with some seeds'],
  ['U', 'fail', 'unsafe'],
  ...Object.entries(CELLS)
    .filter(([verdict]) => verdict !== 'passed')
    .map(([verdict, [letter, color]]) => [letter, color, verdict] as const),
];
