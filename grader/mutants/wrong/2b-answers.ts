/** Mutants of lab 2B: log positions mistaken for acknowledgements, and inexact or missing acknowledgements. */
import { change, mutantsOf } from '../mutant.ts';

const ACKNOWLEDGES = '  const matchIndex = m.prevLogIndex + m.entries.length;';
const FROM_OLD_LEADER =
  'if (fromOldLeader) return { state: s, effects: [send(refusal(s, m, env))] };';

export const mutants2BAnswers = mutantsOf('2B', {
  'old-vote-answers': {
    story: `A server also grants its vote if its vote of an older term was for this candidate, whatever its log is. A
      candidate that lost an earlier election wins without a committed entry.`,
    source: '§5.4.1',
    breaksSafety: true,
    edits: change.election(
      'thisTerm && voteFree && logOk;',
      'thisTerm && voteFree && (logOk || state.votedFor === m.from);',
    ),
  },
  'candidate-shows-its-log': {
    story: `A leader treats the lastLogIndex in a late vote request as an acknowledgement. The candidate has different
      entries at those indexes, so the leader commits an entry that no other server has.`,
    source: 'aeron#2147',
    breaksSafety: true,
    edits: [
      change.election(
        '  const thisTerm = m.term === s.currentTerm;\n  const voteFree',
        `  if (s.role === 'leader') {
    const said = Math.min(m.lastLogIndex, lastIndex(s));
    const informed = { ...s, matchIndex: { ...s.matchIndex, [m.from]: Math.max(s.matchIndex[m.from] ?? 0, said) } };
    const committed = commitTo(informed, commitIndexOfLeader(informed, env));
    const no = send({ type: 'RequestVoteResponse', from: env.id, to: m.from, term: s.currentTerm, voteGranted: false });
    return { state: committed.state, effects: [...committed.effects, no] };
  }
  const thisTerm = m.term === s.currentTerm;
  const voteFree`,
      ),
      change.election(
        "import { finishChange } from './membership.ts';",
        "import { finishChange } from './membership.ts';\nimport { commitIndexOfLeader, commitTo } from './commit.ts';",
      ),
    ],
  },
  'old-leader-shows-its-log': {
    story: `A leader treats a late request from an old leader as an acknowledgement of the indexes that it covers. But
      the two servers have different entries at those indexes.`,
    source: '§5.3',
    losesData: true,
    edits: change.replication(
      FROM_OLD_LEADER,
      `const shown = Math.min(lastIndex(s), m.prevLogIndex + m.entries.length);
  const informed = s.role === 'leader' ? { ...s, matchIndex: { ...s.matchIndex, [m.from]: Math.max(matchIndexOf(s, m.from), shown) } } : s;
  ${FROM_OLD_LEADER.replace('state: s,', 'state: informed,')}`,
    ),
  },
  'repeats-acknowledge-nothing': {
    story: `A follower acknowledges only prevLogIndex if its log already contains the request’s entries and extends
      beyond them. A leader that starts far back sends the same entries forever.`,
    source: 'yugabyte-db#32876, yugabyte-db#13723',
    edits: change.replication(
      'const response = logOk ? acknowledgement(stored.state, m, env)',
      `const more = lastIndex(follower) > m.prevLogIndex + m.entries.length;
  const response = logOk ? acknowledgement(stored.state, more && stored.state.log === follower.log ? { ...m, entries: [] } : m, env)`,
    ),
  },
  'acknowledges-all-but-the-last': {
    story: `A follower acknowledges one entry fewer than it received, unless it received only one. The last entry of
      each batch takes an extra round trip.`,
    source: 'the contract, `matchIndex`',
    edits: change.replication(
      ACKNOWLEDGES,
      '  const matchIndex = m.prevLogIndex + Math.max(Math.min(1, m.entries.length), m.entries.length - 1);',
    ),
  },
  'acknowledges-the-leader-commit': {
    story: `A follower acknowledges its log up to leaderCommit instead of its own commitIndex. Entries after the request
      may be from an old leader, and the leader never replaces them.`,
    source: 'the contract, `matchIndex`',
    breaksSafety: true,
    edits: change.replication(
      ACKNOWLEDGES,
      '  const matchIndex = Math.max(m.prevLogIndex + m.entries.length, Math.min(m.leaderCommit, lastIndex(s)));',
    ),
  },
  'acknowledges-one-beyond-its-commit': {
    story: `A follower acknowledges the entry after its commitIndex, even if the request ends before it. The leader may
      have another entry there, and counts it as replicated.`,
    source: 'the contract, `matchIndex`',
    breaksSafety: true,
    edits: change.replication(
      ACKNOWLEDGES,
      '  const matchIndex = Math.max(m.prevLogIndex + m.entries.length, Math.min(s.commitIndex + 1, lastIndex(s)));',
    ),
  },
  'obeys-old-leaders-while-it-is-repaired': {
    story: `After a failed consistency check, a follower stops checking terms until a request matches its log. It
      accepts entries even from a leader of an older term.`,
    source: 'Figure 2, AppendEntries 1',
    breaksSafety: true,
    edits: [
      change.replication(
        'const fromOldLeader = m.term < s.currentTerm;',
        'const fromOldLeader = m.term < s.currentTerm && s.isRepaired !== false;',
      ),
      change.replication(
        'const stored = logOk ? storeEntries(follower, m) : { state: follower, effects: [] };',
        'const stored = logOk ? storeEntries({ ...follower, isRepaired: true }, m) : { state: { ...follower, isRepaired: false }, effects: [] };',
      ),
    ],
  },
  'deposed-leader-votes-for-any-log': {
    story: `A leader that steps down for a candidate votes for it without comparing the logs. The candidate may lack
      committed entries.`,
    source: '§5.4.1',
    losesData: true,
    edits: change.election(
      'const logOk = isUpToDate(',
      "const logOk = state.role === 'leader' || isUpToDate(",
    ),
  },
  'heartbeat-shows-nothing': {
    story: `A follower returns matchIndex 0 for an empty request, although the request has shown that the logs match up
      to prevLogIndex. A leader that relies on this response never learns that its entries arrived.`,
    source: 'the contract, `matchIndex`',
    edits: change.replication(
      '  const matchIndex = m.prevLogIndex + m.entries.length;',
      '  const matchIndex = m.entries.length === 0 ? 0 : m.prevLogIndex + m.entries.length;',
    ),
  },
  'same-request-gets-no-answer': {
    story: `A follower does not respond to a request if it already has all entries of the request. If the first response
      was lost and no other follower is up, the entry is never committed.`,
    source: '§5.5, "RPCs are idempotent"',
    edits: change.replication(
      '      send(response),\n',
      '      ...(logOk && m.entries.length > 0 && stored.state.log === s.log ? [] : [send(response)]),\n',
    ),
  },
});
