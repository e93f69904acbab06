/** The figures of a class: points by lab, the spread of grades, and the hardest scenarios. */

import { sum } from '../../base/sum.ts';
import { labOf } from '../../grade/formats/results.ts';
import { keepsPoints, type ScenarioGrade } from '../../run/points.ts';
import type { StoredSubmission } from '../directory.ts';
import { labsOf, shareInPercent } from './report-data.ts';

/** Returns the points of each lab, and what the class earned. */
export function pointsByLab(all: readonly StoredSubmission[]): readonly LabFigures[] {
  return labsOf(all).map(({ id, title, points }) => {
    const earned = all.map(({ results }) => labOf(results, id)?.earned ?? 0);
    return { name: `${id} ${title}`, points, ...figuresOf(earned, points) };
  });
}

interface LabFigures extends ClassFigures {
  readonly name: string;
  readonly points: number;
}

interface ClassFigures {
  readonly mean: number;
  readonly median: number;
  /** The number of submissions with all points. */
  readonly full: number;
}

/** The share of all points that a submission has earned, in percent and not rounded. */
function exactPercentOf({ results: { earned, points } }: StoredSubmission): number {
  return points === 0 ? 0 : 100 * (earned / points);
}

/** Returns the figures of all labs together, as shares of all points. */
export function totalFigures(all: readonly StoredSubmission[]): ClassFigures {
  return figuresOf(all.map(exactPercentOf), 100);
}

function figuresOf(earned: readonly number[], points: number): ClassFigures {
  const full = earned.filter((one) => one > 0 && one >= points).length;
  return { mean: mean(earned), median: median(earned), full };
}

/** Returns the number of submissions in each range of grades. */
export function histogram(all: readonly StoredSubmission[]): readonly GradeRange[] {
  const percents = all.map(exactPercentOf);
  return RANGES.map(([from, to, name]) => {
    const count = percents.filter((percent) => percent >= from && percent < to).length;
    return { name, count, percent: Math.round((100 * count) / Math.max(1, all.length)) };
  });
}

interface GradeRange {
  readonly name: string;
  readonly count: number;
  /** The count as a share of the class. */
  readonly percent: number;
}

const RANGES: readonly (readonly [from: number, to: number, name: string])[] = [
  [100, Infinity, '100 %'],
  [90, 100, '90 to under 100 %'],
  [75, 90, '75 to under 90 %'],
  [50, 75, '50 to under 75 %'],
  [25, 50, '25 to under 50 %'],
  [0, 25, 'under 25 %'],
];

/** Returns the scenarios that some submission did not pass, hardest first. */
export function hardestScenarios(all: readonly StoredSubmission[]): readonly PassRate[] {
  return labsOf(all)
    .flatMap((lab) => lab.scenarios)
    .map(({ id, name, title }) => {
      const passes = passesIn(id, all);
      return { id, name, title, passes, percent: shareInPercent(passes, all.length) };
    })
    .filter(({ percent }) => percent < 100)
    .sort((one, other) => one.passes - other.passes);
}

interface PassRate extends Pick<ScenarioGrade, 'id' | 'name' | 'title'> {
  readonly passes: number;
  readonly percent: number;
}

/** Returns the grade of each submission in a scenario. */
export function gradesIn(
  scenario: string,
  all: readonly StoredSubmission[],
): readonly (ScenarioGrade | undefined)[] {
  return all.map(({ results }) =>
    results.labs.map((lab) => lab.scenarios.find(({ id }) => id === scenario)).find(Boolean),
  );
}

/** Returns the number of submissions that passed a scenario. */
export function passesIn(scenario: string, all: readonly StoredSubmission[]): number {
  const passes = knownPasses.get(all) ?? countPasses(all);
  knownPasses.set(all, passes);
  return passes.get(scenario) ?? 0;
}

const knownPasses = new WeakMap<readonly StoredSubmission[], ReadonlyMap<string, number>>();

function countPasses(all: readonly StoredSubmission[]): ReadonlyMap<string, number> {
  const passes = new Map<string, number>();
  for (const { results } of all) {
    for (const one of results.labs.flatMap(({ scenarios }) => scenarios)) {
      const { id, verdict } = one;
      if (verdict === 'passed' || keepsPoints(one)) passes.set(id, (passes.get(id) ?? 0) + 1);
    }
  }
  return passes;
}

/** The mean, rounded to one decimal place; 0 without numbers. */
function mean(numbers: readonly number[]): number {
  const tenths = (10 * sum(numbers)) / Math.max(1, numbers.length);
  // Floating point can turn 137.5 into 137.49999999999997, which would be rounded down.
  return Math.round(Number(tenths.toPrecision(12))) / 10;
}

export function median(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((one, other) => one - other);
  // The middle number, or the two middle ones if their count is even. `>> 1` halves, and rounds down.
  const middle = sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1);
  return mean(middle);
}
