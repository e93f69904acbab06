/**
 * The rules that lab 2D's scenarios check themselves. The grader checks at every step that a snapshot contains no entry
 * that is not applied yet (`only-applied-is-taken`), and that no state machine rolls back (`apply-order`).
 */
import { HARMLESS, type Rule } from '../../grader/index.ts';

export { oldLeaderInstallsNothing } from '../../grader/index.ts';

export const sameState: Rule = {
  id: 'same-state',
  sentence:
    'State machines that have received the same entries are equal, even if one was restored from a snapshot.',
  paper: '§7, Figure 13, receiver 8',
  caps: true,
  reason: 'A client gets other results from this server than from the others.',
};

export const suffixStays: Rule = {
  id: 'suffix-stays',
  sentence:
    'If the log has an entry with the index and term of the snapshot’s last included entry, the entries that follow it stay.',
  paper: '§7, Figure 13, receiver 6',
  caps: true,
  reason:
    'The server may have acknowledged those entries. The leader still counts them, so a committed entry can be lost.',
};

export const conflictGoes: Rule = {
  id: 'conflict-goes',
  sentence:
    'If the log has no entry with the index and term of the snapshot’s last included entry, the snapshot replaces the whole log.',
  paper: '§7, Figure 13, receiver 7',
  caps: true,
  reason:
    'The old entries now follow a history that they never followed. That breaks Log Matching, although no run is known in which it loses data.',
};

export const logIsShort: Rule = {
  id: 'log-is-short',
  sentence: 'A server deletes the log entries up to its snapshot, so that the log does not grow.',
  paper: '§7',
  ...HARMLESS.wastes,
};

export const snapshotIsHeartbeat: Rule = {
  id: 'snapshot-is-a-message-of-the-leader',
  sentence:
    'A server remains a follower as long as it receives AppendEntries or snapshots from a leader.',
  paper: '§5.2',
  ...HARMLESS.unsettles,
};

export const snapshotIsWhole: Rule = {
  id: 'snapshot-is-whole',
  sentence:
    'A leader sends the state that it got from its service, with the last included index and term.',
  paper: '§7, Figure 13',
  caps: true,
  reason:
    'The follower replaces its state machine with wrong data, and gives wrong results from then on.',
};

export const hintIsBehindSnapshot: Rule = {
  id: 'hint-is-behind-the-snapshot',
  sentence: 'A follower that rejects entries asks only for entries after its own snapshot.',
  paper: '§5.3, §7, and the contract, `conflictIndex`',
  ...HARMLESS.misleads,
};

export const snapshotOnlyWhenGone: Rule = {
  id: 'snapshot-only-when-gone',
  sentence:
    'A leader sends its snapshot only when it has discarded the next log entry that the follower needs.',
  paper: '§7',
  ...HARMLESS.wastes,
};

export const replyNamesItsSnapshot: Rule = {
  id: 'reply-names-its-snapshot',
  sentence: 'A leader counts a snapshot for a follower only up to the matchIndex in its reply.',
  paper: '§7 and the contract, `messages.ts`',
  ...HARMLESS.stalls,
};

export const snapshotNamesServers: Rule = {
  id: 'snapshot-names-servers',
  sentence: 'A server that takes a snapshot stores the servers of the cluster in it.',
  paper: '§7',
  ...HARMLESS.misleads,
};
