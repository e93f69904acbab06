/** Plays a story on a Raft, and records it for a page. */

import type { Schedule, ScheduleStep } from '../../run/schedule.ts';
import { type Judged, Player } from '../../run/search/player.ts';
import type { Subject } from '../../run/subject.ts';
import { withAdministrator } from '../../trace/administrator.ts';
import { traceText } from '../../trace/file.ts';
import type { RecordedPrimer } from '../primer/primer.ts';
import type { RingDetail } from '../ring/details.ts';
import { type Gesture, type Scene, type Story, stepFor } from './story.ts';

/** A story of either kind. */
export type AnyStory = RecordedPrimer | RecordedStory;

/** A story as data, without any Raft code. */
export interface RecordedStory extends Pick<Story, 'id' | 'title' | 'paper' | 'focus'> {
  readonly shows: readonly RingDetail[];
  /** The run, as a trace file. */
  readonly trace: string;
  /** The steps as a schedule, to be continued on another Raft. */
  readonly schedule: Schedule;
  /** The number of events before each step. */
  readonly starts: readonly number[];
  readonly scenes: readonly RecordedScene[];
}

export interface RecordedScene extends Omit<Scene, 'steps'> {
  /** The number of events up to the end of the scene. */
  readonly events: number;
}

/** Gives one server the story's bug, if it has one. The run is then not judged, since it is meant to break a rule. */
function withBugOf({ bug, servers }: Story, judged: Judged): Judged {
  if (bug === undefined) return judged;
  const { subject } = judged;
  const boot: Subject['boot'] = (server, name) => {
    if (servers[server] !== bug.server) return subject.boot(server, name);
    // Without `name`, this starts the plain Raft, even if the other servers run another export.
    const { raft, ...booted } = subject.boot(server);
    return { ...booted, raft: bug.inject(raft) };
  };
  return { subject: { boot, explain: (thrown) => subject.explain(thrown) }, properties: [] };
}

/**
 * Takes the steps of all scenes on a Raft, and returns the trace with the place of each scene in it.
 *
 * @throws Error if the Raft does not do what the story describes.
 */
export function recordStory(story: Story, judged: Judged): RecordedStory {
  const { id, title, paper, focus = 'ring', alsoShows = [], servers, initial = servers } = story;
  const plain = { scenario: id, seed: 1, attempt: 1, servers, puppets: [], initial };
  const withDisks = story.slowDisks ? { ...plain, slowDisks: true } : plain;
  const run = story.isExtended ? withAdministrator(plain) : withDisks;
  const player = new Player(run, withBugOf(story, judged));
  const steps: ScheduleStep[] = [];
  const starts: number[] = [];
  const take = (gesture: Gesture): void => {
    const step = stepFor(gesture, player.inFlight);
    const next = { ...step, id: steps.length + 1 } as ScheduleStep;
    starts.push(player.events.length);
    const isTaken = step !== null && player.take(next);
    if (!isTaken || player.ended !== null) {
      const reason = player.ended?.message ?? 'it is impossible';
      throw new Error(`story ${id}, step ${next.id}, ${JSON.stringify(gesture)}: ${reason}`);
    }
    steps.push(next);
  };
  const scenes = story.scenes.map(({ steps: gestures, ...words }): RecordedScene => {
    for (const gesture of gestures) take(gesture);
    return { ...words, events: player.events.length };
  });
  const trace = traceText({ run, events: player.events, ended: null });
  const shows = ['roles', 'terms', 'timers', 'logs', 'message kinds', ...alsoShows] as const;
  return { id, title, paper, focus, shows, trace, schedule: { ...run, steps }, starts, scenes };
}
