/** Mutants of lab 2B: what followers store, and which logs can win an election. */

import { elections } from '../correct/elections.ts';
import { change, mutantsOf } from '../mutant.ts';

const STORE = 'complete ? s.log : replaceFrom(s, firstMissing, m.entries.slice(present))';
const LOG_OK = 'const logOk = agreesAt(follower, { index: m.prevLogIndex, term: m.prevLogTerm });';

export const mutants2BLog = mutantsOf('2B', {
  'every-append-cuts-the-log': {
    story: `Every AppendEntries, even a heartbeat, first deletes all entries after prevLogIndex. A late heartbeat
      deletes an entry that the follower has acknowledged and the leader has counted.`,
    source: "Students' Guide; akka-raft#66; openraft 9540c904",
    losesData: true,
    edits: change.replication(STORE, 'replaceFrom(s, m.prevLogIndex + 1, m.entries)'),
  },
  'keeps-the-more-up-to-date-log': {
    story: `A follower keeps a conflicting entry if its log is more up-to-date than the request's entries, and replies
      with success. The leader counts an entry that the follower does not have.`,
    source: '§5.3, against the rule of §5.4.1',
    breaksSafety: true,
    edits: change.replication(
      STORE,
      'complete || (s.log.at(-1)?.term ?? 0) > m.entries.at(-1).term ? s.log : replaceFrom(s, firstMissing, m.entries.slice(present))',
    ),
  },
  'every-entry-cuts-the-log': {
    story: `A follower truncates its log after the last entry in a message, even without a conflict. It acknowledges
      entries 1 and 2, and then a late message with entry 1 alone deletes entry 2.`,
    source: 'Raft Q&A; MIT suite, mutant 02',
    losesData: true,
    edits: change.replication(
      STORE,
      'm.entries.length === 0 ? s.log : replaceFrom(s, m.prevLogIndex + 1, m.entries)',
    ),
  },
  'every-entry-cuts-the-log-batching': {
    story: `Like every-entry-cuts-the-log, but in the variant that sends one entry per message. Every duplicated message
      deletes all later entries.`,
    source: 'Raft Q&A; RaftOS#26',
    host: 'batching',
    breaksSafety: true,
    edits: change.replication(
      STORE,
      'm.entries.length === 0 ? s.log : replaceFrom(s, m.prevLogIndex + 1, m.entries)',
    ),
  },
  'stores-a-batch-in-reverse': {
    story: `A follower stores the new entries of one message in reverse order. One entry per message hides the bug. With
      two entries, the follower acknowledges a log that no other server has.`,
    source: 'spec/weakenings, StoresInReverse',
    losesData: true,
    edits: change.replication(STORE, STORE.replace('slice(present)', 'slice(present).reverse()')),
  },
  'first-message-replaces-the-log': {
    story: `A message with prevLogIndex 0 replaces the whole log. If the first message arrives late, it deletes all
      later entries.`,
    source: 'WRaft#118.1',
    losesData: true,
    edits: change.replication(
      STORE,
      'm.prevLogIndex === 0 ? m.entries : complete ? s.log : replaceFrom(s, firstMissing, m.entries.slice(present))',
    ),
  },
  'stale-tail-stays': {
    story: `A follower replaces only the conflicting entries and keeps the entries from an old leader after them. Its
      log ends with entries that the new leader never sent.`,
    source: 'Figure 2, AppendEntries 3; MIT suite, mutant 34',
    breaksSafety: true,
    edits: change.replication(
      'replaceFrom(s, firstMissing, m.entries.slice(present));',
      '[...replaceFrom(s, firstMissing, m.entries.slice(present)), ...s.log.slice(m.prevLogIndex + m.entries.length)];',
    ),
  },
  'conflicts-are-not-seen': {
    story: `A follower keeps an existing entry even if its term differs from that of the leader’s entry. It acknowledges
      entries from an old leader.`,
    source: 'Figure 2, AppendEntries 3',
    losesData: true,
    edits: change.log('!agreesAt(s, place)', 'place.index > lastIndex(s)'),
  },
  'appends-what-is-there': {
    story: `A follower appends all entries of a message, even those that it already has. An overlapping message
      duplicates entries.`,
    source: 'Figure 2, AppendEntries 4',
    losesData: true,
    edits: change.replication('m.entries.slice(present)', 'm.entries'),
  },
  'never-cuts-the-log': {
    story: `A follower keeps conflicting entries and appends the missing entries after them. These entries end up at the
      wrong indexes.`,
    source: 'Figure 2, AppendEntries 3; spec/weakenings, NeverTruncates',
    losesData: true,
    edits: change.replication(
      'complete ? s.log : replaceFrom(s, firstMissing, m.entries.slice(present))',
      'complete ? s.log : replaceFrom(s, Math.max(firstMissing, lastIndex(s) + 1), m.entries.slice(present))',
    ),
  },
  'stamps-entries-with-the-message-term': {
    story: `A follower stores entries with the term of the message instead of their own term. Two logs have different
      terms for the same entry.`,
    source: 'Figure 2, AppendEntries 4',
    losesData: true,
    edits: change.replication(
      'replaceFrom(s, firstMissing, m.entries.slice(present));',
      'replaceFrom(s, firstMissing, m.entries.slice(present).map((entry) => ({ ...entry, term: m.term })));',
    ),
  },
  'term-before-is-not-compared': {
    story: `A follower checks only whether it has an entry at prevLogIndex, and not the term of that entry. It appends
      to a log that differs from the leader’s, and the earlier entries are never repaired.`,
    source: 'Figure 2, AppendEntries 2; MIT suite, mutant 21',
    losesData: true,
    edits: change.replication(LOG_OK, 'const logOk = m.prevLogIndex <= lastIndex(follower);'),
  },
  'nothing-is-compared': {
    story: `A follower stores entries without any consistency check, even after a gap. Its log can have holes and
      entries of old leaders.`,
    source: 'Figure 2, AppendEntries 2',
    losesData: true,
    edits: change.replication(LOG_OK, 'const logOk = m.prevLogIndex >= 0;'),
  },
  'heartbeats-are-not-compared': {
    story: `A follower accepts every heartbeat without a consistency check and advances commitIndex. The leader counts
      an entry from an old leader, and the follower applies it.`,
    source: "Students' Guide; MIT suite, mutant 22",
    losesData: true,
    edits: change.replication(LOG_OK, `${LOG_OK.slice(0, -1)} || m.entries.length === 0;`),
  },
  'drops-the-tail-with-a-new-term': {
    story: `A server that enters a new term deletes all entries that it does not know to be committed. Other servers may
      have counted and committed these entries.`,
    source: 'CCF#5991',
    losesData: true,
    edits: change.term(
      "return { ...s, currentTerm, votedFor: null, role: 'follower', leaderId: null };",
      "const log = s.log.slice(0, s.commitIndex);\n  return { ...s, log, currentTerm, votedFor: null, role: 'follower', leaderId: null };",
    ),
  },
  'acknowledges-its-own-end': {
    story: `A follower acknowledges its whole log instead of the entries that the message covers. The extra entries may
      come from an old leader, but the new leader counts them as copies of its own.`,
    source: 'CCF#6001 and #6016',
    losesData: true,
    edits: change.replication(
      'const matchIndex = m.prevLogIndex + m.entries.length;',
      'const matchIndex = lastIndex(s);',
    ),
  },
  'acknowledges-its-own-end-batching': {
    story: `Like acknowledges-its-own-end, but in the variant with empty heartbeats, where a heartbeat often covers only
      the start of a log.`,
    source: 'CCF#6001 and #6016',
    host: 'batching',
    breaksSafety: true,
    edits: change.replication(
      'const matchIndex = m.prevLogIndex + m.entries.length;',
      'const matchIndex = lastIndex(s);',
    ),
  },
  'follower-takes-commands': {
    story: `A follower rejects a client’s command, but appends it to its own log in the current term. The leader never
      sent that entry.`,
    source: '§5.3, §8',
    losesData: true,
    edits: change.replication(
      "if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
      `if (s.role !== 'leader') {
    const mine: LogEntry = { term: s.currentTerm, payload: { kind: 'command', command } };
    const state = { ...s, log: [...s.log, mine] };
    return { state, effects: [persist(state), rejected(s.leaderId)] };
  }`,
    ),
  },
  'longest-log-wins': {
    story: `A voter compares only the lengths of the logs, and not their last terms. An old leader with many uncommitted
      entries wins and overwrites a committed entry.`,
    source: "§5.4.1; Students' Guide; MIT suite, mutant 08",
    losesData: true,
    edits: change.log('return laterTerm || (sameTerm && notShorter);', 'return notShorter;'),
  },
  'latest-term-wins': {
    story: `A voter compares only the last terms of the logs, and not their lengths. A server without the last committed
      entry becomes leader.`,
    source: '§5.4.1; MIT suite, mutant 09',
    losesData: true,
    edits: change.log('laterTerm || (sameTerm && notShorter)', 'laterTerm || sameTerm'),
  },
  'later-term-and-longer': {
    story: `A candidate needs both a last term and a log length that are at least the voter’s. If one server has the
      later term and another the longer log, neither can win.`,
    source: 'hashicorp/raft#94; openraft a48a3282',
    edits: change.log(
      'return laterTerm || (sameTerm && notShorter);',
      'return (laterTerm || sameTerm) && notShorter;',
    ),
  },
  'any-log-wins': {
    story: `A voter does not compare logs. A server that lacks a committed entry becomes leader, and the other servers
      delete the entry.`,
    source: '§5.4.1; MIT suite, mutant 07',
    losesData: true,
    edits: change.log('return laterTerm || (sameTerm && notShorter);', 'return true;'),
  },
  'voter-compares-its-commit-index': {
    story: `A voter compares the candidate’s log with its own commitIndex instead of its own log. The new leader may
      lack a committed entry if the voters had not yet learned of the commit.`,
    source: '§5.4.1',
    losesData: true,
    edits: change.election(
      'const logOk = isUpToDate({ term: m.lastLogTerm, index: m.lastLogIndex }, s);',
      'const logOk = m.lastLogTerm >= 0 && m.lastLogIndex >= s.commitIndex;',
    ),
  },
  'candidate-names-its-commit-index': {
    story: `A candidate sends its commitIndex as lastLogIndex. Its log looks shorter than it is, and servers with
      shorter logs deny their votes.`,
    source: '§5.4.1',
    edits: change.election('lastLogIndex: lastIndex(s),', 'lastLogIndex: s.commitIndex,'),
  },
  'new-leader-drops-its-tail': {
    story: `A new leader deletes all entries that it does not know to be committed. A majority may have them, and the
      last leader may have committed them.`,
    source: '§5.3, Leader Append-Only',
    losesData: true,
    edits: [
      change.election(
        "...candidate,\n    role: 'leader',",
        "...candidate,\n    log: candidate.log.slice(0, candidate.commitIndex),\n    role: 'leader',",
      ),
      change.election('lastIndex(candidate) + 1', 'candidate.commitIndex + 1'),
    ],
  },
  'new-leader-restamps-its-log': {
    story: `A new leader changes the term of all its entries to its own term, so that it may commit them. The other
      servers have these entries with their original terms, and the logs never match.`,
    source: '§5.4.2, Log Matching',
    losesData: true,
    edits: change.election(
      "...candidate,\n    role: 'leader',",
      "...candidate,\n    log: candidate.log.map((entry) => ({ ...entry, term: candidate.currentTerm })),\n    role: 'leader',",
    ),
  },
  'lengths-as-text': {
    story: `A voter compares the lengths of logs as strings, so 9 counts as more than 10. A server with ten entries
      votes for a server with nine, and a committed entry is lost.`,
    source: 'JavaScript',
    losesData: true,
    edits: change.log('last.index >= lastIndex(s);', 'String(last.index) >= String(lastIndex(s));'),
  },
  'term-and-index-in-one-number': {
    story: `A voter compares logs by term * 1000 + index. A long log of an older term wins, and committed entries are
      lost.`,
    source: '§5.4.1',
    breaksSafety: true,
    edits: change.log(
      'return laterTerm || (sameTerm && notShorter);',
      'return last.term * 1000 + last.index >= lastTerm(s) * 1000 + lastIndex(s);',
    ),
  },
  'pre-votes-of-old-terms-are-dropped': {
    story: `A server responds to a pre-vote only if it grants it, and a pre-vote changes no term. If one server has the
      longer log and the others have the newer term, neither side learns of the other, and no server wins.`,
    source: 'etcd#8501, etcd#8243; openraft#1796',
    edits: [
      ...elections['pre-vote'].edits,
      change.election(
        "  if (m.name === 'PreVoteRequest') {\n",
        `  if (m.name === 'PreVoteRequest') {
    const fits = isUpToDate({ term: m.body.lastLogTerm, index: m.body.lastLogIndex }, state);
    if (m.term < state.currentTerm || !fits) return { state, effects: [] };
`,
      ),
    ],
  },
  'refuses-below-its-commit-index': {
    story: `A follower rejects every request that starts before its commitIndex. If a response was lost, the leader can
      only send such a request again, and nothing commits.`,
    source: 'Figure 2, AppendEntries 2',
    edits: change.replication(
      'const logOk = agreesAt(follower, {',
      'const logOk = m.prevLogIndex >= follower.commitIndex && agreesAt(follower, {',
    ),
  },
  'entry-terms-in-sixteen-bits': {
    story: `A leader stores the term of a new entry in 16 bits. From term 65,536 on, its entries look older than the
      entries before them.`,
    source: 'Figure 2, State',
    breaksSafety: true,
    edits: change.replication(
      '{ term: s.currentTerm, payload }',
      '{ term: s.currentTerm & 0xffff, payload }',
    ),
  },
});
