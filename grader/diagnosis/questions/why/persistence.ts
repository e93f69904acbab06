/** The hazards of lab 2C. */
import type { ServerId } from '../../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { lastIndex } from '../../../trace/log.ts';
import { need } from '../scripted-run.ts';
import { ASPECTS, type Hazard, X1, X2 } from './hazard.ts';
import type { Stage } from './stage.ts';

export const PERSISTENCE_HAZARDS: readonly Hazard[] = [
  {
    lab: '2C',
    topic: 'term and vote must survive a crash',
    family: 'a forgotten vote',
    idea: 'A server must store its term and its vote before it replies, and load both after a crash. Otherwise it can vote twice in one term (Figure 2, "Persistent state").',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      restartWithoutVote(stage, 's2');
      stage.elect('s3', 1, ['s2']);
    },
  },
  {
    lab: '2C',
    topic: "a candidate's term and vote must survive a crash",
    family: 'a forgotten vote',
    idea: 'A candidate must store its new term and its vote for itself, and load both after a crash. Otherwise it can give the same vote to a rival (Figure 2, "Persistent state").',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      restartWithoutVote(stage, 's1');
      stage.elect('s3', 1, ['s1']);
    },
  },
  {
    lab: '2C',
    topic: "a follower's entries must survive a crash",
    family: 'a forgotten entry',
    idea: 'A follower must store entries before it acknowledges them, and load them after a crash. The leader has counted that copy for its majority (Figure 2, "Persistent state").',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.commit('s1', X1, ['s2']);
      restartWithoutEntry(stage, 's2');
      stage.elect('s3', 2, ['s2']);
    },
  },
  {
    lab: '2C',
    topic: "a leader's entries must survive a crash",
    family: 'a forgotten entry',
    idea: 'A leader counts its own copy of an entry for the majority. So it must store that entry like any follower, and load it after a crash (Figure 2, "Persistent state").',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.commit('s1', X1, ['s2']);
      restartWithoutEntry(stage, 's1');
      stage.elect('s3', 2, ['s1']);
    },
  },
  {
    lab: '2C',
    topic: 'a replaced entry must survive a crash',
    family: 'a forgotten entry',
    idea: 'A follower must store its log after it replaces an entry, even if the length stays the same. Otherwise the old entry returns after a crash (Figure 2, "Persistent state").',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.appendAlone('s1', X1);
      stage.elect('s2', 2, ['s3']);
      stage.commit('s2', X2, ['s1']);
      stage.run.take({ does: 'restart', server: 's1' });
      stage.goesWrong('s1', 's1 crashes, and restarts.', {
        aspect: ASPECTS.log,
        when: ({ state }) => state.log.at(-1)?.term === 1,
      });
      stage.elect('s1', 3, ['s3']);
    },
  },
];

function restartWithoutVote(stage: Stage, server: ServerId): void {
  const { currentTerm, votedFor } = stage.run.stateOf(server);
  need(votedFor !== null);
  stage.run.take({ does: 'restart', server });
  stage.goesWrong(server, `${server} crashes, and restarts.`, {
    aspect: ASPECTS.termAndVote,
    when: ({ state }) => state.currentTerm < currentTerm || state.votedFor === null,
  });
}

/** Restarts a server, which then lacks the last entry that it had. */
export function restartWithoutEntry(stage: Stage, server: ServerId): void {
  const last = lastIndex(stage.run.stateOf(server));
  stage.run.take({ does: 'restart', server });
  stage.goesWrong(server, `${server} crashes, and restarts.`, {
    aspect: ASPECTS.log,
    when: ({ state }: StepEvent) => lastIndex(state) < last,
  });
}
