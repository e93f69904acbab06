/**
 * Up to release 0.16.0, a results folder had no `reports.json`. Its reports are only in finished texts, such as
 * `student.txt`, and in `failures.html`. They keep their words, except those that a course file has made false.
 */

import { AUDIENCES, type Audience } from '../../grade/formats/audience.ts';
import type { Grade } from '../../run/points.ts';
import { distinct, failuresOf } from '../../run/report/failures.ts';
import type { StoredReports } from '../feedback/stored-reports.ts';

const NOTE_LABEL = 'Note: ';
/** The heading of a report, as in `2A.3 many-elections: `. The group is the id of the scenario. */
const HEADING = /^(\w+\.\w+) \S+: /;
/** The lab whose scenarios were exercises in TLA+. */
const LAB_OF_EXERCISES = '2S';

/** Cuts the reports and the notes out of the texts. */
export function reportsInTexts(
  grade: Grade,
  readText: (audience: Audience) => string,
): StoredReports {
  // A paragraph is a line, and the indented or empty lines after it.
  const paragraphsFor = (audience: Audience): string[] =>
    readText(audience)
      .split(/\n(?=\S)/)
      .map((paragraph) => paragraph.trimEnd());
  const finished = AUDIENCES.flatMap((audience) =>
    paragraphsFor(audience).flatMap((text) => {
      const [, scenario] = HEADING.exec(text) ?? [];
      return scenario === undefined ? [] : { audience, scenario, text };
    }),
  );
  // All audiences got the same notes.
  const notes = paragraphsFor('student')
    .filter((text) => text.startsWith(NOTE_LABEL))
    .map((text) => text.slice(NOTE_LABEL.length));
  const exercises = grade.labs.find(({ id }) => id === LAB_OF_EXERCISES)?.scenarios ?? [];
  const scenarios = Object.fromEntries(
    exercises.map(({ id }) => [id, { story: '', isExercise: true }]),
  );
  return { notes, scenarios, runs: [], finished };
}

/** The points in `It costs this seed's share of the scenario's 21.9 points.` A line can end at each space. */
const POINTS_OF_SCENARIO = /(?<=share\s+of\s+the\s+scenario's\s+)[\d.]+(\s+point)s?/;
/**
 * The last sentence of a report, such as `2 more scenarios fail with commit-rule: 2B.4, 2B.5.` The groups are the number,
 * and the first ids.
 */
const OTHER_SCENARIOS = /\n {2}(\d+) more scenarios? fails? with [^:]+:([\s\w.,…]+)$/;

/** Gives a finished report the present points. If it counts another scenario that is now dropped, that sentence goes. */
export function updateFinishedReport(text: string, scenario: string, { labs }: Grade): string {
  const scenarios = labs.flatMap((lab) => lab.scenarios);
  const points = scenarios.find(({ id }) => id === scenario)?.points ?? 0;
  const alike = distinct(failuresOf(scenarios))
    .map((failure) => [failure.scenario.id, ...failure.others])
    .find((ids) => ids.includes(scenario));
  return text
    .replace(POINTS_OF_SCENARIO, `${points}$1${points === 1 ? '' : 's'}`)
    .replace(OTHER_SCENARIOS, (sentence, count: string, list: string) => {
      const named = list.match(/\w+\.\w+/g) ?? [];
      const isEachCounting = named.every((id) => scenarios.some((one) => one.id === id));
      const isCountRight = named.length === Number(count) || alike?.length === Number(count) + 1;
      return isEachCounting && isCountRight ? sentence : '';
    });
}

/** The report on one scenario in `failures.html`. The group is its id. */
const SECTION = /<section id="(\w+\.\w+)"[^>]*>.*?<\/section>/gs;

/** Gives the reports of a stored `failures.html` the present points, and removes those that no longer count. */
export function updateFinishedPage(page: string, grade: Grade): string {
  const counting = new Set(grade.labs.flatMap((lab) => lab.scenarios).map(({ id }) => id));
  return page.replace(SECTION, (section, id: string) =>
    counting.has(id) ? updateFinishedReport(section, id, grade) : '',
  );
}
