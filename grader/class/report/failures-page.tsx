/** The page with all failures of a submission. The cells of a class report link to it. */
import type { FailureDetails } from '../../run/report/failure-text.ts';
import { failureReport, type Painter } from '../../run/report/terminal.ts';
import { Separated } from './elements.tsx';
import { renderPage } from './page.tsx';

const plain: Painter = (_, text) => text;

export const WHERE_TO_REPLAY =
  'Run the commands in the results folder, or put its path before submissions/.';

export interface FailuresPage {
  /** The name of the submission. */
  readonly id: string;
  /** The reason why the submission cannot be graded, or `null`. */
  readonly problem: string | null;
  readonly failures: readonly ListedFailure[];
}

interface ListedFailure extends Omit<FailureDetails, 'picture'> {
  /** A recorded run that probably failed for the same reason; `null` if there is none. */
  readonly recording: RecordingLinks | null;
}

interface RecordingLinks {
  /** The id of its scenario. */
  readonly scenario: string;
  /** The file with the trace. */
  readonly trace: string;
  /** The page with the picture of the run. */
  readonly picture: string;
}

export function failuresPage({ id, problem, failures }: FailuresPage): string {
  return renderPage(
    id,
    <>
      <nav>
        <Separated by=" ">
          <a href="../../report.html">class report</a>
          {['staff.txt', 'student.txt', 'after.txt'].map((name) => (
            <a href={name}>{name}</a>
          ))}
        </Separated>
      </nav>
      {problem !== null && <p>This submission cannot be graded: {problem}</p>}
      {failures.length > 0 && <p id="where">{WHERE_TO_REPLAY}</p>}
      {failures.map((failure) => (
        <FailureSection {...failure} />
      ))}
      {failures.length === 0 && problem === null && <p>All scenarios passed.</p>}
    </>,
  );
}

function FailureSection({ recording, ...failure }: ListedFailure) {
  const [heading = '', ...lines] = failureReport(failure, plain);
  const { id } = failure.scenario;
  return (
    <section id={id}>
      <h2>{heading}</h2>
      <pre tabindex={0}>{lines.join('\n')}</pre>
      {recording === null ? (
        <p>This run was not recorded. The command above records it.</p>
      ) : (
        <Recording {...recording} failed={id} />
      )}
    </section>
  );
}

function Recording({
  scenario,
  trace,
  picture,
  failed,
}: RecordingLinks & { readonly failed: string }) {
  const run =
    scenario === failed ? 'this run' : `a run of ${scenario} that probably has the same cause`;
  return (
    <p>
      <a href={picture}>picture of {run}</a> <a href={trace}>trace</a>
    </p>
  );
}
