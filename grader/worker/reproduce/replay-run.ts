/** Feeds the inputs of a recorded run to a Raft, for `raft-lab replay`. */

import type { ReplayedRun } from '../../grade/jobs.ts';
import { type Divergence, type ReplayListener, replay } from '../../run/replay.ts';
import { describeEvent } from '../../run/report/story.ts';
import type { Subject } from '../../run/subject.ts';
import type { Recording } from '../../run/verdict.ts';

/** @param calling - Called before each step, for a watchdog. */
export function replayRun(
  recording: Recording,
  subject: Subject,
  calling: ReplayListener['calling'],
): ReplayedRun {
  const { hash, divergence } = replay(recording, subject, calling);
  const { length } = recording.events;
  return divergence === null
    ? { isSame: true, lines: [`All ${length} events are the same. Hash: ${hash}`] }
    : { isSame: false, lines: differenceLines(divergence) };
}

/** The recorded event, and the first field that differs. */
function differenceLines({ event, seen }: Divergence): readonly string[] {
  const recorded = describeEvent(event).map((line) => `  ${line}`);
  return [`Event ${event.n} differs. Recorded:`, ...recorded, `Now: ${nowText(seen)}`];
}

/** The difference between a step and its recording. */
export function nowText(seen: Divergence['seen']): string {
  if (seen === null) return 'the handler returns.';
  if (seen instanceof Error) return `${seen.verdict}: ${seen.message}`;
  const show = (value: unknown): string => JSON.stringify(value) ?? 'missing';
  return `${seen.field} is ${show(seen.is)}. It was ${show(seen.was)}.`;
}
