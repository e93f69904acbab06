/** Mutants of lab 2E: which configuration changes a leader accepts. */

import { combined } from '../correct/combined.ts';
import { membership } from '../correct/membership.ts';
import { change, mutantsOf } from '../mutant.ts';

const MAY_CHANGE = "s.role === 'leader' && isOneStep(current, servers) && !isUnderWay(s)";
const ONE_STEP = 'eachOnce && next.length > 0 && added.length + removed.length === 1';

export const mutants2EChanges = mutantsOf('2E', {
  'changes-before-its-own-entry': {
    story: `A new leader accepts a configuration change before it has committed an entry of its term. An uncommitted
      change from the previous leader can still take effect, and the two majorities need not overlap.`,
    source: 'Ongaro, raft-dev 2015; copycat#23; braft#182; openraft#2051',
    breaksSafety: true,
    edits: change.membership(
      'return termAt(s, s.commitIndex) === s.currentTerm;',
      'return termAt(s, s.commitIndex) !== null;',
    ),
  },
  'own-entry-need-not-be-committed': {
    story: `A new leader appends an entry of its term and accepts a configuration change without waiting for the commit.
      No other server has the entry, so it protects against nothing.`,
    source: 'Ongaro, raft-dev 2015',
    breaksSafety: true,
    edits: change.membership('return termAt(s, s.commitIndex) ===', 'return lastTerm(s) ==='),
  },
  'second-change-under-way': {
    story: `A leader accepts a configuration change while the last change is uncommitted. Two concurrent single-server
      changes amount to a two-server change, and majorities need not overlap.`,
    source: 'dissertation §4.1; etcd-raft 7975987',
    losesData: true,
    edits: change.membership(MAY_CHANGE, MAY_CHANGE.replace(' && !isUnderWay(s)', '')),
  },
  'several-servers-at-once': {
    story: `A leader accepts any configuration. When three servers become five, two of the old three and the other three
      servers are both majorities.`,
    source: 'dissertation §4.1, Figure 4.2',
    losesData: true,
    edits: change.membership(ONE_STEP, ONE_STEP.replace('=== 1', '>= 1')),
  },
  'one-in-and-one-out': {
    story: `A leader accepts a configuration of the same size in which one server replaces another. These are two
      changes at once, and majorities need not overlap.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: change.membership(
      ONE_STEP,
      'eachOnce && next.length > 0 && Math.max(added.length, removed.length) === 1',
    ),
  },
  'counts-a-name-twice': {
    story: `A configuration can name a server twice, and the server counts twice. Two servers can be a majority of four
      names.`,
    source: 'willemt/raft; directed schedule E_dupMember',
    breaksSafety: true,
    edits: change.membership(ONE_STEP, ONE_STEP.replace('eachOnce && ', '')),
  },
  'compares-only-neighbours': {
    story: `A leader finds a server that is named twice only if the two names are next to each other. Otherwise the
      server counts twice.`,
    source: 'slices.Compact in Go, on a list that is not sorted',
    breaksSafety: true,
    edits: change.membership(
      'new Set(next).size === next.length',
      'next.every((server, at) => server !== next[at - 1])',
    ),
  },
  'members-as-text': {
    story: `A leader joins the names in the new configuration into one string and searches it for substrings. It finds 0
      in 10 and rejects the removal of server 0.`,
    source: 'JavaScript',
    breaksSafety: true,
    edits: change.membership('!next.includes(server)', "!next.join(',').includes(server)"),
  },
  'removes-the-last-server': {
    story: `A cluster of one accepts a configuration without servers. After that, nothing can be committed.`,
    source: 'dissertation §4.1',
    edits: change.membership(ONE_STEP, ONE_STEP.replace('next.length > 0 && ', '')),
  },
  'follower-takes-changes': {
    story: `Every server appends a configuration change, even if it does not lead. Two logs have different entries of
      the same term at the same index.`,
    source: 'dissertation §4.1',
    losesData: true,
    edits: change.membership(MAY_CHANGE, MAY_CHANGE.replace("s.role === 'leader' && ", '')),
  },
  'no-entry-of-its-own': {
    story: `A leader that may not change the configuration yet rejects the change, but appends no entry of its term.
      Without a client, it rejects every change forever.`,
    source: 'Ongaro, raft-dev 2015; the handout of lab 2E',
    edits: change.membership('appendNoop(s, env)', '{ state: s, effects: [] }'),
  },
  'leaves-a-change-open': {
    story: `A new leader that finds an uncommitted configuration change in its log does nothing to commit it. Without a
      client, the change is never committed, and the leader accepts no other.`,
    source: 'dissertation §4.1; etcd#12136',
    edits: change.membership('appendNoop(leader, env)', '{ state: leader, effects: [] }'),
  },
  'change-under-way-is-a-flag': {
    story: `A server sets a flag for a configuration change in progress and clears it when it commits the change as
      leader. If another leader replaces the entry, the flag stays set, and the server accepts no more changes.`,
    source: 'etcd-raft e51bb3c; hashicorp/raft#696',
    edits: [
      change.membership(MAY_CHANGE, MAY_CHANGE.replace('isUnderWay(s)', '(s.changing === true)')),
      change.replication(
        'log: replaceFrom(s, index, [entry]) };',
        "log: replaceFrom(s, index, [entry]), changing: payload.kind === 'config' || s.changing === true };",
      ),
      change.replication(
        'const committed = commitTo(informed, commitIndexOfLeader(informed, env));',
        `const moved = commitTo(informed, commitIndexOfLeader(informed, env));
  const done = moved.effects.some(({ type, entry }) => type === 'apply' && entry.payload.kind === 'config');
  const open = moved.state.changing === true && !done;
  const committed = { ...moved, state: { ...moved.state, changing: open } };`,
      ),
    ],
  },
  'pending-index-outlives-its-entry': {
    story: `A leader notes the index of its change, and accepts no other until that index is committed. Another leader
      makes the log shorter. When the first one leads again, it rejects all changes while no client writes.`,
    source: 'dissertation §4.1',
    edits: [
      change.membership(
        "append(leader, { kind: 'config'",
        "append({ ...leader, pending: lastIndex(s) + 1 }, { kind: 'config'",
      ),
      change.membership(
        '&& !isUnderWay(s);',
        '&& !isUnderWay(s) && !(s.pending > s.commitIndex && hasCommitted(s));',
      ),
    ],
  },
  'changes-in-a-quiet-moment': {
    story: `A leader accepts a configuration change only when its whole log is committed. While clients send commands,
      it accepts none.`,
    source: 'dissertation §4.1',
    edits: change.membership('return configurationIndex(s, lastIndex(s))', 'return lastIndex(s)'),
  },
  'newcomer-must-have-everything': {
    story: `A leader adds a server only when that server has the whole log. While clients send commands, this never
      happens.`,
    source: 'dissertation §4.2.1',
    edits: [
      ...membership['catches-up-first'].edits,
      change.membership(
        '(s.matchIndex[added] ?? 0) < s.commitIndex;',
        '(s.matchIndex[added] ?? 0) < lastIndex(s);',
      ),
    ],
  },
  'silent-learner-is-never-retried': {
    story: `A leader lets a new server catch up before it adds it, but sends it heartbeats only after its first reply. If
      the first request is lost, this leader never adds the server.`,
    source: '§5.5, dissertation §4.2.1',
    edits: [
      ...membership['catches-up-first'].edits,
      change.membership('state: teacher,', 'state: { ...teacher, silent: added },'),
      change.replication('const learns = ', 'const learns = s.silent !== s.learner && '),
      change.replication(
        'if (counts) return m.success ? advance(s, m, env) : goBack(s, m, env);',
        `const met = m.from === s.silent ? { ...s, silent: null } : s;
  if (counts) return m.success ? advance(met, m, env) : goBack(met, m, env);`,
      ),
    ],
  },
  'leaving-leader-hears-itself': {
    story: `A leader steps down if it hears from no majority, but counts itself even while it removes itself. It can commit
      nothing, and its heartbeats make its followers deny every pre-vote.`,
    source: 'dissertation §4.2.2 and §6.2',
    edits: [
      ...combined['pre-vote-check-quorum-catch-up'].edits,
      change.replication(
        'heardFrom], configuration(s, env))',
        'heardFrom], [env.id, ...peers(s, env)])',
      ),
    ],
  },
  'takes-the-same-servers-again': {
    story: 'A leader accepts and appends a configuration that changes nothing.',
    source: 'the handout of lab 2E',
    edits: change.membership(
      'added.length + removed.length === 1;',
      'added.length + removed.length <= 1;',
    ),
  },
  'proves-itself-once': {
    story: `A leader checks only before its first change that it has committed an entry of its term. When it leads again
      in a later term, an uncommitted change from another leader can still take effect.`,
    source: 'Ongaro, "bug in single-server membership changes", raft-dev 2015',
    breaksSafety: true,
    edits: [
      change.membership('if (!hasCommitted(s))', 'if (s.isProven !== true && !hasCommitted(s))'),
      change.membership(
        'const leader = added === undefined ? s : meet(s, added);',
        'const leader = { ...(added === undefined ? s : meet(s, added)), isProven: true };',
      ),
    ],
  },
  'six-servers-at-most': {
    story:
      'A leader rejects every configuration of seven servers, so the cluster cannot grow beyond six.',
    source: 'the handout of lab 2E',
    edits: change.membership('next.length > 0 &&', 'next.length > 0 && next.length < 7 &&'),
  },
  'sixteen-changes-at-most': {
    story: `A leader keeps the configurations of its log in a table with sixteen places. When that is full, it rejects
      every change until the next snapshot.`,
    source: 'the handout of lab 2E',
    edits: change.membership(
      '&& !isUnderWay(s);',
      "&& !isUnderWay(s) && s.log.filter(({ payload }) => payload.kind === 'config').length < 16;",
    ),
  },
});
