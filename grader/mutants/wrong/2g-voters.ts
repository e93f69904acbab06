/** Mutants of lab 2G: who counts, what a learner does, and how the voters change. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { change, editsOf, importing, mutantsOf } from '../mutant.ts';

const joint = editsOf('extensions/joint.ts');
const learners = editsOf('extensions/learners.ts');

const MAY_LEAVE = 'next === undefined || !mayAppend(s)';
const OLD = 'voters(s, env).slice(0, 1)';
const NEW = 'voters(s, env).slice(-1)';
const ALL = '(voters(s, env).length === 1 ? [configuration(s, env)] : voters(s, env))';
const WITH_UNION = '[...voters(s, env), [...new Set(voters(s, env).flat())]]';

/** The file of each decision, and the supporters that it counts. */
const DECISIONS = {
  election: ['election.ts', 'candidate.votesGranted'],
  'pre-vote': ['extensions/pre-vote.ts', 'from'],
  'check-quorum': ['extensions/check-quorum.ts', 'heard'],
} as const;

/** Makes one decision count other lists of servers. */
function counting(decision: keyof typeof DECISIONS | 'commit', lists: string): readonly Edit[] {
  if (decision === 'commit')
    return [change.configuration('indexes = voters(s, env).map(', `indexes = ${lists}.map(`)];
  const [file, supporters] = DECISIONS[decision];
  return [
    editsOf(file)(`hasQuorum(${supporters}, s, env)`, `hasQuorum(${supporters}, s, env, true)`),
    change.configuration(
      '): boolean {\n  return voters(s, env).every(',
      `, isWrong = false): boolean {\n  return (isWrong ? ${lists} : voters(s, env)).every(`,
    ),
  ];
}

