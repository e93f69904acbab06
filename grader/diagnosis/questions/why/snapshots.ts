/** The hazards of lab 2D. */
import type { ServerId } from '../../../../skeleton/contract/index.ts';
import type { SentMessage } from '../../../run/in-flight.ts';
import { lastIndex, snapshotIndex } from '../../../trace/log.ts';
import { need } from '../scripted-run.ts';
import { sentIn } from '../words.ts';
import { ASPECTS, grantsVote, type Hazard, nextIndexFor, X1, X2 } from './hazard.ts';
import { restartWithoutEntry } from './persistence.ts';
import type { Stage } from './stage.ts';

export const SNAPSHOT_HAZARDS: readonly Hazard[] = [
  {
    lab: '2D',
    topic: 'a snapshot must survive a crash',
    idea: 'A snapshot takes the place of entries that the server has promised to keep. So it must come back after a crash, like those entries (§7).',
    hasTwinWithoutSnapshots: true,
    play(stage) {
      commitAndCompact(stage);
      restartWithoutEntry(stage, 's1');
      stage.elect('s3', 2, ['s1']);
    },
  },
  {
    lab: '2D',
    topic: 'a voter with only a snapshot',
    idea: "After a snapshot, the list of entries can be empty. The snapshot's last index and term then stand for the end of the log, also in an election (§7, §5.4.1).",
    hasTwinWithoutSnapshots: true,
    play(stage) {
      commitAndCompact(stage);
      stage.campaign('s3', 2);
      const vote = stage.ask('s3', 's1');
      stage.goesWrong('s1', 's3, whose log is empty, asks s1 for its vote in term 2.', {
        aspect: ASPECTS.vote,
        when: grantsVote,
      });
      stage.win(vote);
    },
  },
  {
    lab: '2D',
    topic: 'a snapshot inside the log',
    idea: "If a follower has the snapshot's last entry, it must keep the entries after it. It may have acknowledged them, and the leader may have counted that (§7, Figure 13).",
    play(stage) {
      const { run } = stage;
      stage.elect('s1', 1, ['s2']);
      const first = stage.propose('s1', X1);
      const request = stage.request('s1', 's2');
      const second = stage.propose('s1', X2);
      const acknowledgement = stage.copy('s1', 's3');
      stage.tell(
        `s1 appends \`${X1}\` and \`${X2}\`. s3 stores both, but its acknowledgement is delayed.`,
      );
      for (const reply of run.deliver(request)) run.deliver(reply);
      need(run.stateOf('s1').commitIndex === first);
      stage.tell(`s2 stores only \`${X1}\`, and s1 commits index ${first}.`);
      stage.takeSnapshot('s1');
      const snapshot = snapshotFor(stage, 's3');
      run.deliver(acknowledgement);
      need(run.stateOf('s1').commitIndex === second);
      stage.tell(
        `s1 sends s3 the snapshot. Then the acknowledgement arrives, and s1 commits index ${second}.`,
      );
      run.deliver(snapshot);
      stage.goesWrong('s3', 'The snapshot reaches s3.', {
        aspect: ASPECTS.log,
        when: ({ state }) => snapshotIndex(state) === first && lastIndex(state) === first,
      });
      stage.elect('s3', 2, ['s2']);
    },
  },
  {
    lab: '2D',
    topic: 'a late snapshot',
    idea: 'A follower ignores a snapshot that it has already passed. To install it would take back entries that the follower has acknowledged and applied (§7).',
    play(stage) {
      commitAndCompact(stage);
      const snapshot = snapshotFor(stage, 's3');
      const index = snapshotIndex(stage.run.stateOf('s1'));
      for (const reply of stage.run.deliver(snapshot)) stage.run.deliver(reply);
      need(snapshotIndex(stage.run.stateOf('s3')) === index);
      stage.tell('s1 sends s3 the snapshot, and s3 installs it.');
      stage.commit('s1', X2, ['s3']);
      stage.announceCommit('s1', 's3');
      stage.takeSnapshot('s3');
      stage.run.deliver(snapshot);
      stage.goesWrong('s3', `A duplicate of the snapshot up to index ${index} reaches s3.`, {
        aspect: ASPECTS.log,
        when: ({ state }) => lastIndex(state) === index,
      });
      stage.elect('s3', 2, ['s2']);
    },
  },
  {
    lab: '2D',
    topic: 'entries inside the snapshot',
    idea: 'A late request can have entries that the follower has already replaced by a snapshot. It must skip them, and not take them for a conflict (§7).',
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      const index = stage.propose('s1', X1);
      const request = stage.request('s1', 's2');
      stage.replicate('s1', 's2');
      need(stage.run.stateOf('s1').commitIndex === index);
      stage.tell(`s1 appends \`${X1}\` at index ${index}, copies it to s2, and commits it.`);
      stage.commit('s1', X2, ['s2']);
      stage.announceCommit('s1', 's2');
      stage.takeSnapshot('s2');
      const last = lastIndex(stage.run.stateOf('s2'));
      stage.run.deliver(request);
      stage.goesWrong('s2', `A duplicate of the request with \`${X1}\` reaches s2.`, {
        aspect: ASPECTS.log,
        when: ({ state }) => lastIndex(state) > last,
      });
      applyNextCommand(stage);
    },
  },
  {
    lab: '2D',
    topic: 'the log after a snapshot',
    idea: "The log begins right after the snapshot's last index. If the replaced entries stay in it, each of them moves to a higher index, where it passes for a new entry (§7).",
    play(stage) {
      stage.elect('s1', 1, ['s2']);
      stage.commit('s1', X1, ['s2']);
      stage.announceCommit('s1', 's2');
      const index = stage.run.stateOf('s2').lastApplied;
      stage.run.take({ does: 'takeSnapshot', server: 's2', behind: 0 });
      stage.goesWrong('s2', `s2 takes a snapshot up to index ${index}.`, {
        aspect: ASPECTS.log,
        when: ({ state }) => snapshotIndex(state) === index && lastIndex(state) > index,
      });
      applyNextCommand(stage);
    },
  },
  {
    lab: '2D',
    topic: 'a follower behind the snapshot',
    idea: 'A leader no longer has the entries inside its snapshot. A follower that needs one of them can only catch up with the snapshot itself (§7).',
    play(stage) {
      commitAndCompact(stage);
      stage.run.take({ does: 'heartbeatTimeout', server: 's1' });
      const sendsSnapshot = sentIn(stage.run.stepOf('s1'), 'InstallSnapshotRequest') !== undefined;
      stage.goesWrong('s1', `The heartbeat timer of s1 fires. s3 still lacks \`${X1}\`.`, {
        aspect: (step) =>
          sentIn(step, 'InstallSnapshotRequest') ? 'sends s3 the snapshot' : 'sends no snapshot',
        when: () => !sendsSnapshot,
      });
      stage.leaveAlone(['s1', 's3'], 'applied');
    },
  },
  {
    lab: '2D',
    topic: 'the reply to a snapshot',
    idea: 'When a follower has installed the snapshot, the leader must move `nextIndex` past it. Otherwise it sends the same snapshot for ever, and never a new entry (§7).',
    play(stage) {
      commitAndCompact(stage);
      const index = snapshotIndex(stage.run.stateOf('s1'));
      const [reply] = stage.run.deliver(snapshotFor(stage, 's3'));
      need(reply !== undefined && snapshotIndex(stage.run.stateOf('s3')) === index);
      stage.tell('s1 sends s3 the snapshot, and s3 installs it.');
      stage.run.deliver(reply);
      stage.goesWrong('s1', 'The reply of s3 reaches s1.', {
        aspect: nextIndexFor('s3'),
        when: ({ state }) => (state.nextIndex['s3'] ?? 0) <= index,
      });
      stage.leaveAlone(['s1', 's3'], 'applied');
    },
  },
];

/** s1 leads, commits a command with s2, and takes a snapshot. s3 has heard nothing. */
function commitAndCompact(stage: Stage): void {
  stage.elect('s1', 1, ['s2']);
  stage.commit('s1', X1, ['s2']);
  stage.takeSnapshot('s1');
}

/** The snapshot that s1 sends a follower with its next heartbeat. It has not arrived. */
function snapshotFor(stage: Stage, follower: ServerId): SentMessage {
  const request = stage.request('s1', follower);
  need(request.message.type === 'InstallSnapshotRequest');
  return request;
}

/** s1 commits one more command with s2, and s2 applies its own entry at that index. */
function applyNextCommand(stage: Stage): void {
  const command = `x = ${lastIndex(stage.run.stateOf('s1')) + 1}`;
  stage.commit('s1', command, ['s2']);
  stage.announceCommit('s1', 's2');
}
