/** `--raft own`: runs the service of lab 3 on the student's own Raft, instead of the ideal log. */
import { type Lab, labsFor } from '../../run/lab.ts';
import { isServiceScenario, runsOnRaft } from '../../service/scenario.ts';
import { UsageError } from '../command-line.ts';

/**
 * Returns the labs of the service, with only the scenarios that can run on a Raft. The others need the ideal log,
 * because they control it directly.
 *
 * @param words - The values of `--raft`.
 */
export function onOwnRaft(labs: readonly Lab[], words: readonly string[]): readonly Lab[] {
  const services = labsFor('--raft', labs);
  if (services.length === 0) {
    throw new UsageError(
      '--raft is only for lab 3 and lab 2T. Example: npx raft-lab lab 3B --raft own',
    );
  }
  if (words.join(' ') !== 'own') {
    throw new UsageError(`--raft ${words.join(' ')}: lab 3 knows only --raft own.`);
  }
  const playable = services
    .map((lab) => ({
      ...lab,
      scenarios: lab.scenarios.filter(isServiceScenario).filter(runsOnRaft),
    }))
    .filter(({ scenarios }) => scenarios.length > 0);
  if (playable.length > 0) return playable;
  const ids = services.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)).join(', ');
  throw new UsageError(`Only the ideal log can run ${ids}. Leave out --raft own.`);
}
