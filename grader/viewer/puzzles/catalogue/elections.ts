/** The puzzles on elections. They need no entries, and nothing but "Raft in ten minutes". */
import { becomeFollower, isNewVoter, isOfThisTerm } from '../model/rules.ts';
import { type Puzzle, RESTART_RULE, withRule } from './puzzle.ts';

export const FIRST_PUZZLE: Puzzle = {
  id: 'two-votes',
  title: 'Two votes',
  paperRule: 'A server votes for at most one candidate in a term (§5.2).',
  changedRule: 'A server can vote for any number of candidates in a term.',
  serverCount: 3,
  rules: withRule('isVoteFree', () => true),
  solution: 't1.v13.t2.v23',
  idea: 'Two candidates of the same term can ask the same voter.',
  lesson:
    'Two leaders of one term can put different commands at the same place in the log, and no follower could tell the two entries apart. Any two majorities have a server in common. If that server votes only once in a term, only one candidate can win the term.',
  chapter: 'election.html#handleRequestVoteRequest',
  step: ['2A', 'Step 3: Vote'],
};

export const ELECTION_PUZZLES: readonly Puzzle[] = [
  FIRST_PUZZLE,
  {
    id: 'half-is-enough',
    title: 'Half is enough',
    paperRule: 'A majority is more than half of the servers: 3 of 4 (§5.2).',
    changedRule: 'A majority is at least half of the servers: 2 of 4.',
    serverCount: 4,
    rules: withRule('majority', (serverCount) => Math.ceil(serverCount / 2)),
    solution: 't1.v12.t3.v34',
    idea: 'Split the cluster into two pairs that never hear of each other.',
    lesson:
      'Two halves need not have a server in common. So one half can elect a leader or commit an entry, and the other half never hears of it. Two true majorities always share a server.',
    chapter: 'quorum.html#majority',
    step: ['2A', 'Step 4: Count votes'],
  },
  {
    id: 'forgotten-vote',
    title: 'The forgotten vote',
    paperRule: RESTART_RULE,
    changedRule: 'A server forgets its vote when it restarts.',
    newMove: '“Restart” crashes a server, and starts it again as a follower in the same term.',
    serverCount: 3,
    rules: withRule('restart', (server) => ({ ...becomeFollower(server), votedFor: null })),
    solution: 't1.v12.r2.t3.v32',
    idea: 'Restart a voter between the requests of two candidates of the same term.',
    lesson:
      'A server that forgets its vote can vote again in the same term. So it must write the vote to its disk before it replies.',
    chapter: 'term.html#persistIfChanged',
    step: ['2C', 'Step 1: Write and read the disk'],
  },
  {
    id: 'counting-replies',
    title: 'Counting replies',
    paperRule: 'A candidate needs the votes of a majority of the servers: 3 of 5 (§5.2).',
    changedRule:
      'A candidate counts each reply that grants a vote, and does not check who sent it.',
    newMove: 'A network can deliver a message more than once, so you can repeat a move.',
    serverCount: 5,
    rules: withRule('countsVote', isOfThisTerm),
    solution: 't1.v12.v12.t3.v34.v34',
    idea: 'A voter says yes again if the same candidate asks again. How many voters does a candidate need now?',
    lesson:
      'The network can duplicate a request or a reply. So a candidate must keep the names of its voters, and not only their number.',
    chapter: 'election.html#handleRequestVoteResponse',
    step: ['2A', 'Step 4: Count votes'],
  },
  {
    id: 'late-vote',
    title: 'The late vote',
    paperRule: 'A candidate counts only the votes of its current term (§5.2).',
    changedRule: 'A candidate also counts a vote from one of its earlier elections.',
    newMove:
      'A candidate now also has buttons such as “Ask s2, hold reply”. The server then votes, but its reply stays in the network until you click “Deliver it”. Meanwhile, you can make other moves, but hold no second message. A candidate can time out again.',
    serverCount: 3,
    canHold: 'vote',
    rules: withRule('countsVote', isNewVoter),
    solution: 't1.hv12.t1.d.t2.v23',
    idea: 'Let a candidate win its second election with a vote from its first. The other two servers have not voted in that term.',
    lesson:
      'A vote is valid for one term. In the next term, the same server is free to support another candidate. Only the term in the reply shows which election it belongs to.',
    chapter: 'election.html#handleRequestVoteResponse',
    step: ['2A', 'Step 4: Count votes'],
  },
];
