import { beforeAll, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { readTrace, toLines } from '../../trace/file.ts';
import { play } from '../play.ts';
import type { Subject } from '../subject.ts';
import { playSchedule } from './player.ts';
import { scheduleOf } from './recorded.ts';
import { renumbered } from './simplify.ts';

let reference: Subject;
beforeAll(async () => {
  reference = await subjectWith('reference');
});

/** Everything about the events of servers but their numbers, times, timers and the data of snapshots. */
function contentsOf(events: readonly TraceEvent[]): readonly string[] {
  return events
    .filter(({ kind }) => kind !== 'world' && kind !== 'lost')
    .map((event) =>
      JSON.stringify(event, (name, value) =>
        ['n', 'at', 'ms', 'sentAt', 'before', 'data'].includes(name) ? undefined : value,
      ),
    );
}

/** Without their searches, which find nothing in the reference and leave no event in the recording. */
const scenarios = labs.flatMap((lab) => lab.scenarios).map(({ search: _, ...played }) => played);

it.each(shard(scenarios).map((scenario) => [scenario.id, scenario] as const))(
  'the schedule of %s has the events of the recorded run',
  (_, scenario) => {
    const { recording } = play({
      scenario,
      seed: 1,
      subject: reference,
      properties: [],
      record: true,
    });
    if (recording === null) expect.fail('nothing was recorded');
    const { run, events } = recording;
    const schedule = scheduleOf(recording);
    const played = playSchedule(schedule, { subject: reference, properties: [] });
    expect(played.steps).toEqual(schedule.steps);
    expect(contentsOf(played.events)).toEqual(contentsOf(events));
    expect(scheduleOf(readTrace([...toLines(run, events)].join('\n')))).toEqual(schedule);
    const again = scheduleOf({ run, events: played.events });
    expect(renumbered(again)).toEqual(renumbered(schedule));
  },
);
