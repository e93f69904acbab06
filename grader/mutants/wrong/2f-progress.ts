/** Mutants of labs 2F and 2G that stall a connected majority: with one-way links, or after a member has missed a change. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { editsOf, mutantsOf } from '../mutant.ts';

const preVote = editsOf('extensions/pre-vote.ts');
const check = editsOf('extensions/check-quorum.ts');
const learners = editsOf('extensions/learners.ts');
const joint = editsOf('extensions/joint.ts');

const imports = preVote('hasQuorum, peers }', 'hasQuorum, peers, voters }');
const IS_STRANGER = '!peers(state, env).includes(m.from)';
const IS_LEARNER = '(belongs(state, env) && !voters(state, env).flat().includes(env.id))';
const FROM_LEARNER =
  '(peers(state, env).includes(m.from) && !voters(state, env).flat().includes(m.from))';

/** A server does not answer a `PreVoteRequest` under this condition. */
function silentIf(condition: string): readonly Edit[] {
  const line = 'const hasLeader = state.leaderId !== null;';
  return [imports, preVote(line, `if (${condition}) return only(state); ${line}`)];
}

/** The lease of a follower does not end under this condition, with either timer. */
function leaseStaysIf(condition: string): readonly Edit[] {
  return [
    imports,
    preVote(': endLease(s),', `: ((state) => ${condition})(s) ? only(s) : endLease(s),`),
    learners('only({ ...s, leaderId: null })', 'only(s)'),
  ];
}

export const mutants2FProgress = mutantsOf('2F', {
  'pre-vote-request-counts-as-answer': {
    story: `Check-quorum counts a PreVoteRequest. A leader that hears only servers that do not hear it stays, and the lease
      of its last follower prevents every election.`,
    source: 'dissertation §6.2',
    edits: check(
      '...inner,',
      '...inner, handleCustom: (s, m, env) => andThen(inner.handleCustom(s, m, env), (t) => hear(t, m.from)),',
    ),
  },
  'steps-down-at-timeout-now': {
    story: `A leader steps down as it sends TimeoutNow. If the message is lost, nobody leads until an election timer fires.`,
    source: 'a habit of CockroachDB',
    edits: [
      editsOf('extensions/transfer.ts')(
        "import { rejected } from '../effects.ts';",
        "import { rejected } from '../effects.ts'; import { stepDown } from '../commit.ts'; import { armElectionTimer } from '../timing.ts';",
      ),
      editsOf('extensions/transfer.ts')(
        "only(s, tell(s, { to, name: 'TimeoutNow', body: null }, env))",
        "stepDown(only(s, tell(s, { to, name: 'TimeoutNow', body: null }, env), armElectionTimer(env)))",
      ),
    ],
  },
  'no-pre-vote-for-a-stranger': {
    story: `A member ignores the pre-votes of a server outside its configuration. It may have missed the entry that adds it.`,
    source: 'dissertation §4.1',
    edits: silentIf(`belongs(state, env) && ${IS_STRANGER}`),
  },
  'waiting-server-grants-no-pre-vote': {
    story: `A server without a configuration ignores pre-votes. It may be a member already, and be needed for a majority.`,
    source: 'dissertation §4.1',
    edits: silentIf('!belongs(state, env) && peers(state, env).length === 0'),
  },
  'removed-server-grants-no-pre-vote': {
    story: `A server that knows of its removal ignores pre-votes. It may have been added again.`,
    source: 'dissertation §4.1',
    edits: silentIf('!belongs(state, env) && peers(state, env).length > 0'),
  },
  'non-member-tells-no-term': {
    story: `A server outside its own configuration ignores a pre-vote of an older term. It asks for none itself, so a
      candidate that needs it never learns the term.`,
    source: 'dissertation §9.6',
    edits: silentIf('!belongs(state, env) && m.term < state.currentTerm'),
  },
  'stranger-tells-no-term': {
    story: `A server ignores a pre-vote of a newer term from outside its configuration. It has missed a change and an
      election, and never catches up.`,
    source: 'dissertation §9.6',
    edits: silentIf(`${IS_STRANGER} && m.term > state.currentTerm`),
  },
  'stranger-learns-no-term': {
    story: `A server ignores a pre-vote of an older term from outside its configuration. Its own requests do not go there
      either, so the candidate never learns the term.`,
    source: 'dissertation §9.6',
    edits: silentIf(`${IS_STRANGER} && m.term < state.currentTerm`),
  },
});

