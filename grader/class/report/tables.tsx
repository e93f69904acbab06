/** The tables of a class report with grades, points and hours. */

import { AUDIENCES } from '../../grade/formats/audience.ts';
import { labOf } from '../../grade/formats/results.ts';
import { type LabGrade, lostByKind } from '../../run/points.ts';
import { lossLines } from '../../run/report/losses.ts';
import { describeCommit } from '../commits/history.ts';
import type { StoredSubmission } from '../directory.ts';
import type { ClassConcerns } from './attention.tsx';
import {
  BarCell,
  type ClassProps,
  NumberCells,
  NumberHeads,
  Separated,
  SubmissionLink,
} from './elements.tsx';
import { type Hours, hoursByLab } from './hours.ts';
import {
  type EarlierResults,
  earlierSubmission,
  labsOf,
  percentOf,
  problemOf,
} from './report-data.ts';
import { histogram, pointsByLab } from './statistics.ts';

interface GradesProps extends ClassProps {
  readonly before: readonly EarlierResults[];
  readonly concerns: ClassConcerns;
}

export function Grades({ all, before, concerns }: GradesProps) {
  const labs = labsOf(all);
  const heads = [
    ...before.map(({ name }) => name),
    before.length === 0 ? 'total' : 'now',
    ...labs.map(({ id, points }) => `${id} of ${points}`),
  ];
  return (
    <>
      <h2 id="grades-title">Grades</h2>
      <p>
        Each submission has three texts: <b>student</b> to send right away, <b>after</b> to send
        after the due date, and <b>staff</b> for you.
      </p>
      <p id="search" hidden>
        <label>
          Find students <input type="search" />
        </label>{' '}
        <output />
      </p>
      <div class="wide">
        <table id="grades">
          <thead>
            <tr>
              <th>student</th>
              <NumberHeads names={heads} />
              <th>texts</th>
              <th>remark</th>
            </tr>
          </thead>
          <tbody>
            {all.map((one) => (
              <GradeRow one={one} labs={labs} before={before} concerns={concerns.get(one) ?? []} />
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}

interface GradeRowProps {
  readonly one: StoredSubmission;
  readonly labs: readonly LabGrade[];
  readonly before: readonly EarlierResults[];
  readonly concerns: readonly string[];
}

function GradeRow({ one, labs, before, concerns }: GradeRowProps) {
  const progress = before
    .map((grading) => earlierSubmission(one, grading))
    .map((earlier) => (earlier === undefined ? '' : `${percentOf(earlier)} %`));
  return (
    <tr data-submission={one.id}>
      <th scope="row">
        <SubmissionLink to={one} />
      </th>
      <NumberCells values={progress} />
      <BarCell percent={percentOf(one)} />
      <NumberCells values={labs.map(({ id }) => labOf(one.results, id)?.earned ?? '')} />
      <td class="texts">
        <Separated by=" ">
          {AUDIENCES.map((audience) => (
            <SubmissionLink to={one} file={`${audience}.txt`}>
              {audience}
            </SubmissionLink>
          ))}
        </Separated>
      </td>
      <td class="remark">
        {concerns.join('; ')}
        {one.commit !== undefined && (
          <div>{describeCommit({ id: one.commit, time: one.submitted ?? '' })}</div>
        )}
        {problemOf(one) === null && one.results.labs.map((lab) => <Losses lab={lab} />)}
      </td>
    </tr>
  );
}

/** The largest loss of a lab. A click shows the others. */
function Losses({ lab }: { readonly lab: LabGrade }) {
  const [largest, ...others] = lossLines(lab);
  if (largest === undefined) return null;
  const head = `${lab.id}${lostByKind(lab).cap > 0 ? ' (capped)' : ''}: ${largest}`;
  if (others.length === 0) return <div>{head}</div>;
  return (
    <details>
      <summary>{head}</summary>
      {others.map((line) => (
        <div>{line}</div>
      ))}
    </details>
  );
}

export function Points({ all }: ClassProps) {
  return (
    <>
      <h2 id="points">Points</h2>
      <LabTable
        heads={['points', 'mean', 'median', 'with all points']}
        rows={pointsByLab(all).map((lab) => [lab.name, lab.points, lab.mean, lab.median, lab.full])}
      />
      <h3>Submissions by their share of all points</h3>
      <table class="spread">
        <tbody>
          {histogram(all).map(({ name, count, percent }) => (
            <tr>
              <th scope="row">{name}</th>
              <BarCell percent={percent} text={`${count}`} />
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

/** An anonymous table; nothing if no student wrote down any hours. */
export function HoursTable({ hours }: { readonly hours: readonly Hours[] }) {
  const labs = hoursByLab(hours);
  if (labs.length === 0) return null;
  return (
    <>
      <h3>Hours that students wrote into their code</h3>
      <LabTable
        heads={['answers', 'median', 'middle half']}
        rows={labs.map((one) => [one.lab, one.answers, one.median, one.middleHalf.join(' to ')])}
      />
    </>
  );
}

interface LabTableProps {
  readonly heads: readonly string[];
  readonly rows: readonly (readonly [lab: string, ...values: (number | string)[]])[];
}

function LabTable({ heads, rows }: LabTableProps) {
  return (
    <table>
      <thead>
        <tr>
          <th>lab</th>
          <NumberHeads names={heads} />
        </tr>
      </thead>
      <tbody>
        {rows.map(([lab, ...values]) => (
          <tr>
            <th scope="row">{lab}</th>
            <NumberCells values={values} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}
