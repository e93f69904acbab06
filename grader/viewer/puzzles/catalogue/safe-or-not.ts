/**
 * The puzzles in which the reader must decide whether a change is safe.
 *
 * The model's leaders always send whole logs, so it cannot show that a change is safe.
 * `grader/cli/spec/ideas.exam.test.ts` checks each safe change on `Raft.tla`.
 */
import { becomeFollower, lastTerm, PAPER_RULES } from '../model/rules.ts';
import { COMMIT_RULE, type Puzzle, VOTE_RULE, withRule } from './puzzle.ts';

const VOTE_IDEA =
  'List the pairs of logs for which the two rules disagree. For each, ask whether a candidate without a committed entry gains a vote.';

export const SAFE_OR_NOT: readonly Puzzle[] = [
  {
    id: 'deaf-leader',
    title: 'Ignored replies',
    paperRule: 'A server that sees a higher term in any message becomes a follower (§5.1).',
    changedRule: 'A leader ignores a follower’s reply that has a higher term.',
    serverCount: 3,
    rules: withRule('hearFollower', (leader) => leader),
    solution: null,
    idea: 'An old leader now stays in office for longer. What does it need in order to commit an entry, and can it get that?',
    lesson:
      'The paper’s rule helps progress. An old leader that steps down stops taking commands that it can never commit, so its clients find the new leader sooner.',
    chapter: 'term.html#updateTerm',
    step: ['2A', 'Step 5: Step down'],
    decision: {
      experiment: 't1.v12.t2.s12',
      reasons: [
        {
          text: 'The new leader’s first request deposes the old leader before it can do anything.',
          flaw: 'The network can lose that request, or delay it for any time.',
        },
        {
          text: 'The network could have lost the same reply, and Raft tolerates that.',
          flaw: null,
        },
        {
          text: 'A server with a higher term has every entry of the old leader.',
          flaw: 'A server raises its term whenever it times out, whatever its log has.',
        },
      ],
    },
  },
  {
    id: 'vote-after-election',
    title: 'The election is over',
    paperRule: 'A server keeps its vote until it sees a higher term (§5.2).',
    changedRule: 'A server clears its vote when it hears from the leader.',
    serverCount: 3,
    rules: withRule('followLeader', (server) => ({ ...becomeFollower(server), votedFor: null })),
    solution: 't1.v12.s12.t3.v32',
    idea: 'The server now has no vote on record for the rest of the term. Who could still ask for it, and with what result?',
    lesson:
      'Another candidate of the same term may not know that it has lost. If its request arrives late, it must not get a second vote. A vote belongs to the term, and only a new term clears it.',
    chapter: 'term.html#becomeFollower',
    step: ['2A', 'Step 3: Vote'],
    decision: {
      experiment: 't1.v12.s12',
      reasons: [
        {
          text: 'Once a term has a leader, no server asks for votes in that term.',
          flaw: 'A server that has heard nothing does not know that the term has a leader.',
        },
        {
          text: 'The leader keeps its own vote, so no rival can reach a majority.',
          flaw: 'A majority need not include the leader.',
        },
        {
          text: 'The comparison of logs still stops every rival.',
          flaw: 'A rival’s log can be as up-to-date as the voter’s.',
        },
      ],
    },
  },
  {
    id: 'last-term',
    title: 'Only the last term',
    paperRule: VOTE_RULE,
    changedRule:
      'A voter compares only the last terms of the logs. The candidate’s must be at least its own.',
    serverCount: 3,
    rules: withRule('isUpToDate', ({ candidate, voter }) => lastTerm(candidate) >= lastTerm(voter)),
    solution: 't1.v12.c1.s13.c1.s12.t3.v31',
    idea: VOTE_IDEA,
    lesson:
      'Two logs can end in the same term, and one can still lack the last entries of that term. Only the length shows this.',
    chapter: 'log.html#isUpToDate',
    step: ['2B', 'Step 4: The election restriction'],
    decision: {
      experiment: 't1.v12.c1.s12.c1.t2.v21',
      reasons: [
        {
          text: 'Two logs that end in the same term come from the same leader, so they are equal.',
          flaw: 'A leader’s log grows during its term, so one copy can be shorter than another.',
        },
        {
          text: 'The entries that only the longer log has cannot be committed yet.',
          flaw: 'A commit needs only a majority, and the candidate need not belong to it.',
        },
        {
          text: 'The paper’s rule grants every vote that this rule grants.',
          flaw: 'With equal last terms, the paper’s rule denies the vote to a shorter log. This rule grants it.',
        },
      ],
    },
  },
  {
    id: 'later-and-longer',
    title: 'Later and longer',
    paperRule: VOTE_RULE,
    changedRule:
      'A voter grants its vote only if the candidate’s log is at least as long as its own, and ends with an entry of at least the same term.',
    serverCount: 3,
    rules: withRule(
      'isUpToDate',
      (logs) => PAPER_RULES.isUpToDate(logs) && logs.candidate.length >= logs.voter.length,
    ),
    solution: null,
    idea: VOTE_IDEA,
    lesson:
      'The paper’s rule helps progress. With the changed rule, the cluster can get stuck: if one log ends with an entry of a later term and another log is longer, neither server votes for the other.',
    chapter: 'log.html#isUpToDate',
    step: ['2B', 'Step 4: The election restriction'],
    decision: {
      experiment: 't1.v12.c1.c1.t2.v23.c2.r2.t2.v21',
      reasons: [
        {
          text: 'A log with a later last term is never shorter, so the two rules always agree.',
          flaw: 'An old leader can append many entries, and its successor only one.',
        },
        {
          text: 'A log that is at least as long as the voter’s has all the voter’s entries.',
          flaw: 'Two logs can have different entries at the same index.',
        },
        { text: 'The paper’s rule grants every vote that this rule grants.', flaw: null },
      ],
    },
  },
  {
    id: 'on-every-server',
    title: 'On every server',
    paperRule: COMMIT_RULE,
    changedRule:
      'A leader also commits an entry of an older term once all servers have acknowledged it.',
    serverCount: 3,
    rules: withRule('mayCommit', (leader, index) => {
      const isOnAll = leader.matchIndex.every((match, id) => id === leader.id || match >= index);
      return isOnAll || PAPER_RULES.mayCommit(leader, index);
    }),
    solution: null,
    idea: 'A leader now commits some old entries earlier. Which servers can win the next election, and what do their logs have?',
    lesson:
      'All servers have acknowledged the entry in this leader’s term, so they also reject older leaders. The paper mentions this case in §5.4.2, and leaves it out for simplicity.',
    chapter: 'commit.html#commitIndexOfLeader',
    step: ['2B', 'Step 7: When a majority is not enough'],
    decision: {
      experiment: 't1.v12.c1.r1.t1.v12.s12.s13',
      reasons: [
        {
          text: 'Every later candidate has the entry, so no later leader replaces it.',
          flaw: null,
        },
        {
          text: 'All servers are a majority, and no entry on a majority is ever replaced.',
          flaw: 'An entry of an older term can be on a majority, and still be replaced (Figure 8).',
        },
        {
          text: 'The leader gives the entry its own term when it copies it.',
          flaw: 'An entry keeps its term for ever.',
        },
      ],
    },
  },
];
