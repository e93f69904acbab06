/** The program of a process that grades one mutant or variant after the other. */
import { allLabs } from '../../labs/optional.ts';
import {
  compiledOnce,
  type OpenSpecification,
  type SpecSource,
} from '../formal/conformance/spec-query.ts';
import { serveTasks } from '../sandbox/process/task-process.ts';
import { type GradingPlan, playGradings } from './gradings.ts';

export interface GradingTask {
  readonly plan: GradingPlan;
  /** The same in every task. */
  readonly specification: SpecSource;
}

let compiled: OpenSpecification | undefined;

serveTasks(({ plan, specification }: GradingTask) => {
  compiled ??= compiledOnce(specification);
  return playGradings(plan, allLabs, compiled);
});
