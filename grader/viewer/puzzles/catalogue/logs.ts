/** The puzzles on logs. In each, the reader commits an entry, and elects a leader without it. */
import { becomeFollower } from '../model/rules.ts';
import { COMMIT_RULE, type Puzzle, RESTART_RULE, VOTE_RULE, withRule } from './puzzle.ts';

export const LOG_PUZZLES: readonly Puzzle[] = [
  {
    id: 'any-log',
    title: 'Any log will do',
    paperRule: VOTE_RULE,
    changedRule: 'A voter does not compare logs.',
    newMove:
      '“Command” lets a leader append an entry. “Send to” copies its log to one server, with all retries and replies. The leader commits its entry as soon as a majority has it.',
    serverCount: 3,
    rules: withRule('isUpToDate', () => true),
    solution: 't1.v13.c1.s12.t3.v31',
    idea: 'Commit an entry on two servers. Then elect the third one in a later term.',
    lesson:
      'A majority has each committed entry, so every winner needs the vote of a server that has it. That server must deny its vote to a candidate without the entry.',
    chapter: 'log.html#isUpToDate',
    step: ['2B', 'Step 4: The election restriction'],
  },
  {
    id: 'forgotten-log',
    title: 'The forgotten log',
    paperRule: RESTART_RULE,
    changedRule: 'A server forgets its log when it restarts.',
    serverCount: 3,
    rules: withRule('restart', (server) => ({ ...becomeFollower(server), log: [] })),
    solution: 't1.v12.c1.s12.r2.t2.v23',
    idea: 'Commit an entry on two servers. How many have it after one of them restarts?',
    lesson:
      'The leader commits an entry because a majority has it. If one of those servers forgets the entry, the servers without it can be a majority.',
    chapter: 'term.html#persistIfChanged',
    step: ['2C', 'Step 1: Write and read the disk'],
  },
  {
    id: 'late-request',
    title: 'The late request',
    paperRule: 'A follower deletes entries only if they conflict with the leader’s (§5.3).',
    changedRule: 'A follower deletes all its entries after the last one in the request.',
    newMove:
      'With “hold it”, the leader sends its log as it is now, but the request stays in the network until you click “Deliver it”.',
    serverCount: 3,
    canHold: 'append',
    rules: withRule('store', ({ sent }) => sent),
    solution: 't1.v12.hs12.c1.s12.d.t2.v23',
    idea: 'Hold a request while the leader’s log is short. Deliver it after the follower has helped to commit a newer entry.',
    lesson:
      'Requests can arrive out of order. An old request ends early, but the leader may already have counted the entries after its end.',
    chapter: 'replication.html#storeEntries',
    step: ['2B', 'Step 2: Replace conflicts'],
  },
  {
    id: 'old-leader',
    title: 'The old leader',
    paperRule: 'A server rejects a request from an older term (§5.1).',
    changedRule: 'A server also accepts entries from the leader of an older term.',
    serverCount: 3,
    rules: withRule('obeysLeader', () => true),
    solution: 't1.v12.t2.v23.c2.s23.c1.s13.t3.v31',
    idea: 'A leader that hears nothing stays leader, and still takes commands. Let it overwrite an entry that its successor has committed.',
    lesson:
      'A partitioned leader does not know that it was replaced. Its log can lack entries that a later leader commits, so a server in a later term must not accept it.',
    chapter: 'replication.html#handleAppendEntriesRequest',
    step: ['2A', 'Step 2: Follow a leader'],
  },
  {
    id: 'longest-log',
    title: 'The longest log',
    paperRule: VOTE_RULE,
    changedRule: 'A voter compares only the lengths of the logs.',
    serverCount: 3,
    rules: withRule('isUpToDate', ({ candidate, voter }) => candidate.length >= voter.length),
    solution: 't1.v12.c1.t2.v23.c2.s23.s13.t1.v13',
    idea: 'Let a leader append an entry that it never sends. Let the next leader commit another entry at that index.',
    lesson:
      'The length of a log does not tell which entries it has. An old leader’s uncommitted entries can make its log long enough, although it lacks a committed entry. The last term reveals such a log.',
    chapter: 'log.html#isUpToDate',
    step: ['2B', 'Step 4: The election restriction'],
  },
  {
    id: 'consistency-check',
    title: 'Half a consistency check',
    paperRule:
      'A follower accepts new entries only if it has the entry before them, with the same index and term (§5.3).',
    changedRule: 'A follower checks only that it has some entry at that index.',
    newMove:
      'A new leader assumes that each follower has the log with which it was elected. It sends only the later entries, and goes back if the follower rejects them.',
    serverCount: 3,
    rules: withRule('isConsistent', (log, { prevLogIndex }) => log.length >= prevLogIndex),
    solution: 't1.v12.c1.t2.v23.c2.r2.t2.v23.c2.s21.t1.v13',
    idea: 'Give two servers different entries at index 1. Elect one of them again, and let it commit index 2 with the other.',
    lesson:
      'An acknowledgement tells the leader that the follower has its whole log up to an index. Without the term, the check lets a follower acknowledge the log, and keep a different entry in it. The leader then counts a copy that does not exist.',
    chapter: 'log.html#agreesAt',
    step: ['2B', 'Step 1: Store and apply'],
  },
  {
    id: 'figure-8',
    title: 'The old entry of Figure 8',
    paperRule: COMMIT_RULE,
    changedRule: 'A leader commits any entry as soon as a majority has it.',
    serverCount: 3,
    rules: withRule('mayCommit', () => true),
    solution: 't1.v12.c1.t2.v23.c2.s13.t1.v13.s13.s21.t2.v23',
    idea: 'Let the leaders of two terms each append an entry, and send it to nobody. The first one steps down when it hears of the second term. Then elect it again, and commit its old entry. Whose log is now the most up-to-date?',
    lesson:
      'An old entry keeps its old term when it is copied, so a server with a later last term can still win, and replace it. Raft’s leader therefore waits until a majority also has an entry of its own term. That majority then denies its votes to every older log.',
    chapter: 'commit.html#commitIndexOfLeader',
    step: ['2B', 'Step 7: When a majority is not enough'],
  },
];
