/**
 * A Raft for labs 2A to 2D in a functional style: curried helpers build a function from a state to a step, and the
 * handler applies it. Its files are in `functional/`. A model wrote the Raft and its mistakes.
 */
import { change, editsOf } from './mutant.ts';
import { type MistakesByLab, raftInStyle } from './undergraduate.test-helper.ts';

export function functionalRaft(): Promise<string> {
  return raftInStyle('functional');
}

const { commit, election, log, raft, replication, restart, snapshot, term } = change;
const fp = editsOf('fp.ts');

export const FUNCTIONAL_MISTAKES: MistakesByLab = {
  '2A': {
    'candidate-does-not-follow': [
      term("set({ role: 'follower', leaderId: m.from })", 'set({ leaderId: m.from })'),
    ],
    'deposed-without-timer': [
      term(
        "seq(tell(cancelTimer('heartbeat')), resetElectionTimer(env))",
        "tell(cancelTimer('heartbeat'))",
      ),
    ],
    'equal-term-is-newer': [term('m.term > s.currentTerm', 'm.term >= s.currentTerm')],
    'grant-without-timer': [
      election('    resetElectionTimer(env),\n    answer(m, true),', '    answer(m, true),'),
    ],
    'stale-vote-counts': [election("isAnswerTo('candidate', m)(s)", "is('candidate')(s)")],
    'tally-before-vote': [
      election('seq(addVote(m.from), tally(env))', 'seq(tally(env), addVote(m.from))'),
    ],
    'vote-not-recorded': [election('    set({ votedFor: m.from }),\n', '')],
    'vote-outlives-its-term': [term('votedFor: null, ', '')],
  },
  '2B': {
    'acknowledges-its-whole-log': [
      replication(
        '() => ({ success: true, matchIndex: lastNew(m) })',
        '(s) => ({ success: true, matchIndex: lastIndex(s) })',
      ),
    ],
    'applied-not-moved': [commit('  modify((s) => ({ lastApplied: s.commitIndex })),\n', '')],
    'clamp-swapped': [
      replication(
        'clamp(matchOf(s, m.from) + 1, nextOf(s, m.from))',
        'clamp(nextOf(s, m.from), matchOf(s, m.from) + 1)',
      ),
    ],
    'commit-falls': [commit('Math.max(s.commitIndex, index)', 'index')],
    'commits-before-it-counts': [
      replication(
        'setMatch(peer, index),\n      setNext(peer, index + 1),\n      advanceCommit(env),',
        'advanceCommit(env),\n      setMatch(peer, index),\n      setNext(peer, index + 1),',
      ),
    ],
    'commits-older-terms': [commit('termAt(s, n) === s.currentTerm ? n : s.commitIndex', 'n')],
    'first-entry-only': [log('...entries.slice(fresh)]', 'entries[fresh]!]')],
    'late-request-truncates': [log('? l.log\n', '? before(l, prevIndex + 1 + entries.length)\n')],
    'longer-log-needed': [
      log('? last.term > lastTerm(l)', '? last.term > lastTerm(l) && last.index >= lastIndex(l)'),
    ],
    'match-starts-at-end': [election('() => 0)', '() => lastIndex(s))')],
    'range-lacks-its-end': [fp('to - from + 1', 'to - from')],
    'sort-ascending': [fp('b - a', 'a - b')],
  },
  '2C': {
    'disk-is-overridden': [restart('{ ...initial, ...disk }', '{ ...disk, ...initial }')],
    'proposal-not-saved': [replication('append(command),\n        save,', 'append(command),')],
    'saves-before-it-votes': [
      election('set({ votedFor: m.from }),\n    save,', 'save,\n    set({ votedFor: m.from }),'),
    ],
    'term-not-saved': [term('      save,\n', '')],
  },
  '2D': {
    'after-off-by-one': [log('l.log.slice(offset(l, index) + 1)', 'l.log.slice(offset(l, index))')],
    'install-keeps-last-applied': [snapshot(', lastApplied: snapshot.lastIncludedIndex', '')],
    'installs-an-old-snapshot': [snapshot('> s.commitIndex', '> baseIndex(s)')],
    'table-entry-does-nothing': [
      raft(
        'InstallSnapshotResponse: onSnapshotResponse',
        'InstallSnapshotResponse: () => () => seq()',
      ),
    ],
  },
};
