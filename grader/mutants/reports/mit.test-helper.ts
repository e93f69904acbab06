/**
 * A Raft for labs 2A to 2D in the style of MIT's lab: one mutable object, long handlers, and a dummy entry that each
 * handler adds and removes. Its file is in `mutants/mit/`. A model wrote the Raft and its mistakes.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { ROOT } from '../../sandbox/root.ts';
import { type MistakesByLab, raftInStyle } from '../undergraduate.test-helper.ts';

export function mitRaft(): Promise<string> {
  return raftInStyle('mit');
}

const SOURCE = readFileSync(join(ROOT, 'grader/mutants/mit/raft.ts.txt'), 'utf8').replaceAll(
  '\r\n',
  '\n',
);

/** Replaces the first occurrence of a text in one function. The handlers of this style repeat many lines. */
export function inFunction(name: string, find: string, replace: string): readonly Edit[] {
  const code = SOURCE.slice(SOURCE.indexOf(`function ${name}(`));
  const at = code.indexOf(find);
  if (at < 0 || at > code.indexOf('\n}\n')) throw new Error(`${name} lacks the text ${find}`);
  const start = code.slice(0, at);
  return [{ file: 'raft.ts', find: start + find, replace: start + replace }];
}

/** The edits with which the dummy entry stays in the state. */
export const DUMMY_IN_STATE: readonly Edit[] = [
  ...inFunction(
    'load',
    "  rf.log.unshift({ term: rf.snapshot ? rf.snapshot.lastIncludedTerm : 0, payload: { kind: 'noop' } });\n",
    '',
  ),
  ...inFunction('done', '  rf.log.shift();\n', ''),
  ...inFunction('persist', 'rf.log.slice(1)', 'rf.log.slice()'),
];

