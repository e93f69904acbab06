import { beforeAll, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { sample } from '../all-cases.test-helper.ts';
import { subjectWith } from '../mutants/rafts.test-helper.ts';
import { play } from '../run/play.ts';
import type { Subject } from '../run/subject.ts';
import { send, word } from '../sim/servers.test-helper.ts';
import type { TraceEvent } from '../trace/event.ts';
import { step } from '../trace/events.test-helper.ts';
import { readTrace, toLines } from '../trace/file.ts';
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

it.each(sample(scenarios, 7).map((scenario) => [scenario.id, scenario] as const))(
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

it('a lost copy of a message is not a step if the message arrives later', () => {
  const head = { at: 0, message: word('s1', 's2'), sentAt: 3 } as const;
  const boots = ['s1', 's2'].map((server, place) =>
    step({ n: place + 1, server, from: null, input: { type: 'restart' } }),
  );
  const sent = step({ n: 3, server: 's1', effects: [send('s1', 's2')] });
  const lost = (n: number) => ({ kind: 'lost', n, ...head, why: 'partition' }) as const;
  const { message, sentAt } = head;
  const arrived = step({ n: 5, server: 's2', input: { type: 'deliver', message }, sentAt });
  const servers = ['s1', 's2'];
  const run = { scenario: 'test', seed: 1, attempt: 1, servers, puppets: [], initial: servers };
  const { steps } = scheduleOf({ run, events: [...boots, sent, lost(4), arrived, lost(6)] });
  expect(steps.map(({ id, does }) => `${id} ${does}`)).toEqual([
    '3 electionTimeout',
    '5 deliver',
    '6 lose',
  ]);
});
