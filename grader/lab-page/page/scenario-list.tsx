/** The scenarios with their verdicts and points. A click shows the result of one. */

import { visible } from '../../base/text/visible.ts';
import { gradesOf, isPassed, type LabResults, labGradeOf } from '../../practice/round/results.ts';
import type { Lab } from '../../run/lab.ts';
import { briefly } from '../../run/report/terminal.ts';
import type { BenchProps } from './workbench.ts';

export const MARKS = { passed: '✓', failed: '✗', habit: '!', open: '○' } as const;

/**
 * Chooses the mark for a scenario, or for a step or a lab with several. `habit` means that all failures are excused
 * runs, which broke only harmless rules. `open` means that nothing has failed, but not all has passed: a scenario has
 * not run yet, is not judged, or has reached a function that the student has not written yet.
 */
export function standingOf(
  part: Pick<Lab, 'scenarios'>,
  results: LabResults | null,
): keyof typeof MARKS {
  if (results === null) return 'open';
  if (isPassed(part, results)) return 'passed';
  const noFailures = ['passed', 'not written yet', 'not judged'];
  const failed = gradesOf(part, results).filter(({ verdict }) => !noFailures.includes(verdict));
  if (failed.length === 0) return 'open';
  return failed.every(({ failure }) => failure?.isExcused) ? 'habit' : 'failed';
}

export function ScenarioList({ bench, scenarios }: BenchProps & Pick<Lab, 'scenarios'>) {
  const results = bench.results.value;
  const scored = results === null ? [] : labGradeOf(bench.lab.value, results).scenarios;
  return (
    <ul class="scenarios">
      {scenarios.map((scenario) => {
        const { id, title, points } = scenario;
        const grade = results?.grades.get(id);
        // `failedBasis` is a basic scenario that this one builds on, and that has failed.
        const { earned = 0, failedBasis } = scored.find((one) => one.id === id) ?? {};
        const standing = standingOf({ scenarios: [scenario] }, results);
        return (
          <li key={id} data-scenario={id} data-verdict={grade?.verdict}>
            <button
              type="button"
              aria-current={bench.picked.value === id}
              onClick={() => bench.pick(scenario)}
            >
              <span class={`mark ${standing}`} role="img" aria-label={standing}>
                {MARKS[standing]}
              </span>
              <span>
                <b>{id}</b> {title}
                {grade !== undefined && (standing === 'failed' || standing === 'habit') && (
                  <small class={standing}>{visible(briefly(grade))}</small>
                )}
                {grade?.measured && <small class="passed">{visible(grade.measured)}</small>}
                {standing === 'passed' && failedBasis !== undefined && (
                  <small>earns nothing while {failedBasis} fails</small>
                )}
              </span>
              <small title="Points">
                {earned}/{points}
              </small>
            </button>
          </li>
        );
      })}
    </ul>
  );
}
