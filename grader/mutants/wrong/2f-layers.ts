/** Mutants of labs 2F and 2G: a layer breaks a rule of an earlier lab. */
import { editsOf, mutantsOf } from '../mutant.ts';

const preVote = editsOf('extensions/pre-vote.ts');
const learners = editsOf('extensions/learners.ts');

export const mutants2FLayers = mutantsOf('2F', {
  'vote-request-postpones-the-pre-vote': {
    story: `A server that denies a real vote restarts its election timer, to let that election end. A candidate that
      cannot win keeps it from asking.`,
    source: 'Figure 2 "Followers"',
    edits: preVote(
      '    handleRequestVoteResponse: (s, m, env) =>',
      `    handleRequestVoteRequest: (s, m, env) =>
      andThen(inner.handleRequestVoteRequest(s, m, env), (t) => (t.role === 'leader' ? only(t) : only(t, armElectionTimer(env)))),
    handleRequestVoteResponse: (s, m, env) =>`,
    ),
  },
  'old-snapshot-postpones-the-pre-vote': {
    story: `Each snapshot restarts the election timer of a follower, also one from a deposed leader. The followers of
      such a leader elect no other.`,
    source: 'Figure 13, receiver 1',
    edits: preVote(
      'renewLease(inner.handleInstallSnapshotRequest(s, m, env), m)',
      'andThen(renewLease(inner.handleInstallSnapshotRequest(s, m, env), m), (t) => only(t, armElectionTimer(env)))',
    ),
  },
  'layer-drops-old-requests': {
    story: `A layer drops the requests of an older term. A server whose election was lost on the way never tells the
      leader its term, and never gets an entry again.`,
    source: 'etcd#5468',
    edits: [
      preVote(
        'renewLease(inner.handleAppendEntriesRequest',
        'm.term < s.currentTerm ? only(s) : renewLease(inner.handleAppendEntriesRequest',
      ),
      preVote(
        'renewLease(inner.handleInstallSnapshotRequest',
        'm.term < s.currentTerm ? only(s) : renewLease(inner.handleInstallSnapshotRequest',
      ),
    ],
  },
  'late-denial-deposes-the-winner': {
    story:
      'A denied pre-vote makes a server a follower, even if it has won its earlier election in the meantime.',
    source: 'redpanda#21345',
    edits: preVote(
      '    const counts =',
      `    if (!m.body.granted && s.role === 'leader') return only({ ...s, role: 'follower', leaderId: null }, armElectionTimer(env));
    const counts =`,
    ),
  },
  'removed-server-asks-for-no-pre-vote': {
    story: `A server asks for pre-votes only if its latest configuration has it. A leader that crashes while it removes
      itself can have the only log that wins.`,
    source: 'dissertation §4.2.2',
    edits: [
      preVote('belongs, hasQuorum', 'belongs, configuration, hasQuorum'),
      preVote(
        '  const mustAsk =',
        "  if (s.role !== 'leader' && !configuration(s, env).includes(env.id)) return only({ ...s, leaderId: null }, armElectionTimer(env));\n  const mustAsk =",
      ),
    ],
  },
});

export const mutants2GLayers = mutantsOf('2G', {
  'joint-waits-for-learners': {
    story:
      'A leader leaves the joint configuration only when all servers have caught up. One dead learner keeps it joint.',
    source: 'redpanda#6798',
    edits: editsOf('extensions/joint.ts')(
      'next === undefined || !mayAppend(s)',
      'next === undefined || !mayAppend(s) || configuration(s, env).some((id) => !voters(s, env).flat().includes(id) && !hasCaughtUp(s, id))',
    ),
  },
  'absent-learner-is-forgotten': {
    story: `A new leader sends nothing more to a learner that has not answered in its first round. That learner never
      catches up.`,
    source: 'sofa-jraft#385',
    edits: learners(
      '    takeSnapshot: (s, index, data, env) =>',
      `    heartbeatTimeout(s, env) {
      const step = inner.heartbeatTimeout(s, env);
      if (s.role !== 'leader' || s.round?.term !== s.currentTerm) return step;
      const absent = Object.keys(s.nextIndex).filter((id) => !voters(s, env).flat().includes(id) && !s.matchIndex[id]);
      const lost = s.lost?.term === s.currentTerm ? s.lost : { term: s.currentTerm, absent };
      const effects = step.effects.filter((e) => e.type !== 'send' || !lost.absent.includes(e.message.to));
      return { state: { ...step.state, lost }, effects };
    },
    takeSnapshot: (s, index, data, env) =>`,
    ),
  },
  'stranger-counts-as-a-voter': {
    story: `A server that knows no configuration takes itself for a voter, and starts elections before it is added.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: learners(
      'mayLead(s, env) ? inner.electionTimeout(endRound(s), env)',
      'mayLead(s, env) || env.servers.length + s.log.length === 0 ? inner.electionTimeout(endRound(s), s.snapshot || s.log.length > 0 || env.servers.length > 0 ? env : { ...env, servers: [env.id] })',
    ),
  },
});
