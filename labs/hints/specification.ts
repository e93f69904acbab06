/** Hints for lab 2S. They name definitions of `skeleton/Specify.tla`. */
import type { Hint } from './hint.ts';

export const hints: readonly Hint[] = [
  {
    about: ['2S.1'],
    read: '§5.2, third paragraph, and the box "Sets" in the handout of lab 2S',
    lookAt: ['IsQuorum'],
    mistakes: [
      'Supporters that are not among the servers are counted.',
      'Exactly half counts as a majority. Try two of four servers.',
      'The majority is one of `Server`, which also has servers that are not in the cluster.',
      'A division rounds down, and the comparison does not allow for that. Try one of three, and two of three.',
      'The formula lists the majorities of small clusters. It must be correct for any number of servers.',
    ],
  },
  {
    about: ['2S.2'],
    read: 'Figure 2 "RequestVote RPC", receiver 2',
    lookAt: ['VoteFree'],
    mistakes: [
      'A candidate that asks again is denied the vote that it already has.',
      'The vote is compared with the receiver of the request instead of its sender.',
      'The formula also compares the logs. That is the task of `LogUpToDate`.',
    ],
  },
  {
    about: ['2S.3'],
    read: 'the last paragraph of §5.4.1',
    lookAt: ['LogUpToDate', 'LastTerm', 'LastIndex'],
    mistakes: [
      'The length matters although the last terms differ, so a longer log wins or a shorter one loses.',
      'Two equal logs do not count as "at least as up-to-date".',
      'The term of the request or of the server stands in place of the term of the last entry.',
      'The length of `s.log` stands in place of the last index. They differ after a snapshot.',
    ],
  },
  {
    about: ['2S.4'],
    read: 'Figure 2 "All Servers", and the box "Records and functions" in the handout of lab 2S',
    lookAt: ['UpdateTerm', 'BecomeFollower'],
    mistakes: [
      'The vote of the old term stays. `BecomeFollower` changes neither the term nor the vote.',
      'A message of the same term also resets the server.',
      'Only the role changes, so the votes or indexes of a candidate or leader stay.',
      'The value is a condition or a term. It must be the whole server, also if nothing changes.',
    ],
  },
  {
    about: ['2S.5'],
    read: '§5.2, third paragraph, and Figure 2 "Candidates"',
    lookAt: ['VoteCounts'],
    mistakes: [
      'A vote of an earlier election counts.',
      'A denied vote counts.',
      'A vote counts although the server has already won, or has given up.',
      'A repeated vote does not count. Here it does: the votes are a set, so it changes nothing.',
    ],
  },
  {
    about: ['2S.6'],
    read: '§5.3 on the consistency check, and the comment above `TermAt`',
    lookAt: ['AgreesAt', 'TermAt', 'BaseIndex'],
    mistakes: [
      'The term is read before the formula has tested that the index is in the log.',
      'An index inside the snapshot does not agree.',
      'The last index of the snapshot agrees with every term, although its term is known.',
    ],
  },
  {
    about: ['2S.7'],
    read: 'Figure 2 "AppendEntries RPC", receiver 3 and 4, and step 3 in the handout of lab 2S',
    lookAt: ['StoreEntries', 'AgreesAt', 'Entries'],
    mistakes: [
      'The log is cut after the request even without a conflict, so a late request deletes later entries.',
      'Three kinds of numbers are mixed up: places in `m.entries`, indexes of the log, and places in `s.log`.',
      'The entries after a conflict stay in the log.',
      'Entries that the snapshot covers are stored again.',
      '`Min` or `Max` gets an empty set, for example after a heartbeat.',
    ],
  },
  {
    about: ['2S.8'],
    read: 'Figure 2 "AppendEntries RPC", receiver 5',
    lookAt: ['FollowerCommit', 'Min'],
    mistakes: [
      'The end of the log stands in place of the "last new entry". The request says nothing about later entries.',
      "The leader's commitIndex is taken over without a limit.",
      'A request without entries confirms nothing. It does: it has passed the consistency check.',
      '`Min` gets two arguments. It takes one set.',
    ],
  },
  {
    about: ['2S.9'],
    read: 'Figure 2 "Volatile state on leaders"',
    lookAt: ['Holders'],
    mistakes: [
      'The leader is missing, or counts only through its own matchIndex.',
      'A follower that has acknowledged later entries, too, is missing.',
      'The formula uses nextIndex, which is only a guess.',
      'The result has only servers of the configuration. `IsQuorum` leaves out the others later.',
    ],
  },
  {
    about: ['2S.10'],
    read: '§5.4.2 with Figure 8, and the last rule of Figure 2 "Leaders"',
    lookAt: ['Committable', 'Holders', 'Configuration'],
    mistakes: [
      'An entry of an earlier term is in the set. It is committed only together with a later one.',
      'The majority is one of `Server` instead of the configuration.',
      'The range includes an index that is committed already, or ends at the length of `s.log`.',
      'The value is the highest such index instead of the set of all.',
    ],
  },
  {
    about: ['2S.11'],
    read: 'Figure 13, receiver 5 to 8, and step 5 in the handout of lab 2S',
    lookAt: ['InstalledSnapshot', 'AgreesAt', 'Entries'],
    mistakes: [
      'The whole log is always discarded, with entries that the follower may have acknowledged.',
      "Later entries stay although the log has another term at the snapshot's last index.",
      'The log keeps entries that the new snapshot covers.',
      'The state machine or commitIndex does not move to the snapshot.',
    ],
  },
  {
    about: ['2S.12'],
    read: 'step 5 and the box "Sets" in the handout of lab 2S',
    lookAt: ['DiffersByOne'],
    mistakes: [
      'Only the sizes are compared. Try to add two servers and remove one.',
      'Only an addition is allowed, or only a removal.',
      'A replacement, or no change at all, counts as one change.',
    ],
  },
  {
    about: ['2S.13'],
    read: 'Figure 3, and "Two formulas, worked through" in the handout of lab 2S',
    lookAt: ['ElectionSafety'],
    mistakes: [
      'Two quantified servers can be the same server, so a single leader violates the formula.',
      'The formula forbids two leaders of different terms. An old leader may not know yet that it was replaced.',
      'The conditions are joined with "and" where "implies" is meant, so the formula demands leaders.',
      'The terms come from a fixed range, or only the highest term is tested.',
    ],
  },
  {
    about: ['2S.14'],
    read: 'Figure 2 "Persistent state on all servers", and §5.2 on one vote per term',
    lookAt: ['VotesAreKept'],
    mistakes: [
      'Sender and receiver are swapped. The voter sends this message, and the candidate gets it.',
      'A field of a vote is read from a message of another type.',
      'The voter may not move on to a later term, or a denied vote must be kept, too.',
      'The formula is satisfied by any vote, or by a voter that has fallen back to an earlier term.',
      'The formula also demands something of other messages. The sentence is only about granted votes.',
    ],
  },
  {
    about: ['2S.15'],
    read: '§5.3 with Figure 7, and the box "Sequences" in the handout of lab 2S',
    lookAt: ['TermsRise', 'WholeLog'],
    mistakes: [
      'Only one of the two halves of the sentence is stated.',
      'The formula reads the entry before the first one, or after the last one.',
      'Terms must increase strictly, although a leader appends many entries in its term.',
      'Each term is compared only with the last one, so a decrease in the middle of the log passes.',
    ],
  },
  {
    about: ['2S.16'],
    read: 'Figure 3, and the two properties in §5.3',
    lookAt: ['LogMatching', 'WholeLog'],
    mistakes: [
      'Only the entries at that index are compared, and not the earlier ones.',
      'Only terms are compared. Identical entries also have the same payload.',
      'The same place in two values of `log` is taken for the same index, although their snapshots differ.',
      'The index runs to the end of one log, and the other is shorter.',
      'Only the last common index is tested. The sentence is about every index at which the terms are equal.',
    ],
  },
  {
    about: ['2S.17'],
    read: 'Figure 2 "Volatile state on leaders"',
    lookAt: ['MatchIndexIsTrue', 'WholeLog'],
    mistakes: [
      'Only the length of the log is tested, and not its entries.',
      'A missing entry is skipped or read. It must make the formula false.',
      'A server in a later term must have the entries, too. A newer leader may have replaced them.',
      'The two keys of matchIndex are swapped. The first is the leader.',
      'Only the entry at matchIndex is compared, or only terms. That relies on another invariant.',
    ],
  },
  {
    about: ['2S.18'],
    read: 'Figure 3, and §5.4.3',
    lookAt: ['LeaderCompleteness', 'WholeLog'],
    mistakes: [
      'Every leader must have the entry, even one of an earlier term that has not stepped down yet.',
      "The entry's own term stands in place of the term in which it was committed. Figure 8 shows the difference.",
      'A missing entry is skipped or read. It must make the formula false.',
      'Only the length of the log is tested, or only terms. The same entry also has the same payload.',
      'The leader of the term in which the entry was committed must have it, too. The sentence says "later".',
    ],
  },
  {
    about: ['2S.19'],
    read: 'Figure 3, and the end of §5.4.3',
    lookAt: ['StateMachineSafety'],
    mistakes: [
      'All servers must have applied equally many entries. A server may lag behind, and starts again after a crash.',
      'The logs are compared instead of the applied entries. Uncommitted entries may differ.',
      'The index runs to the end of one sequence, and the other is shorter.',
    ],
  },
];
