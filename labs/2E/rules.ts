/**
 * The rules that lab 2E's scenarios judge themselves. The properties `leader-has-quorum` and `commit-rule` of the
 * grader judge every majority at every step, by the configuration in the server's own log.
 */
import { HARMLESS, type Rule } from '../../grader/index.ts';

export const oneServerAtATime: Rule = {
  id: 'one-server-at-a-time',
  sentence: 'A configuration change adds exactly one server or removes exactly one.',
  paper: 'dissertation §4.1',
  caps: true,
  reason:
    'An old and a new majority can have no server in common. Each can then elect a leader and commit its own commands.',
};

export const changeIsNew: Rule = {
  id: 'change-is-new',
  sentence: 'A leader rejects a configuration that has the same servers as its current one.',
  paper: 'dissertation §4.1',
  ...HARMLESS.wastes,
};

export const oneChangeUnderWay: Rule = {
  id: 'one-change-under-way',
  sentence: 'A leader rejects a change until the last configuration in its log is committed.',
  paper: 'dissertation §4.1',
  caps: true,
  reason:
    'Two uncommitted changes can give majorities that have no server in common. Each can then commit its own commands.',
};

export const ownEntryFirst: Rule = {
  id: 'own-entry-first',
  sentence: 'A leader rejects a change until it has committed an entry of its own term.',
  paper: 'Ongaro, "bug in single-server membership changes", raft-dev 2015',
  caps: true,
  reason:
    'An uncommitted change of an earlier leader can come back. Its majority and the new one can have no server in common, so a committed entry is lost.',
};

export const onlyLeadersChange: Rule = {
  id: 'only-leaders-change',
  sentence: 'Only a leader accepts a new configuration. All other servers reject it.',
  paper: 'dissertation §4.1',
  caps: true,
  reason: 'A server can make itself a majority, and commit commands beside the real leader.',
};

export const newestCounts: Rule = {
  id: 'newest-configuration-counts',
  sentence:
    'A server always uses the latest configuration in its log, regardless of whether the entry is committed.',
  paper: 'dissertation §4.1',
  caps: true,
  reason:
    'Majorities of an outdated and a newer configuration can have no server in common. Each can then commit its own commands.',
};

export const removedLeaderDoesNotCount: Rule = {
  id: 'removed-leader-does-not-count',
  sentence:
    'A leader that removes itself replicates log entries but does not count itself in majorities.',
  paper: 'dissertation §4.2.2',
  caps: true,
  reason:
    'The entry is not on a majority of the new configuration, so the next leader can lack it.',
};

export const newServersWait: Rule = {
  id: 'new-servers-wait',
  sentence: 'A server that knows no configuration starts no election.',
  paper: 'dissertation §4.1',
  ...HARMLESS.unsettles,
};

export const removedDisruptNothing: Rule = {
  id: 'removed-servers-disrupt-nothing',
  sentence: 'A server that was removed cannot depose a leader that has a majority.',
  paper: 'dissertation §4.2.3',
  ...HARMLESS.unsettles,
};

export const removedLeaderStepsDown: Rule = {
  id: 'removed-leader-steps-down',
  sentence:
    'A leader that is not in the new configuration steps down once that configuration is committed.',
  paper: 'dissertation §4.2.2',
  ...HARMLESS.unsettles,
};

export const unknownLeaderIsHeard: Rule = {
  id: 'unknown-leader-is-heard',
  sentence:
    'A request from the current leader restarts the election timer, even if the leader is not in the server’s configuration.',
  paper: '§5.2, dissertation §4.1',
  ...HARMLESS.unsettles,
};

export const snapshotHasItsServers: Rule = {
  id: 'snapshot-has-its-servers',
  sentence:
    'A snapshot has the configuration at its last included index. A server that does not know this configuration takes no snapshot.',
  paper: '§7 and the handout of lab 2E',
  caps: true,
  reason:
    'A server that starts from this snapshot counts majorities among the wrong servers, and can commit beside the real leader.',
};
