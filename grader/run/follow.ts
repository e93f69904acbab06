/**
 * Plays a schedule on a Raft that may send its messages in different steps than the schedule expects.
 *
 * For example, a Raft may send a new entry immediately or with the next heartbeat.
 */
import type { Cluster } from '../sim/cluster.ts';
import type { NetworkStep, ScheduleStep } from './schedule.ts';
import { ScheduledCluster } from './scheduled-cluster.ts';

/** Plays the steps, and returns how many took place. `Custom` messages need no step, and arrive immediately. */
export function follow(cluster: Cluster, steps: readonly ScheduleStep[]): number {
  const scheduled = new ScheduledCluster(cluster, ({ type }) => type !== 'Custom');
  const { inFlight } = scheduled;
  const take = (step: ScheduleStep): boolean => {
    const tookPlace = scheduled.take(step);
    // Handles all events that are due now, without letting time pass.
    while (cluster.advance(cluster.now));
    scheduled.collect(step.id);
    return tookPlace;
  };
  /**
   * Changes a delivery so that it names a message which this Raft has sent. If the Raft did not send it in the expected
   * step, the newest waiting message of that type on that link replaces it. If none waits, the sender first gets a
   * heartbeat timeout, which may make it send one.
   */
  const adapted = (step: NetworkStep): NetworkStep => {
    const { id, message } = step;
    if (inFlight.find(message) !== undefined) return step;
    if (inFlight.newest(message) === undefined) {
      take({ id, does: 'heartbeatTimeout', server: message.from });
    }
    return { ...step, message: inFlight.newest(message)?.origin ?? message };
  };
  let taken = 0;
  for (const step of steps) {
    const tookPlace = take(step.does === 'deliver' ? adapted(step) : step);
    if (tookPlace) taken += 1;
  }
  scheduled.end();
  return taken;
}
