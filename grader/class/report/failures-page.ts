/** The page with all failures of a submission. The cells of a class report link to it. */

import type { FailureDetails } from '../../report/failure-text.ts';
import { failureReport, type Painter } from '../../report/terminal.ts';
import { htmlText, page } from './html.ts';

export const FAILURES_PAGE = 'failures.html';

const plain: Painter = (_, text) => text;

export interface FailuresPage {
  /** The name of the submission. */
  readonly id: string;
  /** The reason why the submission cannot be graded, or `null`. */
  readonly problem: string | null;
  readonly failures: readonly (Omit<FailureDetails, 'picture'> & {
    /** A recorded run that probably failed for the same reason; `null` if there is none. */
    readonly recording: RecordingLinks | null;
  })[];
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
  const sections = failures.map(({ recording, ...failure }) => {
    const [heading = '', ...lines] = failureReport(failure, plain);
    return [
      `<section id="${htmlText(failure.scenario.id)}"><h2>${htmlText(heading)}</h2>`,
      `<pre tabindex="0">${htmlText(lines.join('\n'))}</pre>`,
      `<p>${recordingHtml(recording, failure.scenario.id)}</p>`,
      '</section>',
    ].join('\n');
  });
  const files = ['staff.txt', 'student.txt', 'after.txt'].map(
    (name) => `<a href="${name}">${name}</a>`,
  );
  return page(id, [
    `<nav><a href="../../report.html">class report</a> ${files.join(' ')}</nav>`,
    problem === null ? '' : `<p>This submission cannot be graded: ${htmlText(problem)}</p>`,
    ...sections,
    failures.length === 0 && problem === null ? '<p>All scenarios passed.</p>' : '',
  ]);
}

function recordingHtml(recording: RecordingLinks | null, id: string): string {
  if (recording === null) return 'This run was not recorded. The command above records it.';
  const { scenario, trace, picture } = recording;
  const run =
    scenario === id ? 'this run' : `a run of ${scenario} that probably has the same cause`;
  return `<a href="${htmlText(picture)}">picture of ${htmlText(run)}</a> <a href="${htmlText(trace)}">trace</a>`;
}