export const mutants2GVoters = mutantsOf('2G', {
  'one-count-for-both-halves': {
    story: `One majority of all voters decides in a joint configuration. It can miss a majority of the old voters.`,
    source: 'async-raft#62',
    breaksSafety: true,
    edits: [
      change.configuration('voters(s, env).every(', '[[...new Set(voters(s, env).flat())]].every('),
      change.configuration(
        'indexes = voters(s, env).map(',
        'indexes = [[...new Set(voters(s, env).flat())]].map(',
      ),
    ],
  },
  'election-counts-only-old-voters': {
    story: `A candidate counts only the old voters of a joint configuration. Two servers can win one term.`,
    source: '§6',
    breaksSafety: true,
    edits: counting('election', OLD),
  },
  'election-counts-only-new-voters': {
    story: `A candidate counts only the new voters of a joint configuration. Two servers can win one term.`,
    source: '§6',
    breaksSafety: true,
    edits: counting('election', NEW),
  },
  'election-counts-learners': {
    story: `A candidate counts learners like voters. Two servers can win one term.`,
    source: 'dissertation §4.2.1',
    breaksSafety: true,
    edits: counting('election', ALL),
  },
  'election-needs-a-third-majority': {
    story: `A candidate also needs a majority of all voters together. While d replaces c, a and b alone elect nobody.`,
    source: '§6',
    edits: counting('election', WITH_UNION),
  },
  'commit-counts-only-old-voters': {
    story: `A leader that commits counts only the old voters of a joint configuration. The next leader can lack a
      committed entry.`,
    source: '§6',
    breaksSafety: true,
    edits: counting('commit', OLD),
  },
  'commit-counts-only-new-voters': {
    story: `A leader that commits counts only the new voters of a joint configuration. The next leader can lack a
      committed entry.`,
    source: '§6',
    breaksSafety: true,
    edits: counting('commit', NEW),
  },
  'commit-counts-learners': {
    story: `A leader that commits counts learners like voters. The next leader can lack a committed entry.`,
    source: 'dissertation §4.2.1',
    breaksSafety: true,
    edits: counting('commit', ALL),
  },
  'commit-needs-a-third-majority': {
    story: `A commit also needs a majority of all voters together. While d replaces c, a and b alone commit nothing.`,
    source: '§6',
    edits: counting('commit', WITH_UNION),
  },
  'pre-vote-counts-only-old-voters': {
    story: `A pre-vote counts only the old voters of a joint configuration. A server that cannot win raises its term.`,
    source: '§6',
    edits: counting('pre-vote', OLD),
  },
  'pre-vote-counts-only-new-voters': {
    story: `A pre-vote counts only the new voters of a joint configuration. A server that cannot win raises its term.`,
    source: '§6',
    edits: counting('pre-vote', NEW),
  },
  'pre-vote-counts-learners': {
    story: `A pre-vote counts learners like voters. A server that cannot win raises its term.`,
    source: 'dissertation §4.2.1',
    edits: counting('pre-vote', ALL),
  },
  'pre-vote-needs-a-third-majority': {
    story: `A pre-vote also needs a majority of all voters together. While d replaces c, a and b alone start no election.`,
    source: '§6',
    edits: counting('pre-vote', WITH_UNION),
  },
  'check-quorum-counts-only-old-voters': {
    story: `Check-quorum counts only the old voters of a joint configuration. A leader that can commit nothing stays.`,
    source: '§6',
    edits: counting('check-quorum', OLD),
  },
  'check-quorum-counts-only-new-voters': {
    story: `Check-quorum counts only the new voters of a joint configuration. A leader that can commit nothing stays.`,
    source: '§6',
    edits: counting('check-quorum', NEW),
  },
  'check-quorum-counts-learners': {
    story: `Check-quorum counts learners like voters. A leader that can commit nothing stays.`,
    source: 'hashicorp/raft#308',
    edits: counting('check-quorum', ALL),
  },
  'learner-refuses-votes': {
    story: `A learner ignores requests for its vote. If it was promoted without knowing it, no candidate may be able to
      win.`,
    source: 'tikv/raft-rs#57',
    edits: learners(
      '    takeSnapshot: (',
      '    handleRequestVoteRequest: (s, m, env) => lastIndex(s) > 0 && !mayLead(s, env) ? only(s) : inner.handleRequestVoteRequest(s, m, env),\n    takeSnapshot: (',
    ),
  },
  'learner-refuses-pre-votes': {
    story: `A learner ignores pre-votes. If it was promoted without knowing it, no election may ever start.`,
    source: '§6',
    edits: learners(
      "is(m, 'TimeoutNow') &&",
      "(is(m, 'TimeoutNow') || is(m, 'PreVoteRequest')) &&",
    ),
  },
  'learner-campaigns': {
    story: `A learner starts elections, and the voters elect it.`,
    source: 'redpanda#8495',
    edits: learners('mayLead(s, env) ? inner.electionTimeout', 'true ? inner.electionTimeout'),
  },
  'learner-becomes-target': {
    story: `A leader transfers its leadership to a learner, and rejects commands meanwhile.`,
    source: 'NuRaft#553',
    edits: learners('isNoVoter ? only(s) : ', ''),
  },
  'learner-obeys-timeout-now': {
    story: `A learner obeys a late TimeoutNow, and deposes the leader.`,
    source: 'dissertation §4.2.1',
    edits: learners("is(m, 'TimeoutNow') && !mayLead(s, env)", 'false'),
  },
  'demoted-leader-stays': {
    story: `A leader that has become a learner keeps leading.`,
    source: 'canonical/raft#235',
    edits: learners('mayLead(s, env) ? only(s) : stepDown(only(s))', 'only(s)'),
  },
  'change-servers-promotes-learners': {
    story: `A leader with learners accepts a plain list of servers, which makes them all voters at once.`,
    source: '§6, Figure 10',
    breaksSafety: true,
    edits: learners('return isPlain ?', 'return true ?'),
  },
  'snapshot-loses-voters': {
    story: `A snapshot has only the servers. Its owner then counts learners as voters.`,
    source: '§7',
    breaksSafety: true,
    edits: learners('if (lists === undefined) return step;', 'if (true) return step;'),
  },
  'snapshot-gets-voters-late': {
    story: `A snapshot is persisted first without its voters. A crash at that moment makes all learners voters.`,
    source: '§7',
    breaksSafety: true,
    edits: learners('? persist(state) : e))', '? [e, persist(state)] : e)).flat()'),
  },
  'snapshot-has-latest-voters': {
    story: `A snapshot has the latest voters of the log. They stay even if their entry is replaced.`,
    source: '§7',
    breaksSafety: true,
    edits: learners('storedAt(s, index, env)', 'storedAt(s, lastIndex(s), env)'),
  },
  'snapshot-keeps-one-half': {
    story: `The snapshot of a joint configuration has only the new voters, who can then decide alone.`,
    source: '§6, §7',
    breaksSafety: true,
    edits: learners('voters: lists }', 'voters: lists.slice(-1) }'),
  },
  'promotes-without-waiting': {
    story: `A learner becomes a voter before it has caught up, and the cluster has to wait for it.`,
    source: 'dissertation §4.2.1',
    edits: joint('hasCaughtUp(s, learner)', 'true'),
  },
  'promotes-after-any-answer': {
    story: `A learner becomes a voter if it has ever acknowledged an entry, however far it is behind.`,
    source: 'dissertation §4.2.1',
    edits: learners('Math.max(goal, 1)', '1'),
  },
  'notes-an-old-commit-index': {
    story: `A new leader notes its commitIndex before it has committed an entry. After all voters have restarted, that is
      the index of their snapshot, and a learner that lacks all later entries becomes a voter.`,
    source: 'dissertation §4.2.1',
    edits: learners("s.role === 'leader' && hasCommitted(s)", "s.role === 'leader'"),
  },
  'promotes-before-its-first-commit': {
    story: `A new leader promotes a learner before it has committed an entry, and so measures it by an old commitIndex.`,
    source: 'dissertation §4.2.1',
    edits: joint('if (!hasCommitted(s)) return', 'if (false) return'),
  },
  'promotion-needs-whole-log': {
    story: `A learner becomes a voter only with the whole log. Under steady load, it never does.`,
    source: 'dissertation §4.2.1',
    edits: learners('Math.max(goal, 1)', 'lastIndex(s)'),
  },
  'skips-the-joint': {
    story: `A leader appends the new voters at once. The old and the new voters can each elect a leader.`,
    source: '§6, Figure 10',
    breaksSafety: true,
    edits: joint('voters: [old, next]', 'voters: [next]'),
  },
  'reconfigures-during-a-change': {
    story: `A leader makes its next move while the last one is uncommitted. Majorities need not overlap.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: joint('if (!mayAppend(s) || next', "if (s.role !== 'leader' || transferOf(s) || next"),
  },
  'leaves-joint-early': {
    story: `A leader leaves a joint configuration before its commit. The old voters can still elect a leader alone.`,
    source: '§6',
    breaksSafety: true,
    edits: joint(MAY_LEAVE, "next === undefined || s.role !== 'leader'"),
  },
  'new-leader-leaves-joint-early': {
    story: `A new leader takes the joint configuration in its log for committed, and leaves it. The old voters can still
      elect a leader alone.`,
    source: 'camunda#61854',
    breaksSafety: true,
    edits: joint(
      MAY_LEAVE,
      "next === undefined || !(mayAppend(s) || (s.role === 'leader' && !hasCommitted(s)))",
    ),
  },
  'leaves-joint-only-on-request': {
    story: `A configuration stays joint until the next request. Meanwhile, the loss of either majority stops the
      cluster.`,
    source: '§6',
    edits: [
      joint('leaveJoint(s, env) ?? inner', 'inner'),
      joint('? reconfigure(s, m.body, env)', '? leaveJoint(s, env) ?? reconfigure(s, m.body, env)'),
    ],
  },
  'accepts-no-voters': {
    story: `A leader accepts a request without voters. Nothing is ever committed again.`,
    source: '§6',
    breaksSafety: true,
    edits: joint(' || wanted.voters.length === 0', ''),
  },
  'voter-refuses-demoting-snapshot': {
    story: `A voter refuses a snapshot in which it is a learner. It never gets the log again.`,
    source: 'etcd-io/etcd#10864',
    edits: learners(
      '    takeSnapshot: (',
      `handleInstallSnapshotRequest: (s, m, env) =>
        voters(s, env).flat().includes(env.id) && m.snapshot.servers.includes(env.id) &&
        m.snapshot.voters?.flat().includes(env.id) === false && m.snapshot.lastIncludedIndex > s.commitIndex
          ? only(s) : inner.handleInstallSnapshotRequest(s, m, env),
      takeSnapshot: (`,
    ),
  },
  'learner-from-snapshot-campaigns': {
    story: `A new server that gets its configuration from a snapshot misses that it is a learner, and starts elections.`,
    source: 'tikv/raft-rs#269',
    edits: learners(
      '(c.voters?.flat() ?? c.servers)',
      '(c === s.snapshot && env.servers.length === 0 ? c.servers : c.voters?.flat() ?? c.servers)',
    ),
  },
  'old-voter-omits-its-own-vote': {
    story: `A candidate that is only an old voter of a joint configuration does not count its own vote. It may be the only
      server that could win.`,
    source: 'scylladb/scylladb#10618',
    edits: counting(
      'election',
      `voters(s, env).map((list) => list.map((id) => id !== env.id || ${NEW}[0].includes(id) ? id : ''))`,
    ),
  },
  'new-leader-stays-joint': {
    story: `A leader that knew of the commit of a joint configuration before its election never leaves it.`,
    source: 'etcd-io/etcd#12136',
    edits: [
      importing('election', 'isUnderWay', 'membership'),
      importing('election', 'voters', 'configuration'),
      change.election(
        'leaderId: env.id,',
        'leaderId: env.id, isStuck: voters(candidate, env).length > 1 && !isUnderWay(candidate),',
      ),
      joint(MAY_LEAVE, `${MAY_LEAVE} || s.isStuck`),
    ],
  },
  'demoted-voter-gives-up-early': {
    story: `A voter starts no election once an uncommitted entry makes it a learner. It may be the only server that could
      win.`,
    source: 'redpanda-data/redpanda#3055',
    edits: learners(
      'mayLead(s, env) ? inner.electionTimeout',
      `mayLead(s, env) && (s.role === 'leader' || (storedAt(s, lastIndex(s), env).voters?.flat().includes(env.id) ?? true))
        ? inner.electionTimeout`,
    ),
  },
  'no-vote-for-a-learner': {
    story: `A server denies its vote to a candidate that it knows as a learner. That candidate may be a voter by now, and
      the only one that could win.`,
    source: 'Mininglamp-OSS/octo-im#43',
    edits: learners(
      '    takeSnapshot: (',
      `    handleRequestVoteRequest(s, m, env) {
      const isLearner = storedAt(s, lastIndex(s), env).servers.includes(m.from) && !voters(s, env).flat().includes(m.from);
      return inner.handleRequestVoteRequest(s, isLearner ? { ...m, lastLogTerm: -1 } : m, env);
    },
    takeSnapshot: (`,
    ),
  },
  'reconfigures-during-a-transfer': {
    story:
      'A leader appends a configuration after TimeoutNow. The target can lose its election without that entry.',
    source: 'dissertation §3.10',
    edits: joint(' && !transferOf(s)', ''),
  },
});
