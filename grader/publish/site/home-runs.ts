/** The runs on the home page. Their recordings contain no code, so students get them, too. */
import { join } from 'node:path';
import { durability, safetyProperties } from '../../checkers/index.ts';
import { mutants } from '../../mutants/mutants.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import type { Schedule } from '../../run/schedule.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { ROOT } from '../../sandbox/root.ts';
import {
  begin,
  crashByClick,
  electSuccessor,
  FIVE,
  submit,
  THREE,
} from '../../viewer/primer/moves.ts';
import { type Primer, recordPrimer } from '../../viewer/primer/narrator.ts';
import type { RecordedPrimer } from '../../viewer/primer/primer.ts';
import { RING_DETAILS } from '../../viewer/ring/details.ts';
import { recordStory } from '../../viewer/stories/record.ts';
import { VOTE_REPLIES } from '../../viewer/stories/spotlight.ts';
import {
  crashes,
  elects,
  partitions,
  proposes,
  replicates,
  type Story,
  timesOut,
} from '../../viewer/stories/story.ts';

export interface HomeRuns {
  /** The steps before the visitor takes over, so that the cluster has a leader and a log. */
  readonly opening: Schedule;
  /** Replaces the running cluster in a site without a Raft. */
  readonly recordedCluster: RecordedPrimer;
  /** The same chapter on the reference, and on a Raft whose voters do not compare logs. */
  readonly withRule: RecordedPrimer;
  readonly withoutRule: RecordedPrimer;
}

const MUTANT = 'any-log-wins';
const SHOWS = RING_DETAILS.filter((detail) => detail !== 'disks');
const FOLLOWERS = FIVE.slice(1);

const opening: Story = {
  id: 'opening',
  title: 'A running cluster',
  paper: '§5',
  servers: FIVE,
  scenes: [
    {
      text: 's1 leads, and all servers have two entries.',
      steps: [
        ...elects('s1', ...FOLLOWERS),
        ...replicates('s1', ...FOLLOWERS),
        ...['x = 3', 'x + 1'].flatMap((command) => [
          proposes('s1', command),
          ...replicates('s1', ...FOLLOWERS),
        ]),
      ],
    },
  ],
};

const recordedCluster: Primer = {
  id: 'recorded-cluster',
  title: 'A running cluster',
  shows: SHOWS,
  chapters: [
    {
      title: 'A crash',
      servers: FIVE,
      play(stage, tell) {
        begin(stage, 'x = 3');
        tell.say('Click the leader to crash it, and watch the others carry on.', () => {
          for (const command of ['x + 1', 'x * 2']) stage.take(proposes('s1', command)).wait(100);
        });
        const victim = crashByClick(stage, tell, [stage.leader]);
        electSuccessor(stage, victim);
        submit(stage, 'x + 2');
        const { leader } = stage;
        tell.say(
          `${victim} is down, but ${leader} leads, and has reached ${stage.valueOn(leader)}.`,
        );
      },
    },
  ],
};

const lostCommand: Primer = {
  id: 'lost-command',
  title: 'A lost command',
  shows: SHOWS,
  chapters: [
    {
      title: 'A lost command',
      servers: THREE,
      play(stage, tell) {
        begin(stage, 'x = 3');
        tell.say('s3 is partitioned, while s1 and s2 commit “x + 1”.', () =>
          submit(stage.take(partitions('s3')), 'x + 1'),
        );
        // A second `partitions` of the same server reconnects it.
        tell.say('The leader crashes, and the partition heals.', () =>
          stage.take(crashes('s1'), partitions('s3')),
        );
        tell.say('s3 lacks the committed entry, and asks s2 for its vote.', () =>
          electSuccessor(stage.take(timesOut('s3')), 's1'),
        );
        tell.about({ ...VOTE_REPLIES, to: stage.leader });
        const { leader } = stage;
        tell.say(`${leader} has won, and a client sends it “x * 2”.`, () => submit(stage, 'x * 2'));
        const fate = stage.logOf(leader).includes('x + 1') ? 'is still there' : 'is gone';
        tell.say(`The client was told that “x + 1” is done, and that command ${fate}.`);
      },
    },
  ],
};

let runs: Promise<HomeRuns> | null = null;

/** Plays the runs once. */
export function homeRuns(): Promise<HomeRuns> {
  runs ??= recordHomeRuns();
  return runs;
}

async function recordHomeRuns(): Promise<HomeRuns> {
  const mutant = mutants.find(({ id }) => id === MUTANT);
  if (mutant === undefined) throw new Error(`the home page needs the mutant ${MUTANT}`);
  const subject = load(await bundle(join(ROOT, 'reference')));
  const raft = { subject, properties: [...safetyProperties, durability] };
  // A property would end the run at the wrong vote, before the command is lost.
  const wrong = { subject: load(await codeOf(mutant)), properties: [] };
  return {
    opening: recordStory(opening, raft).schedule,
    recordedCluster: recordPrimer(recordedCluster, raft),
    withRule: recordPrimer(lostCommand, raft),
    withoutRule: recordPrimer(lostCommand, wrong),
  };
}
