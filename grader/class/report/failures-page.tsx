/** The page with all failures of a submission. The cells of a class report link to it. */

import { capitalized, counted } from '../../base/text/words.ts';
import { keepsPoints, type LabGrade, type ScenarioGrade } from '../../run/points.ts';
import { MARGIN, type ReportLine } from '../../run/report/block-lines.ts';
import type { FailureDetails } from '../../run/report/failure-text.ts';
import { GRADE_COMMAND } from '../../run/report/replay-hint.ts';
import { failureHeading, wrappedReport } from '../../run/report/terminal.ts';
import { Separated } from './elements.tsx';
import { renderPage } from './page.tsx';
import { hasPassedAll } from './report-data.ts';

export const WHERE_TO_REPLAY =
  'Run the commands in the results folder, or put its path before submissions/.';

/** Puts the path of the results folder into the replay commands, if the page is a file on this machine. */
const REPLAY_SCRIPT = `
const where = document.querySelector('#where');
if (where !== null && location.protocol === 'file:' && location.host === '') {
  const path = decodeURIComponent(new URL('../..', location).pathname).replace(/^\\/(?=\\w:)/, '');
  const quoted = (word) => /^[\\w./:-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\\\''") + "'";
  for (const gap of document.querySelectorAll('.results-folder')) gap.textContent = quoted(path);
  where.hidden = true;
}
`;

/** Lets the link to the class report return to the view that the user has left there. A picture passes the view back. */
const RETURN_SCRIPT = `
const view = new URLSearchParams(location.search).get('report');
if (view) {
  document.querySelector('nav a').hash = view;
  for (const link of document.querySelectorAll('a[href*="?submission="]'))
    link.search += '&' + new URLSearchParams({ report: view });
}
`;

export interface FailuresPage {
  /** The name of the submission. */
  readonly id: string;
  /** The reason why the submission cannot be graded, or `null`. */
  readonly problem: string | null;
  readonly labs: readonly LabGrade[];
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

export function failuresPage({ id, problem, labs, failures }: FailuresPage): string {
  const reported = new Set(failures.map(({ scenario }) => scenario.id));
  const scenarios = labs.flatMap((lab) => lab.scenarios);
  const withoutReport = scenarios.filter(
    (one) => one.verdict !== 'passed' && !reported.has(one.id),
  );
  return renderPage(
    id,
    <>
      <nav>
        <Separated by=" ">
          <a href={`../../report.html#${new URLSearchParams({ row: `submission/${id}` })}`}>
            class report
          </a>
          {['staff.txt', 'student.txt', 'after.txt'].map((name) => (
            <a href={name}>{name}</a>
          ))}
        </Separated>
      </nav>
      <p>{problem === null ? summarize(labs) : `This submission cannot be graded: ${problem}`}</p>
      {problem === null && <WithoutReport scenarios={withoutReport} />}
      {failures.length > 0 && <p id="where">{WHERE_TO_REPLAY}</p>}
      {failures.map((failure) => (
        <FailureSection {...failure} submission={id} />
      ))}
    </>,
    REPLAY_SCRIPT + RETURN_SCRIPT,
  );
}

/** Counts the verdicts. */
function summarize(labs: readonly LabGrade[]): string {
  if (hasPassedAll(labs)) return 'All scenarios passed.';
  const scenarios = labs.flatMap((lab) => lab.scenarios);
  const passed = scenarios.filter(({ verdict }) => verdict === 'passed').length;
  const habits = scenarios.filter(keepsPoints).length;
  const kept = habits === 0 ? '' : ` Another ${habits} broke only a harmless rule.`;
  return `${passed} of ${counted(scenarios.length, 'scenario')} passed.${kept}`;
}

/** Lists the scenarios that did not pass and have no run to show, by their cause. */
function WithoutReport({ scenarios }: { readonly scenarios: readonly ScenarioGrade[] }) {
  const byCause = new Map<string, readonly ScenarioGrade[]>();
  for (const scenario of scenarios) {
    const cause = describeCause(scenario);
    byCause.set(cause, [...(byCause.get(cause) ?? []), scenario]);
  }
  return (
    <>
      {[...byCause].map(([cause, all]) => (
        <section>
          <h2>{cause}</h2>
          <p>
            {all.every(({ earned }) => earned === 0) ? 'Earned nothing: ' : 'Did not pass: '}
            <Separated by=", ">
              {all.map(({ id, name }) => (
                <span id={id} tabindex={-1}>
                  {id} {name}
                </span>
              ))}
            </Separated>
          </p>
        </section>
      ))}
    </>
  );
}

function describeCause({ verdict, failure, failedBasis }: ScenarioGrade): string {
  if (verdict === 'not judged' && failedBasis !== undefined)
    return `Not judged, because ${failedBasis} did not pass`;
  return `${capitalized(verdict)}${failure?.text ? `: ${failure.text}` : ''}`;
}

function FailureSection({
  recording,
  submission,
  ...failure
}: ListedFailure & { readonly submission: string }) {
  const { id } = failure.scenario;
  return (
    <section id={id} tabindex={-1}>
      <h2>{failureHeading(failure)}</h2>
      <pre tabindex={0}>
        <Separated by={'\n'}>
          {wrappedReport(failure).map((line) => (
            <Line {...line} />
          ))}
        </Separated>
      </pre>
      {recording === null ? (
        <p>This run was not recorded. The command above records it.</p>
      ) : (
        <Recording {...recording} failed={id} submission={submission} />
      )}
    </section>
  );
}

/** Draws a line of a report. A command has a gap before its folder, which the script fills. */
function Line({ text, style }: ReportLine) {
  if (style !== 'command') return <>{text && MARGIN + text}</>;
  const folderAt = `${MARGIN}${GRADE_COMMAND} `.length;
  return (
    <>
      {MARGIN + text.slice(0, folderAt)}
      <span class="results-folder" />
      {text.slice(folderAt)}
    </>
  );
}

function Recording({
  scenario,
  trace,
  picture,
  failed,
  submission,
}: RecordingLinks & { readonly failed: string; readonly submission: string }) {
  const run =
    scenario === failed ? 'this run' : `a run of ${scenario} that probably has the same cause`;
  return (
    <p>
      <a href={`${picture}?${new URLSearchParams({ submission, scenario: failed })}`}>
        picture of {run}
      </a>{' '}
      <a href={trace}>trace</a>
    </p>
  );
}
