/**
 * The summary of a course file that `course check` prints: points, due dates, the late policy and gradebook columns.
 */

import { plainly } from '../../base/text/visible.ts';
import type {
  Course,
  CourseColumn,
  CourseLab,
  CourseLatePolicy,
} from '../../grade/course/course.ts';
import { NO_LAST_DAY } from '../../grade/course/read-late.ts';
import type { Lab } from '../../run/lab.ts';
import { SAFETY_CAP } from '../../run/points.ts';
import type { Scenario } from '../../run/scenario.ts';
import { counted } from '../common/terminal.ts';

/**
 * Returns the lines of the summary.
 *
 * @param labs - The labs that count, with the course's points and private scenarios.
 */
export function overview(course: Course, labs: readonly Lab[]): readonly string[] {
  const all = labs.flatMap(({ scenarios }) => scenarios);
  return [
    ...course.labs.flatMap((rules) =>
      labs.filter(({ id }) => id === rules.id).flatMap((lab) => labLines(lab, rules)),
    ),
    `Total: ${pointsOf(all)}`,
    ...(course.languages.length === 0 ? [] : [`Language: ${course.languages.join(' or ')}`]),
    `Safety cap: ${course.safetyCap ?? SAFETY_CAP}% of a lab's points`,
    `Late: ${lateText(course.late)}`,
    ...course.columns.map(columnLine),
    ...(course.corrections === undefined ? [] : [`Corrections: ${course.corrections}`]),
  ].map(plainly);
}

/** A line with a lab's points, and then lines for the scenarios that the course adds, weights or drops. */
function labLines({ id, title, scenarios }: Lab, rules: CourseLab): readonly string[] {
  const weights = new Map(
    Object.entries(rules.weights).map(([scenarioId, weight]) => [scenarioId.toUpperCase(), weight]),
  );
  const due = rules.due === null ? '' : `, due ${rules.due}`;
  const changed = scenarios.flatMap((scenario) => {
    const weight = weights.get(scenario.id);
    const facts = [
      ...(scenario.isPrivate ? ['private'] : []),
      ...(weight === undefined ? [] : [`weight ${weight}`]),
    ];
    const line = `  ${scenario.id} ${scenario.name}: ${[...facts, pointsOf([scenario])].join(', ')}`;
    return facts.length === 0 ? [] : [line];
  });
  const count = scenarios.filter(({ isDropped }) => !isDropped).length;
  // A dropped scenario stays in the lab, without points, if other scenarios depend on it.
  const stillRun = scenarios.filter(({ isDropped }) => isDropped);
  return [
    `Lab ${id} ${title}: ${pointsOf(scenarios)} in ${counted(count, 'scenario')}${due}`,
    ...changed,
    ...(rules.drop.length === 0 ? [] : [`  Dropped: ${rules.drop.join(', ')}`]),
    ...stillRun.map(
      (dropped) => `  ${dropped.id} is still run. If it fails, others can be "not judged".`,
    ),
  ];
}

function pointsOf(scenarios: readonly Scenario[]): string {
  // Adding whole tenths avoids rounding errors.
  const tenths = scenarios.reduce((sum, { points }) => sum + Math.round(10 * points), 0);
  return counted(tenths / 10, 'point');
}

function lateText(late: CourseLatePolicy | null): string {
  if (late === null) return 'no deduction';
  const { percentPerDay, graceMinutes, freeDays, daysMax, budgetDays, extensions = {} } = late;
  const extended = Object.keys(extensions).length;
  const share = late.of === 'possible' ? ' of the possible points' : '';
  return [
    ...(late.by === 'platform' ? ['the platform deducts'] : []),
    ...(late.by && percentPerDay === 0 ? [] : [`${percentPerDay}%${share} per day`]),
    ...(graceMinutes === 0 ? [] : [`${counted(graceMinutes, 'minute')} of grace`]),
    ...(freeDays === 0 ? [] : [counted(freeDays, 'free day')]),
    ...(budgetDays === undefined ? [] : [`a budget of ${counted(budgetDays, 'day')}`]),
    ...(daysMax === NO_LAST_DAY
      ? []
      : [`${late.by ? 'no uploads' : 'no points'} after ${counted(daysMax, 'day')}`]),
    ...(extended === 0 ? [] : [counted(extended, 'extension')]),
  ].join(', ');
}

function columnLine({ column, labs, points, extraCredit }: CourseColumn): string {
  const extra = extraCredit ? `, with ${extraCredit.join(' + ')} as extra credit` : '';
  const scale = points === null ? "the points in the platform's export" : counted(points, 'point');
  return `Gradebook column "${column}": ${labs.join(' + ')}, scaled to ${scale}${extra}`;
}