export const MIT_MISTAKES: MistakesByLab = {
  '2A': {
    'steps-down-in-the-same-term': inFunction('AppendEntries', 'args.term > rf', 'args.term >= rf'),
    'denied-vote-restarts-the-timer': inFunction(
      'RequestVote',
      '  reply.term = rf.currentTerm;\n',
      '  reply.term = rf.currentTerm;\n  resetElectionTimer(out, env);\n',
    ),
    'keeps-old-votes': inFunction(
      'startElection',
      'rf.votesGranted = [env.id];',
      'if (!rf.votesGranted.includes(env.id)) rf.votesGranted.push(env.id);',
    ),
    'vote-not-cleared': inFunction('becomeFollower', '  rf.votedFor = null;\n', ''),
    'reply-has-the-old-term': inFunction('RequestVote', '  reply.term = rf.currentTerm;\n', ''),
    'half-is-a-majority': inFunction('onVoteReply', 'length > env', 'length >= env'),
    'counts-a-vote-twice': inFunction(
      'onVoteReply',
      ' || rf.votesGranted.includes(reply.from)',
      '',
    ),
    'stale-vote-counts': inFunction('onVoteReply', ' || reply.term !== rf.currentTerm', ''),
    'ticks-once': inFunction(
      'ticker',
      "  out.push({ type: 'setTimer', timer: 'heartbeat', ms: 100 });\n",
      '',
    ),
    'heartbeat-leaves-the-timer': inFunction(
      'AppendEntries',
      '  resetElectionTimer(out, env);\n',
      '',
    ),
    'candidate-stays': inFunction('AppendEntries', "  rf.role = 'follower';\n", ''),
    'fixed-timeout': inFunction('resetElectionTimer', 'env.random() * 300', 'env.random()'),
    'no-vote-for-itself': inFunction('startElection', 'rf.votedFor = env.id', 'rf.votedFor = null'),
  },
  '2B': {
    'loop-ends-at-the-leader': inFunction('broadcast', 'continue;', 'break;'),
    'next-index-too-high': inFunction('becomeLeader', 'rf.log.length;', 'rf.log.length + 1;'),
    'commits-an-older-term': inFunction(
      'updateCommitIndex',
      '    if (rf.log[n - rf.base].term !== rf.currentTerm) break;\n',
      '',
    ),
    'leader-not-counted': inFunction('updateCommitIndex', 'count = 1', 'count = 0'),
    'length-as-last-index': inFunction('startElection', 'rf.log.length - 1,', 'rf.log.length,'),
    'resends-the-previous-entry': inFunction(
      'sendAppendEntries',
      'prevLogIndex + 1 -',
      'prevLogIndex -',
    ),
    'always-truncates': inFunction(
      'AppendEntries',
      '    if (index - rf.base < rf.log.length && rf.log[index - rf.base].term === args.entries[i].term) continue;\n',
      '',
    ),
    'acknowledges-its-whole-log': inFunction(
      'AppendEntries',
      'reply.matchIndex = lastNew',
      'reply.matchIndex = rf.base + rf.log.length - 1',
    ),
    'commits-beyond-the-request': inFunction(
      'AppendEntries',
      'rf.commitIndex = Math.min(args.leaderCommit, lastNew)',
      'rf.commitIndex = args.leaderCommit',
    ),
    'leader-does-not-apply': inFunction('onAppendReply', '    applier(rf, out);\n', ''),
    'applies-the-next-entry': inFunction(
      'applier',
      'rf.lastApplied - rf.base',
      'rf.lastApplied - rf.base - 1',
    ),
    'accepts-with-the-length': inFunction('Start', 'rf.log.length - 1', 'rf.log.length'),
    'longer-log-wins': inFunction(
      'RequestVote',
      'args.lastLogTerm < myLastTerm || (args.lastLogTerm === myLastTerm && args.lastLogIndex < myLastIndex)',
      'args.lastLogIndex < myLastIndex',
    ),
    'never-backs-up': inFunction('onAppendReply', '  rf.nextIndex[peer] = next;\n', ''),
    'stale-reply-counts': inFunction('onAppendReply', ' || reply.term !== rf.currentTerm', ''),
  },
  '2C': {
    'restart-loses-an-entry': inFunction(
      'Make',
      'rf.log.push(...disk.log);',
      'if (disk.log.length > 0) rf.log = [...disk.log];',
    ),
    'vote-not-loaded': inFunction('Make', '    rf.votedFor = disk.votedFor;\n', ''),
    'vote-not-persisted': inFunction('RequestVote', '    persist(rf, out);\n', ''),
    'entries-not-persisted': inFunction('AppendEntries', '    persist(rf, out);\n', ''),
    'command-not-persisted': inFunction('Start', '  persist(rf, out);\n', ''),
    'persists-the-dummy': inFunction('persist', 'rf.log.slice(1)', 'rf.log.slice()'),
    'persists-too-early': inFunction(
      'startElection',
      '  rf.votedFor = env.id;\n  rf.leaderId = null;\n  rf.votesGranted = [env.id];\n  persist(rf, out);\n',
      '  persist(rf, out);\n  rf.votedFor = env.id;\n  rf.leaderId = null;\n  rf.votesGranted = [env.id];\n',
    ),
  },
  '2D': {
    'last-applied-stays': inFunction('InstallSnapshot', '  rf.lastApplied = last;\n', ''),
    'cuts-after-the-new-base': inFunction(
      'TakeSnapshot',
      '  rf.log = rf.log.slice(index - rf.base);\n  rf.base = index;\n',
      '  rf.base = index;\n  rf.log = rf.log.slice(index - rf.base);\n',
    ),
    'base-not-installed': inFunction('InstallSnapshot', '  rf.base = last;\n', ''),
    'base-not-loaded': inFunction(
      'Make',
      'rf.base = disk.snapshot.lastIncludedIndex',
      'rf.base = 0',
    ),
    'snapshot-has-the-current-term': inFunction(
      'TakeSnapshot',
      'rf.log[index - rf.base].term',
      'rf.currentTerm',
    ),
    'installs-an-old-snapshot': inFunction(
      'InstallSnapshot',
      'last <= rf.commitIndex',
      'last <= rf.base',
    ),
    'previous-term-without-base': inFunction(
      'sendAppendEntries',
      'rf.log[prevLogIndex - rf.base]',
      'rf.log[prevLogIndex]',
    ),
    'snapshot-reply-leaves-next-index': inFunction(
      'onSnapshotReply',
      '    rf.nextIndex[reply.from] = reply.matchIndex + 1;\n',
      '',
    ),
    'restart-does-not-restore': inFunction(
      'Make',
      "      out.push({ type: 'restore', snapshot: disk.snapshot });\n",
      '',
    ),
  },
};

