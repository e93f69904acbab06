/** Compares two gradings of a class, and explains every grade that differs. */

import { visible } from '../base/text/visible.ts';
import { labOf } from '../grade/formats/results.ts';
import { unplayable } from '../grade/formats/test-result.ts';
import type { LabGrade, ScenarioGrade } from '../run/points.ts';
import { lossesOf } from '../run/report/losses.ts';
import type { StoredSubmission } from './directory.ts';
import { differences, type Manifest } from './manifest.ts';

export interface Grading {
  /** The name that the explanations use for this grading. */
  readonly name: string;
  readonly manifest: Manifest;
  readonly all: readonly StoredSubmission[];
  /** The names of the submissions that wait for a grade. */
  readonly ungraded?: readonly string[];
}

/** Returns the explanations, and the number of grades that changed. */
export function compare(
  before: Grading,
  after: Grading,
): { readonly moved: number; readonly lines: readonly string[] } {
  // The field `regrade` only says whether grades were reused, so it is not compared.
  const settings = differences(
    { ...before.manifest, regrade: null },
    { ...after.manifest, regrade: null },
  );
  const lines = settings.length === 0 ? [] : [`Different settings: ${settings.join('; ')}.`];
  // The loop removes each submission that both gradings have. The rest is only in `after`.
  const others = new Map(after.all.map((stored) => [stored.id, stored]));
  const isSameKit = before.manifest.kitHash === after.manifest.kitHash;
  const absence = (id: string, present: Grading, absent: Grading): string =>
    absent.ungraded?.includes(id)
      ? `${id} has a grade in ${present.name}, but is not graded in ${absent.name}.`
      : `${id} is only in ${present.name}.`;
  let moved = 0;
  for (const one of before.all) {
    const other = others.get(one.id);
    others.delete(one.id);
    const changes =
      other === undefined ? [absence(one.id, before, after)] : changesOf(one, other, isSameKit);
    if (other === undefined || labPoints(one) !== labPoints(other)) moved += 1;
    lines.push(...changes);
  }
  for (const id of others.keys()) lines.push(absence(id, after, before));
  lines.push(`Unchanged grades: ${before.all.length - moved}. Changed: ${moved + others.size}.`);
  return { moved: moved + others.size, lines: lines.map(visible) };
}

/**
 * Returns the points of each lab as a text to compare. Only these decide whether a grade has changed: under a cap, the
 * points of a scenario can change while those of the lab stay the same.
 */
function labPoints({ results }: StoredSubmission): string {
  return results.labs.map(({ id, earned, points }) => `${id} ${earned}/${points}`).join();
}

/** Returns a line with the totals, and a line for each scenario whose points have changed. */
function changesOf(one: StoredSubmission, other: StoredSubmission, isSameKit: boolean): string[] {
  const labs = [...one.results.labs, ...other.results.labs].map(({ id }) => id);
  const changes = [...new Set(labs)].flatMap((id) =>
    changesOfLab(labOf(one.results, id), labOf(other.results, id)),
  );
  if (changes.length === 0) return [];
  const cause = causeOf(one.hash === other.hash, isSameKit);
  const head = `${one.id}: ${one.results.earned} of ${one.results.points} → ${other.results.earned} of ${other.results.points} points; ${cause}`;
  const problems = [
    ...problemOf('could not be graded before', one),
    ...problemOf('cannot be graded now', other),
  ];
  return [head, ...(problems.length > 0 ? problems : changes).map((line) => `  ${line}`)];
}

/**
 * Says whether the code or the kit differs between the gradings. The code is compared by a hash of the files that the
 * kit chose to grade. So with another kit, another hash does not prove that the student changed anything.
 */
function causeOf(isSameCode: boolean, isSameKit: boolean): string {
  if (isSameKit) return isSameCode ? 'the same code' : 'the code has changed';
  return isSameCode
    ? 'the same code, but the kit has changed'
    : 'the kit has changed, and it found other files or other contents';
}

/** Returns a line with the reason why the submission cannot be played, if there is one. */
function problemOf(heading: string, { results }: StoredSubmission): readonly string[] {
  const [reason = ''] = (unplayable(results) ?? '').split('\n');
  return reason === '' ? [] : [`${heading}: ${reason}`];
}

/** Returns a line for each scenario whose points differ, and a line each if the deduction or the cap differs. */
function changesOfLab(one: LabGrade | undefined, other: LabGrade | undefined): string[] {
  if (one === undefined || other === undefined) {
    return [`lab ${(one ?? other)?.id} was graded only ${one === undefined ? 'now' : 'before'}`];
  }
  const ids = new Set([...one.scenarios, ...other.scenarios].map(({ id }) => id));
  const scenarioOf = (lab: LabGrade, wanted: string): ScenarioGrade | undefined =>
    lab.scenarios.find(({ id }) => id === wanted);
  const lossChanges = (['deduction', 'cap'] as const).flatMap((kind) => {
    const both = [one, other].map((lab) => lossesOf(lab).find((loss) => loss.kind === kind));
    const texts = both.map((loss) => loss?.text ?? `no ${kind}.`);
    return both[0]?.points === both[1]?.points ? [] : `lab ${one.id}: ${texts.join(' → ')}`;
  });
  return [
    ...[...ids].flatMap((id) => changeOf(id, scenarioOf(one, id), scenarioOf(other, id))),
    ...lossChanges,
  ];
}

/** Returns a line if the points of a scenario differ between the gradings. */
function changeOf(
  id: string,
  one: ScenarioGrade | undefined,
  other: ScenarioGrade | undefined,
): string[] {
  const either = other ?? one;
  // A scenario that the course has dropped has 0 points, and is in a grade only if it fails. So it may have run in both
  // gradings, although only one has it.
  if ((one === undefined || other === undefined) && either?.points !== 0) {
    return [`${id} was run only ${one === undefined ? 'now' : 'before'}`];
  }
  if (one?.earned === other?.earned && one?.points === other?.points) return [];
  return [`${id} ${either?.name}: ${summary(one)} → ${summary(other)}`];
}

function summary(scenario: ScenarioGrade | undefined): string {
  if (scenario === undefined) return 'not in the grade';
  const { earned, points, passed, seeds } = scenario;
  const run = scenario.violation ?? scenario.failure;
  const why =
    run === null ? 'passed' : `${run.rule?.id ?? run.verdict}, seed ${run.seed}: ${run.text}`;
  return `${earned}/${points} (${passed}/${seeds} seeds, ${why})`;
}
