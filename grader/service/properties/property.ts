/** The type of a property of lab 3. It judges events and uses nothing else, so it can also judge a trace file. */
import type { Fault } from '../../checkers/property.ts';
import type { Rule } from '../../trace/event.ts';
import type { ClientStepEvent, ServiceStepEvent } from '../event.ts';
import type { ServiceRun } from '../schedule.ts';

/** A fault that is found when the run has ended. The run counts only up to its event. */
export interface LateFault {
  readonly verdict: 'wrong' | 'inconclusive';
  readonly event: ClientStepEvent;
  readonly text: string;
}

/** A property in one run. It gets the steps in order, and returns `null` for those that break no rule. */
export interface ServiceWatch {
  service?(event: ServiceStepEvent): Fault | null;
  client?(event: ClientStepEvent): Fault | null;
  end?(): LateFault | null;
}

export interface ServiceProperty extends Rule {
  /** The part of this rule whose violation gives no wrong result. */
  readonly harmless?: Rule;
  /**
   * Starts to watch a run.
   *
   * @param omitsZeros - True if the submission's JSON leaves out fields that are zero, as in Go.
   */
  watch(run: ServiceRun, omitsZeros?: boolean): ServiceWatch;
}
