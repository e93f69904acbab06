/** The heat map of a class: the verdict of each submission in each scenario. */
import type { ScenarioGrade } from '../../run/points.ts';
import type { Verdict } from '../../run/verdict.ts';
import type { StoredSubmission } from '../directory.ts';
import { FAILURES_PAGE } from './failures-page.ts';
import { htmlText, submissionLink } from './html.ts';
import { labsOf, nameOf } from './report-data.ts';

/** Returns a table with a row for each scenario and a column for each submission. */
export function heatMap(all: readonly StoredSubmission[]): string[] {
  const heads = all.map((one) => `<th>${submissionLink(one.id, FAILURES_PAGE, nameOf(one))}`);
  const scenarios = all.map(({ id, results }) => {
    const byId = new Map(
      results.labs.flatMap((lab) => lab.scenarios).map((scenario) => [scenario.id, scenario]),
    );
    return { id, byId };
  });
  const rows = labsOf(all).flatMap((lab) => [
    `<tr><th class="lab">${htmlText(`Lab ${lab.id} ${lab.title}`)}`,
    ...lab.scenarios.map(({ id, name }) => {
      const grades = scenarios.map(({ byId }) => byId.get(id));
      const passed = grades.filter((one) => one?.verdict === 'passed').length;
      const cells = grades.map((grade, at) => cell(grade, scenarios[at]?.id ?? ''));
      const head = `<th scope="row">${htmlText(id)} <span>${htmlText(name)}</span><td class="n">${passed}`;
      return `<tr id="${htmlText(id)}">${head}${cells.join('')}`;
    }),
  ]);
  const key = KEY.map(
    ([letter, color, text]) => `<span><b class="${color}">${letter || '&nbsp;'}</b> ${text}</span>`,
  );
  return [
    '<h2 id="scenarios">Scenarios</h2>',
    '<p>Each failed cell links to the failure and its seeds, with either a recording of a similar run or the command to record one. Submissions that need attention are left out.</p>',
    `<p class="key">${key.join(' ')}</p>`,
    '<div class="wide" tabindex="0"><table class="map">',
    `<thead><tr><th>scenario<th>passed${heads.join('')}</thead><tbody>`,
    ...rows,
    '</tbody></table></div>',
  ];
}

/** A CSS class defined in html.ts. */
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

/** A passed cell shows only its color, but a screen reader reads its text. */
function cell(scenario: ScenarioGrade | undefined, id: string): string {
  if (scenario === undefined) return '<td>';
  const [letter, color] = CELLS[scenario.verdict];
  if (letter === '') return '<td class="pass">passed';
  const { passed, seeds, failure } = scenario;
  const title = `${failure?.rule?.id ?? scenario.verdict}, ${passed} of ${seeds} seeds passed`;
  const link = submissionLink(id, `${FAILURES_PAGE}#${scenario.id}`, letter);
  const titled = link.replace('<a ', `<a title="${htmlText(title)}" `);
  return `<td class="${passed > 0 ? 'part' : color}">${titled}`;
}
