/**
 * The rules for configuration changes.
 *
 * Dissertation §4.1. A majority of a configuration and a majority of the previous one have a server in common, as long
 * as the two configurations differ by one server. Without that, two leaders can be elected in one term. These
 * properties find the change that would allow this.
 */
import type { Configuration } from '../../../skeleton/contract/extensions.ts';
import { isExtended } from '../../trace/administrator.ts';
import type { RunInfo, StepEvent } from '../../trace/event.ts';
import { entryAt, lastIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { votersOf } from '../../trace/voters.ts';
import { sameVoters } from '../entry.ts';
import { needs } from '../event-mask.ts';
import { HARMLESS } from '../harmless.ts';
import { harmless, type Property } from '../property.ts';
import { configurationAt, firstChange } from '../servers.ts';

/** A configuration that a leader appends, and the one that it replaces. */
interface ConfigChange extends Configuration {
  /** The previous configuration. Its field `at` is the index of its entry. */
  readonly old: ReturnType<typeof configurationAt>;
}

export const oneServerAtATime: Property = {
  id: 'one-server-at-a-time',
  sentence: 'A configuration change adds or removes only one server.',
  paper: 'dissertation §4.1',
  caps: true,
  reason:
    'An old and a new majority can have no server in common. Each can then elect a leader and commit its own commands.',
  needs: needs.log,
  watch: (run) => (event) => {
    if (event.kind !== 'step') return null;
    const tooWide = changesOf(event, run).find(({ old, servers }) => {
      const gone = old.servers.filter((server) => !servers.includes(server));
      const added = servers.filter((server) => !old.servers.includes(server));
      return new Set([...gone, ...added]).size > 1;
    });
    if (tooWide === undefined) return null;
    return `${nameOf(event.server)} changed the servers from ${namesOf(tooWide.old.servers)} to ${namesOf(tooWide.servers)} in one step`;
  },
};

export const oneChangeUnderWay: Property = {
  id: 'one-change-under-way',
  sentence:
    'A leader starts a configuration change only after the last configuration in its log is committed.',
  paper: 'dissertation §4.1',
  caps: true,
  reason:
    'Two uncommitted changes can give majorities that have no server in common. Each can then commit its own commands.',
  harmless: {
    id: 'one-configuration-under-way',
    sentence:
      'A leader appends a configuration only after the last one is committed, even if one of them keeps the voters.',
    paper: 'dissertation §4.1',
    ...HARMLESS.misleads,
  },
  needs: needs.log,
  watch: (run) => (event) => {
    if (event.kind !== 'step') return null;
    const { before, state, server } = event;
    // In lab 2G, the same step may commit the last configuration. `commit-rule` judges that commit by its voters.
    const committed = (isExtended(run) ? state : before)?.commitIndex ?? 0;
    const earlyChanges = changesOf(event, run).filter(({ old }) => old.at > committed);
    const keepsVoters = (one: Configuration, other: Configuration): boolean =>
      sameVoters(votersOf(one, run), votersOf(other, run));
    // An early change is unsafe only if it changes the voters while another change of the voters is uncommitted
    // (`NoChangeUnderWay` in Core.tla). An entry that keeps the voters, such as one that adds a learner,
    // moves no majority.
    const unsafe = earlyChanges.find((change) => {
      if (keepsVoters(change, change.old)) return false;
      // Go back through the uncommitted configurations, until one has other voters.
      let earlier = change.old;
      while (earlier.at > committed && keepsVoters(earlier, change.old))
        earlier = configurationAt(state, earlier.at - 1, run.initial);
      return !keepsVoters(earlier, change.old);
    });
    const early = unsafe ?? earlyChanges[0];
    if (early === undefined) return null;
    const leavesJoint = votersOf(early.old, run).length > 1 && votersOf(early, run).length === 1;
    const text = leavesJoint
      ? `${nameOf(server)} left the joint configuration at index ${early.old.at}, which is not committed`
      : `${nameOf(server)} changed the servers to ${namesOf(early.servers)}, but its last configuration, at index ${early.old.at}, is not committed`;
    return unsafe === undefined ? harmless(text) : text;
  },
};

/** The configurations that a leader appended in a step. */
export function changesOf(event: StepEvent, run: RunInfo): readonly ConfigChange[] {
  const { before, state } = event;
  if (before === null) return [];
  const hasLed = before.role === 'leader' && before.currentTerm === state.currentTerm;
  // In lab 2G, a candidate may win and append a configuration in the same step.
  const mayAppend = hasLed || (state.role === 'leader' && isExtended(run));
  if (!mayAppend) return [];
  const changes: ConfigChange[] = [];
  for (let index = firstChange(event); index <= lastIndex(state); index += 1) {
    const payload = entryAt(state, index)?.payload;
    if (payload?.kind !== 'config') continue;
    changes.push({ ...payload, old: configurationAt(state, index - 1, run.initial) });
  }
  return changes;
}
