/** Mistakes in the subject of a step, as edits of the step-by-step solution after that step. */
import type { Edit } from '../sandbox/compile/bundle.ts';

export interface SubjectMistake {
  readonly step: string;
  readonly name: string;
  readonly edit: Edit;
}

type MistakeRow = readonly [name: string, file: string, find: string, replace?: string];

const PRE_VOTE = 'extensions/pre-vote';
const CHECK_QUORUM = 'extensions/check-quorum';
const TRANSFER = 'extensions/transfer';

const ROWS: Readonly<Record<string, readonly MistakeRow[]>> = {
  '2A-1': [
    ['no first timer', 'restart', '[armElectionTimer(env)]', '[]'],
    ['no own vote', 'election', 'votesGranted: [env.id],'],
    ['no new term', 'election', 'state.currentTerm + 1', 'state.currentTerm'],
  ],
  '2A-2': [
    ['a heartbeat restarts no timer', 'replication', 'effects.push(armElectionTimer(env));'],
    ['follows an old leader', 'replication', 'm.term < s.currentTerm', 'false'],
    ['stays a candidate', 'replication', "role: 'follower', "],
    ['keeps its term', 'term', 'currentTerm: m.term, '],
    ['asks nobody', 'election', ', ...requests'],
  ],
  '2A-3': [
    ['forgets its vote', 'election', 's = { ...s, votedFor: m.from };'],
    ['never clears its vote', 'term', ', votedFor: null'],
    ['votes in an old term', 'election', 'm.term === s.currentTerm && '],
    ['a vote restarts no timer', 'election', 'effects.push(armElectionTimer(env));'],
  ],
  '2A-4': [
    ['counts old votes', 'election', 'm.term !== s.currentTerm || '],
    ['counts a vote twice', 'election', ' || s.votesGranted.includes(m.from)'],
    ['counts denials', 'election', '!m.voteGranted || '],
  ],
  '2A-5': [
    ['steps down without a timer', 'term', ', armElectionTimer(env)'],
    ['a new term keeps the leader', 'term', ', leaderId: null'],
    ['a candidate keeps the leader', 'election', 'leaderId: null,'],
  ],
  '2A-6': [['half is a majority', 'quorum', 'length > servers', 'length >= servers']],
  '2B-1': [
    ['no consistency check', 'replication', 'termAt(s, m.prevLogIndex) !== m.prevLogTerm', 'false'],
    ['accepts a gap', 'replication', 'if (termAt', 'if (m.prevLogIndex <= lastIndex(s) && termAt'],
    ['compares no terms', 'replication', '!== m.prevLogTerm', '=== undefined'],
    ['appends twice', 'replication', 'if (index > lastIndex(s)) '],
    ['lowers commitIndex', 'commit', 'commitIndex <= state.commitIndex', 'false'],
    ['acknowledges nothing', 'replication', 'matchIndex: lastNew', 'matchIndex: 0'],
  ],
  '2B-2': [
    ['deletes without a conflict', 'replication', ' && termAt(s, index) !== entry.term'],
    ['commits its whole log', 'replication', 'Commit, lastNew', 'Commit, lastIndex(s)'],
    ['acknowledges its whole log', 'replication', 'Index: lastNew', 'Index: lastIndex(s)'],
  ],
  '2B-4': [
    ['the longer log wins', 'log', 'last.term !== lastTerm(log)', 'false'],
    ['an equal log loses', 'log', 'last.index >=', 'last.index >'],
    ['asks with term 0', 'election', 'lastTerm(s)', '0'],
  ],
  '2B-5': [
    ['no nextIndex', 'election', ', nextIndex, matchIndex }', ' }'],
    ['announces no commit', 'replication', 'leaderCommit: s.commitIndex', 'leaderCommit: 0'],
    ['sorts indexes as text', 'quorum', '(a, b) => b - a)', ').reverse()'],
    ['half commits', 'quorum', 'sorted.length / 2', '(sorted.length - 1) / 2'],
    [
      'nextIndex stays',
      'replication',
      'nextIndex: { ...s.nextIndex, [m.from]: m.matchIndex + 1 },',
    ],
  ],
  '2B-6': [
    ['nextIndex has no floor', 'replication', ', s.matchIndex[m.from]! + 1'],
    [
      'needs a hint',
      'replication',
      's.nextIndex[m.from]! - 1',
      'm.conflictIndex ?? s.nextIndex[m.from]!',
    ],
  ],
  '2B-7': [
    ['commits any term', 'commit', ' && termAt(state, n) === state.currentTerm'],
    ['keeps matchIndex', 'election', '[peer] = 0', '[peer] = state.matchIndex[peer] ?? 0'],
    ['counts old replies', 'replication', 'm.term !== s.currentTerm || '],
  ],
  '2C-1': [
    ['restarts without its vote', 'restart', 'disk?.votedFor ?? '],
    ['restarts without its log', 'restart', 'disk?.log ?? '],
    ['stores no vote', 'election', 'push(persist(s), ', 'push('],
    ['stores no new term', 'term', 'after.currentTerm !== before.currentTerm', 'false'],
    ['a follower stores no entry', 'replication', 's.log !== state.log', 'false'],
    ['a leader stores no entry', 'replication', '[persist(s), ', '['],
  ],
  '2C-2': [
    ['compares lengths', 'replication', 's.log !== state.log', 's.log.length !== state.log.length'],
    ['applies nothing again', 'restart', 'lastApplied: 0', 'lastApplied: disk?.log.length ?? 0'],
  ],
  '2C-3': [
    [
      'applies first',
      'replication',
      '...effects, ...committed.effects',
      '...committed.effects, ...effects',
    ],
  ],
  '2C-5': [
    ['gives no hint', 'replication', ', ...hintFor(s, m.prevLogIndex)'],
    ['ignores the hint', 'replication', 'm.conflictIndex === undefined', 'true'],
  ],
  '2D-1': [
    ['the old lastIndex', 'log', 'base(log) + log.log.length', 'log.log.length'],
    ['the old lastTerm', 'log', '?.term ?? log.snapshot?.lastIncludedTerm', '?.term'],
    ['the old termAt', 'log', 'index === base(log)', 'index === 0'],
    ['the old entryAt', 'log', '[index - base(log) - 1]', '[index - 1]'],
    ['the old entriesFrom', 'log', 'start = index - base(log)', 'start = index'],
    ['the old deletion', 'log', '(0, index - base(log) - 1)', '(0, index - 1)'],
    ['takes an older snapshot', 'snapshot', ' || index <= base(state)'],
  ],
  '2D-2': [
    ['restarts without restore', 'restart', 'restore(snapshot), '],
    [
      'applies from index 1',
      'restart',
      'lastApplied: snapshot?.lastIncludedIndex ??',
      'lastApplied:',
    ],
  ],
  '2D-3': [
    ['installs an old snapshot', 'snapshot', 'end > s.commitIndex', 'true'],
    ['installs without persist', 'snapshot', 'push(persist(s), ', 'push('],
    ['installs without restore', 'snapshot', ', restore(m.snapshot)'],
  ],
  '2D-4': [['keeps any entries', 'snapshot', '=== m.snapshot.lastIncludedTerm', '!== undefined']],
  '2D-5': [
    ['sends the snapshot too late', 'replication', 'next <= base(s)', 'next < base(s)'],
    ['counts its newest snapshot', 'snapshot', ']: m.matchIndex }', ']: base(s) }'],
  ],
  '2E-1': [
    ['waits for the commit', 'configuration', 'lastIndex(state), env', 'state.commitIndex, env'],
    ['ignores the snapshot', 'configuration', 'state.snapshot?.servers ?? '],
    ['stores the first servers', 'snapshot', 'configurationAt(state, index, env)', 'env.servers'],
  ],
  '2E-2': [
    [
      'a new server starts elections',
      'election',
      '!configuration(state, env).includes(env.id)',
      'false',
    ],
    ['a snapshot without servers', 'snapshot', 'servers.length === 0', 'false'],
  ],
  '2E-3': [
    [
      'the bug of 2015',
      'membership',
      'termAt(state, state.commitIndex) !== state.currentTerm',
      'false',
    ],
    ['no no-op', 'membership', 'lastTerm(state) === state.currentTerm', 'true'],
    ['two changes under way', 'membership', ' || !configurationIsCommitted(state)'],
  ],
  '2E-4': [
    ['never steps down', 'commit', 'mayBeNeeded(committed.state, env)', 'true'],
    ['counts its own vote', 'quorum', '.filter((server) => servers.includes(server))'],
    [
      'stops its elections early',
      'election',
      'mayBeNeeded(state, env)',
      'configuration(state, env).includes(env.id)',
    ],
  ],
  '2E-5': [
    ['listens to a removed server', 'election', 'state.leaderId !== null', 'false'],
    ['keeps matchIndex', 'replication', 's.matchIndex[m.from]! >= next', 'false'],
  ],
  '2F-1': [
    ['a lone server asks', PRE_VOTE, ' || alone'],
    ['asks only once', PRE_VOTE, 'armElectionTimer(env), '],
    ['grants to an older log', PRE_VOTE, ' && fresh'],
    ['reads its vote', PRE_VOTE, '&& fresh', '&& fresh && s.votedFor === null'],
    ['a pre-vote restarts the timer', PRE_VOTE, 'only(s, ', 'only(s, armElectionTimer(env), '],
    ['counts denials', PRE_VOTE, '!m.body.granted || '],
    ['counts old grants', PRE_VOTE, ' || m.term !== s.currentTerm'],
    ['counts a grant twice', PRE_VOTE, ' || s.preVotes.from.includes(m.from)'],
  ],
  '2F-2': [
    ['grants during the lease', PRE_VOTE, ' && s.leaderId === null'],
    ['the lease does not end', PRE_VOTE, ': endLease(s)', ': only(s)'],
    [
      'a snapshot renews no lease',
      PRE_VOTE,
      'm.term !== step',
      "'snapshot' in m || m.term !== step",
    ],
    ['an old leader renews the lease', PRE_VOTE, 'm.term !== step.state.currentTerm', 'false'],
    ['a follower counts on', PRE_VOTE, 'only({ ...s, preVotes: null }', 'only(s'],
    ['a leader counts on', PRE_VOTE, '? { ...s, preVotes: null }', '? s'],
  ],
  '2F-3': [
    ['each heartbeat starts a round', CHECK_QUORUM, ' && s.silent?.term !== s.currentTerm'],
    [
      'rounds only in its first term',
      CHECK_QUORUM,
      's.silent?.term !== s.currentTerm',
      '!s.silent',
    ],
    ['only one round', CHECK_QUORUM, 'return listen(s, env)', 'return only(s)'],
    ['needs all servers', CHECK_QUORUM, 'isQuorum(heard, members)', 'silent.length === 0'],
    ['counts the first servers', CHECK_QUORUM, 'configuration(s, env)', 'env.servers'],
    ['steps down without a timer', CHECK_QUORUM, ', ...termEffects(s, follower, env)'],
    ['stepping down keeps leaderId', CHECK_QUORUM, ', leaderId: null'],
  ],
  '2F-4': [
    ['accepts any target', TRANSFER, ' || !peers(s, env).includes(to)'],
    ['accepts commands', TRANSFER, '=== null ? inner.client', '!== undefined ? inner.client'],
    ['accepts changes', TRANSFER, '=== null ? inner.change', '!== undefined ? inner.change'],
    ['does not wait for the target', TRANSFER, 's.matchIndex[to] !== lastIndex(s)', 'false'],
    ['checks the target only once', TRANSFER, 'from === target(s)', 'false'],
    ['obeys an old leader', TRANSFER, 'm.term < s.currentTerm', 'false'],
    ['a transfer outlives its term', TRANSFER, '?.term === s.currentTerm'],
    ['ignores the target', 'election', ' && !configuration(state, env).includes(m.from)'],
    ['always ignores outsiders', 'election', 'state.leaderId !== null && '],
  ],
  '2F-5': [
    ['never aborts', TRANSFER, 'beats + 1', 'beats'],
    ['aborts at once', TRANSFER, '>= electionTimeoutMaxMs', '> 0'],
    ['each request restarts the time', TRANSFER, 'target(s) !== null', 'false'],
  ],
  '3A-1': [['keeps the old store', 'service/sessions', '{ ...r, store }', 'r']],
  '3B-1': [['does not count a no-op', 'service/server', '{ ...s, lastApplied: index }', 's']],
  '3C-1': [
    ['saves the old state', 'service/server', '(index, replicated)', '(index, s.replicated)'],
  ],
  '3D-1': [['does not count itself', 'service/reads', 'count: 1', 'count: 0']],
};

export const stepMistakes: readonly SubjectMistake[] = Object.entries(ROWS).flatMap(
  ([step, rows]) =>
    rows.map(([name, file, find, replace = '']) => ({
      step,
      name,
      edit: { file: `${file}.ts`, find, replace },
    })),
);
