/**
 * Facts for the class report that the results of earlier releases have only in a scenario's first failure.
 *
 * Before release 0.6.0, a scenario had no field `isCutShort`. Before 0.7.0, some labs did not work in Go.
 */
import type { ScenarioGrade } from '../../run/points.ts';
import { isKilled, isNotPlayed } from '../../run/verdict.ts';

/** True if the first failed run was killed, or never began. */
export function failureShowsCut({ failure }: ScenarioGrade): boolean {
  return isNotPlayed(failure) || isKilled(failure);
}

/** Returns a remark if a lab was not judged because it did not work in Go yet; otherwise `null`. */
export function remarkOnGo(lab: string, first: ScenarioGrade | undefined): string | null {
  const { verdict, text = '' } = first?.failure ?? {};
  const isRefused = verdict === 'not judged' && text.startsWith(`Lab ${lab} does not work in Go,`);
  return isRefused ? `lab ${lab} does not work in Go before 0.7.0` : null;
}