/** Another model wrote these after the reports were developed, and without seeing any. */
export const UNSEEN_MIT_MISTAKES: MistakesByLab = {
  '2A': {
    'floor-around-random-only': inFunction(
      'resetElectionTimer',
      'Math.floor(env.random() * 300)',
      'Math.floor(env.random()) * 300',
    ),
    'votes-carry-over-to-next-election': inFunction(
      'startElection',
      'rf.votesGranted = [env.id];',
      'if (!rf.votesGranted.includes(env.id)) rf.votesGranted.push(env.id);',
    ),
    'deposed-leader-gets-no-election-timer': inFunction(
      'becomeFollower',
      '    resetElectionTimer(out, env);\n',
      '',
    ),
    'vote-reply-guard-uses-and': inFunction(
      'onVoteReply',
      "rf.role !== 'candidate' || reply.term !== rf.currentTerm",
      "rf.role !== 'candidate' && reply.term !== rf.currentTerm",
    ),
    'ticker-arms-election-timer': inFunction(
      'ticker',
      "out.push({ type: 'setTimer', timer: 'heartbeat', ms: 100 });",
      'resetElectionTimer(out, env);',
    ),
    'equal-term-vote-request-steps-down': inFunction(
      'RequestVote',
      'if (args.term > rf.currentTerm) becomeFollower',
      'if (args.term >= rf.currentTerm) becomeFollower',
    ),
  },
  '2B': {
    'heartbeat-skips-term-comparison': inFunction(
      'AppendEntries',
      'if (args.prevLogIndex > rf.base && rf.log[',
      'if (args.entries.length > 0 && args.prevLogIndex > rf.base && rf.log[',
    ),
    'applies-one-entry-per-commit': inFunction(
      'applier',
      'while (rf.lastApplied < rf.commitIndex)',
      'if (rf.lastApplied < rf.commitIndex)',
    ),
    'match-index-kept-from-earlier-leadership': inFunction(
      'becomeLeader',
      'rf.matchIndex[peer] = 0;',
      'rf.matchIndex[peer] ??= 0;',
    ),
    'acknowledgement-credits-whole-log': inFunction(
      'onAppendReply',
      'if (reply.matchIndex > rf.matchIndex[peer]) rf.matchIndex[peer] = reply.matchIndex;',
      'rf.matchIndex[peer] = rf.base + rf.log.length - 1;',
    ),
    'vote-needs-longer-log-despite-newer-term': inFunction(
      'RequestVote',
      '(args.lastLogTerm === myLastTerm && args.lastLogIndex < myLastIndex)',
      'args.lastLogIndex < myLastIndex',
    ),
    'commit-counts-next-index': inFunction(
      'updateCommitIndex',
      'rf.matchIndex[peer] >= n',
      'rf.nextIndex[peer] >= n',
    ),
  },
  '2C': {
    'persists-only-committed-entries': inFunction(
      'persist',
      'log: rf.log.slice(1)',
      'log: rf.log.slice(1, rf.commitIndex - rf.base + 1)',
    ),
    'candidate-persists-before-own-vote': inFunction(
      'startElection',
      '  rf.votedFor = env.id;\n  rf.leaderId = null;\n  rf.votesGranted = [env.id];\n  persist(rf, out);\n',
      '  persist(rf, out);\n  rf.votedFor = env.id;\n  rf.leaderId = null;\n  rf.votesGranted = [env.id];\n',
    ),
    'follower-persists-only-when-log-grows': inFunction(
      'AppendEntries',
      '    persist(rf, out);\n',
      '    if (rf.log.length - 1 > state.log.length) persist(rf, out);\n',
    ),
    'restart-ignores-disk-with-empty-log': inFunction(
      'Make',
      'if (disk !== null) {',
      'if (disk !== null && (disk.log.length > 0 || disk.snapshot !== null)) {',
    ),
    'leader-persists-before-append': inFunction(
      'Start',
      "  rf.log.push({ term: rf.currentTerm, payload: { kind: 'command', command } });\n  persist(rf, out);\n",
      "  persist(rf, out);\n  rf.log.push({ term: rf.currentTerm, payload: { kind: 'command', command } });\n",
    ),
    'vote-persisted-only-with-new-term': inFunction(
      'RequestVote',
      '    persist(rf, out);\n',
      '    if (args.term > state.currentTerm) persist(rf, out);\n',
    ),
  },
  '2D': {
    'voter-last-index-ignores-snapshot': inFunction(
      'RequestVote',
      'const myLastIndex = rf.base + rf.log.length - 1;',
      'const myLastIndex = rf.log.length - 1;',
    ),
    'snapshot-reply-credits-current-snapshot': inFunction(
      'onSnapshotReply',
      '    rf.matchIndex[reply.from] = reply.matchIndex;\n    rf.nextIndex[reply.from] = reply.matchIndex + 1;\n',
      '    rf.matchIndex[reply.from] = rf.base;\n    rf.nextIndex[reply.from] = rf.base + 1;\n',
    ),
    'snapshot-takes-term-of-last-entry': inFunction(
      'TakeSnapshot',
      'lastIncludedTerm: rf.log[index - rf.base].term',
      'lastIncludedTerm: rf.log[rf.log.length - 1].term',
    ),
    'install-keeps-suffix-without-term-check': inFunction(
      'InstallSnapshot',
      'if (last - rf.base < rf.log.length && rf.log[last - rf.base].term === args.snapshot.lastIncludedTerm) {',
      'if (last - rf.base < rf.log.length) {',
    ),
    'covered-entry-ends-append-loop': inFunction(
      'AppendEntries',
      'if (index <= rf.base) continue;',
      'if (index <= rf.base) break;',
    ),
    'dummy-entry-takes-current-term': inFunction(
      'load',
      'rf.snapshot ? rf.snapshot.lastIncludedTerm : 0',
      'rf.snapshot ? rf.currentTerm : 0',
    ),
  },
};
