/**
 * The parts of a class report that a teacher shows in class: the hardest scenarios, and common mistakes. They name
 * nobody.
 */

import { counted } from '../../report/words.ts';
import type { StoredSubmission } from '../directory.ts';
import { type FailureGroup, type FailureReason, failureGroups } from './failure-groups.ts';
import { htmlText } from './html.ts';
import { labsOf } from './report-data.ts';

const HARDEST = 10;

/** @param played - The submissions that can run. The others say nothing about a scenario's difficulty. */
export function hardest(played: readonly StoredSubmission[]): string[] {
  const rows = labsOf(played)
    .flatMap((lab) => lab.scenarios)
    .map(({ id, name, title }) => {
      const passed = played.filter(({ results }) =>
        results.labs.some((lab) =>
          lab.scenarios.some((one) => one.id === id && one.verdict === 'passed'),
        ),
      );
      return { id, name, title, percent: Math.round((100 * passed.length) / played.length) };
    })
    .filter(({ percent }) => percent < 100)
    .sort((one, other) => one.percent - other.percent)
    .slice(0, HARDEST)
    .map(({ id, name, title, percent }) => {
      const link = `<a href="#${htmlText(id)}">${htmlText(`${id} ${name}`)}</a>`;
      return `<tr><th scope="row">${link}<td class="n bar" style="--part-of-all:${percent}%">${percent} %<td>${htmlText(title)}`;
    });
  return [
    '<h2 id="hardest">The hardest scenarios</h2>',
    rows.length === 0
      ? '<p>Everybody passed all scenarios. Submissions that need attention are left out.</p>'
      : '<table><thead><tr><th>scenario<th class="n">passed by<th>what happens</thead>',
    ...rows,
    rows.length === 0 ? '' : '</table>',
  ];
}

export function mistakes(all: readonly StoredSubmission[]): string[] {
  const groups = failureGroups(all);
  const scenarios = labsOf(all).flatMap((lab) => lab.scenarios);
  const titles: Titles = new Map(scenarios.map(({ id, title }) => [id, title]));
  const labs = labsOf(all).filter(({ id }) => groups.some(({ lab }) => lab === id));
  return [
    '<h2 id="mistakes">Mistakes</h2>',
    labs.length === 0
      ? '<p>Nobody failed a scenario.</p>'
      : '<p>This part names nobody, so you can show it in class. Mistakes made by the same students are grouped, because they often have one cause.</p>',
    ...labs.flatMap(({ id, title }) => {
      const ofLab = groups.filter(({ lab }) => lab === id);
      const common = ofLab.filter(({ members }) => members.size > 1);
      const single = ofLab.filter(({ members }) => members.size === 1);
      return [
        `<h3>${htmlText(`Lab ${id} ${title}`)}</h3>`,
        ...list(common, titles),
        ...(single.length === 0
          ? []
          : [
              `<details><summary>Only one submission each: ${single.length}</summary>`,
              ...list(single, titles),
              '</details>',
            ]),
      ];
    }),
  ];
}

/** The titles of scenarios by their ids. */
type Titles = ReadonlyMap<string, string>;

function list(groups: readonly FailureGroup[], titles: Titles): string[] {
  const items = groups.map(({ members, reasons }) => {
    const texts = reasons.map((reason) => reasonHtml(reason, titles));
    return `<li><b>${counted(members.size, 'student')}</b><div>${texts.join('<br>')}</div>`;
  });
  return ['<ul class="plain">', ...items, '</ul>'];
}

const SCENARIOS_SHOWN = 6;

function reasonHtml(
  { name, sentence, handlers, scenarios }: FailureReason,
  titles: Titles,
): string {
  const places = [...handlers].map((handler) => `<code>${htmlText(handler)}</code>`);
  const where = places.length === 0 ? '' : ` in ${places.join(', ')}`;
  // If no rule was broken and only one scenario failed, its title says what was expected.
  const [first = '', ...others] = scenarios;
  const title = sentence === '' && others.length === 0 ? titles.get(first) : undefined;
  const expected = title === undefined ? '' : `. Expected: ${htmlText(title)}.`;
  const rule = sentence === '' ? expected : `: ${htmlText(sentence)}`;
  const links = [...scenarios]
    .slice(0, SCENARIOS_SHOWN)
    .map((id) => `<a href="#${htmlText(id)}">${htmlText(id)}</a>`);
  const rest = scenarios.size - links.length;
  const more = rest === 0 ? '' : ` and ${rest} more`;
  return `<strong>${htmlText(name)}</strong>${where}${rule} <span class="quiet">${links.join(' ')}${more}</span>`;
}