export const mutants2GProgress = mutantsOf('2G', {
  'outgoing-voter-is-not-heard': {
    story: `Check-quorum ignores the responses of voters that are leaving. A healthy leader steps down if the configuration
      stays joint for a round.`,
    source: 'scylladb/scylladb#29226',
    edits: [
      check('hasQuorum, peers }', 'hasQuorum, peers, voters }'),
      check(
        'afterResponses(inner, hear)',
        'afterResponses(inner, (s, from, env) => (voters(s, env)[1]?.includes(from) === false ? only(s) : hear(s, from)))',
      ),
    ],
  },
  'notes-commit-index-too-early': {
    story: `A new leader notes its commitIndex as its first round starts. After a restart that index is too low, and it
      promotes a learner that lacks old entries.`,
    source: 'dissertation §4.2.1',
    edits: learners(
      '...inner,',
      `...inner, handleRequestVoteResponse(s, m, env) {
        const { state, effects } = inner.handleRequestVoteResponse(s, m, env);
        const round = { term: state.currentTerm, index: state.commitIndex };
        return { state: state.role === s.role ? state : { ...state, round }, effects };
      },`,
    ),
  },
  'added-learner-keeps-match-index': {
    story: `A learner that is dropped and added again keeps its matchIndex. The leader promotes it, although it is down.`,
    source: 'dissertation §4.2.1',
    edits: editsOf('extensions/joint.ts')('added.reduce(meet, s)', 's'),
  },
  'learner-tells-no-term': {
    story: `A learner ignores a pre-vote of an older term. It may be a voter already, and the candidate never learns the term.`,
    source: 'dissertation §9.6',
    edits: silentIf(`${IS_LEARNER} && m.term < state.currentTerm`),
  },
  'learner-learns-no-term': {
    story: `A learner ignores a pre-vote of a newer term. It may have missed its promotion and an election.`,
    source: 'dissertation §9.6',
    edits: silentIf(`${IS_LEARNER} && m.term > state.currentTerm`),
  },
  'learner-ignores-learners': {
    story: `A learner ignores the pre-votes of another learner. Both may be voters already.`,
    source: 'dissertation §4.2.1',
    edits: silentIf(`${IS_LEARNER} && ${FROM_LEARNER}`),
  },
  'voter-ignores-learners': {
    story: `A voter ignores the pre-votes of a learner. It may have missed the promotion.`,
    source: 'dissertation §4.2.1',
    edits: silentIf(`!${IS_LEARNER} && ${FROM_LEARNER}`),
  },
  'lease-of-a-learner-stays': {
    story: `A learner never forgets its leader. If it has missed its promotion, it denies the pre-vote that a majority needs.`,
    source: 'dissertation §9.6',
    edits: leaseStaysIf(IS_LEARNER),
  },
  'candidate-asks-only-new-voters': {
    story: `In a joint configuration, a server asks only the new voters for pre-votes. It also needs the old ones.`,
    source: '§6',
    edits: [
      imports,
      preVote(
        'peers(s, env).map(',
        'peers(s, env).filter((id) => voters(s, env).at(-1).includes(id)).map(',
      ),
    ],
  },
  'rejects-commands-while-joint': {
    story: `A leader rejects commands while its configuration is joint. Each change of the voters stops the service.`,
    source: '§6',
    edits: learners(
      '    ...inner,\n',
      `    ...inner,
      clientRequest: (s, command, env) =>
        voters(s, env).length > 1 ? only(s, rejected(s.leaderId)) : inner.clientRequest(s, command, env),\n`,
    ),
  },
  'leaves-joint-only-when-idle': {
    story: `A leader leaves the joint configuration only when its whole log is committed. Under steady load, it never does.`,
    source: '§6',
    edits: [
      joint('import { append }', "import { lastIndex } from '../log.ts';\nimport { append }"),
      joint(
        '|| !mayAppend(s)) return null',
        '|| !mayAppend(s) || s.commitIndex < lastIndex(s)) return null',
      ),
    ],
  },
  'goal-moves-with-each-heartbeat': {
    story: `A leader notes its commitIndex with each heartbeat. Under load, it never promotes a learner that is more than a
      heartbeat away.`,
    source: 'dissertation §4.2.1',
    edits: learners(
      '    ...inner,\n',
      '    ...inner, heartbeatTimeout: (s, env) => inner.heartbeatTimeout(endRound(s), env),\n',
    ),
  },
  'ten-entries-behind-is-enough': {
    story: `A leader promotes a learner that lacks at most ten entries, however old they are. That learner may be down.`,
    source: 'dissertation §4.2.1',
    edits: learners('Math.max(goal, 1)', 'Math.max(goal - 10, 1)'),
  },
  'outgoing-voter-refuses-snapshots': {
    story: `A server refuses a joint snapshot in which it is only an old voter. It gets no entries until the leader takes
      another snapshot.`,
    source: 'etcd-io/etcd#12631',
    edits: learners(
      '    ...inner,\n',
      `    ...inner,
      handleInstallSnapshotRequest(s, m, env) {
        const [old, next] = m.snapshot.voters ?? [];
        const isOutgoing = next !== undefined && old.includes(env.id) && !next.includes(env.id);
        if (!isOutgoing) return inner.handleInstallSnapshotRequest(s, m, env);
        const { from, to, term } = m;
        const heartbeat = { type: 'AppendEntriesRequest', from, to, term, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
        const { state, effects } = inner.handleAppendEntriesRequest(s, heartbeat, env);
        return { state, effects: effects.filter(({ type }) => type !== 'send') };
      },\n`,
    ),
  },
});
