/**
 * The rules that lab 2C's scenarios check themselves, because they need to know what the scenario has just done. The
 * grader checks at every step that a server stores its state before it sends a message (`durability`).
 */
import { HARMLESS, type Rule } from '../../grader/index.ts';

export { startsAsFollower } from '../../grader/index.ts';

export const promisesSurvive: Rule = {
  id: 'promises-survive',
  sentence:
    'After a crash, a server still has the term, the vote and the entries that it has told other servers about.',
  paper: 'Figure 2, State, "Updated on stable storage before responding to RPCs"',
  caps: true,
  reason:
    'A crash takes back a vote or an entry that another server has counted. A term can then have two leaders, or a committed entry is lost.',
};

export const freeVoteIsGranted: Rule = {
  id: 'free-vote-is-granted-after-restart',
  sentence: 'A restarted server grants its vote in a term in which it has not voted yet.',
  paper: '§5.2, Figure 2, RequestVote RPC, receiver 2',
  ...HARMLESS.stalls,
};

export const replacedStaysReplaced: Rule = {
  id: 'replaced-stays-replaced',
  sentence: 'Entries that the leader’s entries have replaced do not come back after a restart.',
  paper: '§5.3, Figure 2, AppendEntries RPC, receiver 3',
  caps: true,
  reason:
    'The server has acknowledged the new entries, so the leader may have committed them. After the crash, a majority no longer has them.',
};

export const ownTermCommits: Rule = {
  id: 'own-term-commits',
  sentence:
    'Only log entries from the leader’s current term are committed by counting replicas; earlier ones are committed with them.',
  paper: '§5.4.2, Figure 8',
  caps: true,
  reason:
    'A server with a newer last term can still win an election and overwrite the entry, after a client has got its result.',
};
