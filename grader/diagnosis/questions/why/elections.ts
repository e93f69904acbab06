/** The hazards of lab 2A. */
import { need } from '../scripted-run.ts';
import { setsTimer } from '../words.ts';
import { ASPECTS, grantsVote, type Hazard, isLeader } from './hazard.ts';
import { isGranted } from './stage.ts';

const grants = { aspect: ASPECTS.vote, when: grantsVote };
const leads = { aspect: ASPECTS.role, when: isLeader };

export const ELECTION_HAZARDS: readonly Hazard[] = [
  {
    lab: '2A',
    topic: 'one vote per term',
    family: 'voting twice',
    idea: 'A server votes for at most one candidate in a term. Any two majorities share a server, so only one candidate can win (§5.2).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.campaign('s3', 1);
      const vote = stage.ask('s3', 's2');
      stage.goesWrong('s2', 's3 starts an election for term 1, too, and asks s2.', grants);
      stage.win(vote);
    },
  },
  {
    lab: '2A',
    topic: 'the vote for oneself',
    family: 'voting twice',
    idea: 'A candidate counts its own vote, so that vote is spent. It must not give it to a rival of the same term as well (§5.2).',
    play(stage) {
      stage.campaign('s1', 1);
      stage.campaign('s2', 1);
      stage.tell('s1 and s2 both start an election for term 1.');
      const vote = stage.ask('s1', 's2');
      stage.goesWrong('s2', 'The vote request of s1 reaches s2.', grants);
      stage.win(vote);
      stage.elect('s2', 1, ['s3']);
    },
  },
  {
    lab: '2A',
    topic: 'a vote of an old term',
    family: 'counting votes',
    idea: 'A vote holds for one term. In a later term the voter is free again, so a late vote must not count there (§5.1).',
    play(stage) {
      stage.campaign('s1', 1);
      const vote = stage.ask('s1', 's2');
      need(isGranted(vote));
      stage.tell('s1 starts an election for term 1. s2 grants its vote, but the reply is delayed.');
      stage.campaign('s1', 2);
      stage.tell('s1 times out, and starts an election for term 2.');
      stage.elect('s3', 2, ['s2']);
      stage.run.deliver(vote);
      stage.goesWrong('s1', 'The vote of term 1 reaches s1.', leads);
    },
  },
  {
    lab: '2A',
    topic: 'a denied vote',
    family: 'counting votes',
    idea: 'Only granted votes count. A server that denies its vote may have given it to a rival (§5.2).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.campaign('s3', 1);
      const denial = stage.ask('s3', 's2');
      need(!isGranted(denial));
      stage.tell('s3 starts an election for term 1, too. s2 denies its vote.');
      stage.run.deliver(denial);
      stage.goesWrong('s3', 'The denial reaches s3.', leads);
    },
  },
  {
    lab: '2A',
    topic: 'a duplicated vote',
    family: 'counting votes',
    idea: 'The network can duplicate a reply. A candidate must count voters, not replies, or a minority can elect it (§5.2).',
    servers: 5,
    play(stage) {
      stage.elect('s1', 1, ['s2', 's3']);
      stage.campaign('s5', 1);
      const vote = stage.ask('s5', 's4');
      need(isGranted(vote));
      stage.run.deliver(vote);
      stage.tell('s5 starts an election for term 1, too, and gets the vote of s4.');
      stage.run.deliver(vote);
      stage.goesWrong('s5', 'A duplicate of that vote reaches s5.', leads);
    },
  },
  {
    lab: '2A',
    topic: 'a leader sees a newer term',
    idea: 'A leader was elected for one term only. If it takes over a newer term, it must become a follower, because another server may win that term (§5.1).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.elect('s3', 2, ['s2']);
      stage.reach('s3', 's1');
      stage.goesWrong('s1', 'The vote request of s3 for term 2 reaches s1.', leads);
    },
  },
  {
    lab: '2A',
    topic: 'a new vote in a new term',
    idea: 'Each term is a new election, so a newer term frees the vote. Otherwise servers stay bound to their old votes, and nobody gets a majority (§5.2).',
    play(stage) {
      stage.elect('s1', 1, ['s2', 's3']);
      stage.campaign('s2', 2);
      stage.ask('s2', 's3');
      stage.goesWrong('s3', 's2 times out, and asks s3 for its vote in term 2.', {
        aspect: ASPECTS.vote,
        when: (step) => !grantsVote(step),
      });
      stage.leaveAlone(['s2', 's3'], 'elected');
    },
  },
  {
    lab: '2A',
    topic: 'a split vote',
    idea: 'An election can end without a winner. So a candidate needs a running election timer, to try again in a new term (§5.2).',
    play(stage) {
      stage.campaign('s1', 1);
      stage.goesWrong('s1', 's1 times out, and starts an election for term 1.', {
        aspect: ASPECTS.electionTimer,
        when: (step) => !setsTimer(step, 'election'),
      });
      stage.campaign('s2', 1);
      const replies = [stage.ask('s1', 's2'), stage.ask('s2', 's1')];
      need(!replies.some(isGranted));
      for (const reply of replies) stage.run.deliver(reply);
      stage.tell('s2 does the same. Each has voted for itself, and denies the other its vote.');
      stage.leaveAlone(['s1', 's2'], 'elected');
    },
  },
];
