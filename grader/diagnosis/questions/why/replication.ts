/** The hazards of lab 2B. */
import type { StepEvent } from '../../../trace/event.ts';
import { lastIndex, termAt } from '../../../trace/log.ts';
import { need } from '../scripted-run.ts';
import { sentIn, setsTimer } from '../words.ts';
import { ASPECTS, grantsVote, type Hazard, nextIndexFor, X1, X2, X3 } from './hazard.ts';

const grants = { aspect: ASPECTS.vote, when: grantsVote };
const commits = { aspect: ASPECTS.commit, when: ({ state }: StepEvent) => state.commitIndex > 0 };

function acceptsEntries(step: StepEvent): boolean {
  return sentIn(step, 'AppendEntriesResponse')?.success === true;
}

export const REPLICATION_HAZARDS: readonly Hazard[] = [
  {
    lab: '2B',
    topic: 'logs with the same last term',
    family: 'comparing logs',
    idea: 'If the last terms are equal, a voter denies a candidate with a shorter log. That candidate may lack a committed entry (§5.4.1).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.commit('s1', X1, ['s2', 's3']);
      stage.commit('s1', X2, ['s2']);
      stage.campaign('s3', 2);
      const vote = stage.ask('s3', 's2');
      stage.goesWrong('s2', 's3 times out, and asks s2 for its vote in term 2.', grants);
      stage.win(vote);
    },
  },
  {
    lab: '2B',
    topic: 'the last term decides a vote',
    family: 'comparing logs',
    idea: 'A voter denies a candidate whose last entry has an older term, however long its log is. That candidate may lack a committed entry (§5.4.1).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.appendAlone('s1', X1, X2);
      stage.elect('s2', 2, ['s3']);
      stage.commit('s2', X3, ['s3']);
      stage.campaign('s1', 3);
      const vote = stage.ask('s1', 's3');
      stage.goesWrong('s3', 's1 times out, and asks s3 for its vote in term 3.', grants);
      stage.win(vote);
    },
  },
  {
    lab: '2B',
    topic: 'a request of an old leader',
    idea: 'A follower rejects a request of an older term. Otherwise a deposed leader can overwrite what its successor has committed (§5.1).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      const index = stage.propose('s1', X1);
      const request = stage.request('s1', 's3');
      stage.tell(`s1 appends \`${X1}\` at index ${index}. Its request to s3 is delayed.`);
      stage.elect('s2', 2, ['s3']);
      stage.commit('s2', X2, ['s3']);
      stage.run.deliver(request);
      stage.goesWrong('s3', 'The request of term 1 reaches s3.', {
        aspect: ASPECTS.log,
        when: ({ state }) => termAt(state, index) === 1,
      });
      stage.elect('s3', 3, ['s1']);
    },
  },
  {
    lab: '2B',
    topic: 'a late request',
    idea: 'A follower deletes entries only at a real conflict. A late request can end before entries that the follower has since acknowledged (§5.3).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      const index = stage.propose('s1', X1);
      const request = stage.request('s1', 's2');
      stage.tell(`s1 appends \`${X1}\` at index ${index}. Its request to s2 is delayed.`);
      stage.commit('s1', X2, ['s2']);
      stage.run.deliver(request);
      stage.goesWrong('s2', `The delayed request, which has only \`${X1}\`, reaches s2.`, {
        aspect: ASPECTS.log,
        when: ({ state }) => lastIndex(state) === index,
      });
      stage.elect('s2', 2, ['s3']);
    },
  },
  {
    lab: '2B',
    topic: 'a conflicting entry',
    idea: "If a follower has an entry of another term at the same index, it must replace it by the leader's. Otherwise it applies a command that was never committed (§5.3).",
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.appendAlone('s1', X1);
      stage.elect('s2', 2, ['s3']);
      stage.commit('s2', X2, ['s3']);
      const request = stage.request('s2', 's1');
      need('entries' in request.message && request.message.entries.length > 0);
      stage.run.deliver(request);
      stage.goesWrong('s1', `s2 sends s1 \`${X2}\`, and says that it is committed.`, {
        aspect: ASPECTS.log,
        when: (step) => acceptsEntries(step) && termAt(step.state, 1) === 1,
      });
    },
  },
  {
    lab: '2B',
    topic: 'the consistency check',
    idea: "A follower accepts a request only if its entry at `prevLogIndex` has the term `prevLogTerm`. Only then does its log equal the leader's up to there (§5.3).",
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.appendAlone('s1', X1);
      stage.elect('s2', 2, ['s3']);
      stage.commit('s2', X2, ['s3']);
      stage.announceCommit('s2', 's3');
      stage.elect('s3', 3, ['s2']);
      const request = stage.request('s3', 's1');
      need(request.message.type === 'AppendEntriesRequest');
      const { prevLogIndex, prevLogTerm, leaderCommit } = request.message;
      stage.run.deliver(request);
      const fields = `\`prevLogIndex\` ${prevLogIndex}, \`prevLogTerm\` ${prevLogTerm} and \`leaderCommit\` ${leaderCommit}`;
      stage.goesWrong('s1', `s3 sends s1 a request with ${fields}.`, {
        aspect: (step) => (acceptsEntries(step) ? 'accepts it' : 'rejects it'),
        when: acceptsEntries,
      });
    },
  },
  {
    lab: '2B',
    topic: 'a commit needs a majority',
    idea: 'A leader commits an entry only when a majority has it. Otherwise the other servers can elect a leader without it (§5.3).',
    servers: 5,
    play(stage) {
      stage.elect('s1', 1, ['s2', 's3']);
      const index = stage.propose('s1', X1);
      stage.replicate('s1', 's2');
      const sentence = `s1 appends \`${X1}\` at index ${index}. Only s2 stores and acknowledges it.`;
      stage.goesWrong('s1', sentence, commits);
      stage.elect('s5', 2, ['s3', 's4']);
    },
  },
  {
    lab: '2B',
    topic: 'Figure 8',
    idea: 'A leader counts replicas only for an entry of its own term. An older entry on a majority can still be overwritten by a server whose last entry is newer (§5.4.2, Figure 8).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.appendAlone('s1', X1);
      stage.elect('s3', 2, ['s2']);
      stage.appendAlone('s3', X2);
      stage.elect('s1', 3, ['s2']);
      stage.replicate('s1', 's2');
      need(stage.run.stateOf('s1').log.every(({ term }) => term === 1));
      stage.goesWrong(
        's1',
        `s1 copies \`${X1}\`, of term 1, to s2, which acknowledges it.`,
        commits,
      );
      stage.elect('s3', 4, ['s2']);
    },
  },
  {
    lab: '2B',
    topic: 'an acknowledgement of an old term',
    idea: "A leader ignores replies of older terms. Its log may have been overwritten since, so an old acknowledgement says nothing about today's entries (§5.1).",
    servers: 5,
    play(stage) {
      stage.elect('s1', 1, ['s2', 's3']);
      stage.propose('s1', X1);
      const index = stage.propose('s1', X1);
      const acknowledgement = stage.copy('s1', 's2');
      stage.tell(`s1 copies ${index} entries to s2. The acknowledgement is delayed.`);
      stage.elect('s5', 2, ['s3', 's4']);
      stage.propose('s5', X2);
      stage.copy('s5', 's1');
      stage.tell(`s5 appends \`${X2}\`, and copies it only to s1, whose own entries it replaces.`);
      stage.elect('s1', 3, ['s3', 's4']);
      need(stage.propose('s1', X3) === index);
      stage.replicate('s1', 's3');
      stage.tell(`s1 appends \`${X3}\` at index ${index}, and copies its log only to s3.`);
      stage.run.deliver(acknowledgement);
      stage.goesWrong('s1', 'The acknowledgement of s2 from term 1 reaches s1.', commits);
      stage.elect('s5', 4, ['s2', 's4']);
    },
  },
  {
    lab: '2B',
    topic: 'a rejected request',
    idea: 'After a rejection, the leader must try an earlier `nextIndex`. Otherwise a follower that is behind rejects every request, and cannot help to commit (§5.3).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.commit('s1', X1, ['s2']);
      stage.elect('s2', 2, ['s3']);
      const [rejection] = stage.run.deliver(stage.request('s2', 's3'));
      need(rejection?.message.type === 'AppendEntriesResponse' && !rejection.message.success);
      stage.run.deliver(rejection);
      stage.goesWrong('s2', `s3 lacks \`${X1}\`, and rejects the first request of s2.`, {
        aspect: nextIndexFor('s3'),
        when: ({ before, state }) => state.nextIndex['s3'] === before?.nextIndex['s3'],
      });
      stage.leaveAlone(['s2', 's3'], 'applied');
    },
  },
  {
    lab: '2B',
    topic: 'the timer of a deposed leader',
    idea: 'A leader has no election timer running, so it must set one when it steps down. It may be the only server whose log is new enough to win (§5.2, §5.4.1).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.commit('s1', X1, ['s2']);
      stage.campaign('s3', 2);
      stage.ask('s3', 's1');
      const step = stage.run.stepOf('s1');
      need(step.state.role === 'follower' && !grantsVote(step));
      const sentence = `s3 starts an election for term 2. s1 steps down, but denies its vote, because s3 lacks \`${X1}\`.`;
      stage.goesWrong('s1', sentence, {
        aspect: ASPECTS.electionTimer,
        when: () => !setsTimer(step, 'election'),
      });
      stage.leaveAlone(['s1', 's3'], 'elected');
    },
  },
];
