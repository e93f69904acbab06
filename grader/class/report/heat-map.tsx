/** The heat map of a class: the verdict of each submission in each scenario. */
import type { ScenarioGrade } from '../../run/points.ts';
import type { Verdict } from '../../run/verdict.ts';
import type { StoredSubmission } from '../directory.ts';
import { type ClassProps, Separated, SubmissionLink } from './elements.tsx';
import { FAILURES_PAGE, labsOf } from './report-data.ts';
import { gradesIn, passesIn } from './statistics.ts';

/** A table with a row for each scenario and a column for each submission. */
export function HeatMap({ all }: ClassProps) {
  return (
    <>
      <h2 id="scenarios">Scenarios</h2>
      <p>
        Each failed cell links to the failure and its seeds, with either a recording of a similar
        run or the command to record one. Submissions that cannot run or have nothing written are
        left out.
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
      <div class="wide" tabindex={0}>
        <table class="map">
          <thead>
            <tr>
              <th>scenario</th>
              <th>passed</th>
              {all.map((one) => (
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
                  <ScenarioRow all={all} scenario={scenario} />
                ))}
              </>
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}

function ScenarioRow({
  all,
  scenario: { id, name },
}: ClassProps & { readonly scenario: ScenarioGrade }) {
  const grades = gradesIn(id, all);
  return (
    <tr id={id}>
      <th scope="row">
        {id} <span>{name}</span>
      </th>
      <td class="n">{passesIn(id, all)}</td>
      {all.map((one, at) => (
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
  const { id, verdict, passed, seeds, failure } = grade;
  if (verdict === 'passed') return <td class="pass">passed</td>;
  const [letter, color] = CELLS[verdict];
  const title = `${failure?.rule?.id ?? verdict}, ${passed} of ${seeds} seeds passed`;
  return (
    <td class={passed > 0 ? 'part' : color}>
      <SubmissionLink to={submission} file={`${FAILURES_PAGE}#${id}`} title={title}>
        {letter}
      </SubmissionLink>
    </td>
  );
}

/** A CSS class defined in style.ts. */
type Color = 'pass' | 'part' | 'fail' | 'none';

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
  ['W', 'part', 'passed with some seeds'],
  ...Object.entries(CELLS)
    .filter(([verdict]) => verdict !== 'passed')
    .map(([verdict, [letter, color]]) => [letter, color, verdict] as const),
];
