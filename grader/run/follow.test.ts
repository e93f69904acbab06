import { expect, it } from 'vitest';
import type { Message, Raft } from '../../skeleton/contract/index.ts';
import { freshState } from '../trace/events.test-helper.ts';
import type { World } from './scenario.ts';
import { chatter, heardBy, idle, playOn, scenarioOf, subjectOf } from './scenarios.test-helper.ts';
import type { ScheduleStep } from './schedule.ts';

/** Follows the steps on three servers. Returns the types of the lost messages, and the number of steps. */
function followed(raft: Raft, steps: readonly ScheduleStep[], look: (world: World) => void) {
  const setup = () => ({ servers: ['s1', 's2', 's3'], weather: { delay: [0, 0] } as const });
  const scenario = scenarioOf(
    (world) => {
      world.record(`${world.follow(steps)} steps`);
      look(world);
    },
    { setup },
  );
  const { text, recording } = playOn(subjectOf(raft), scenario, { record: true });
  expect(text).toBe('');
  return (recording?.events ?? []).flatMap((event) => {
    if (event.kind === 'lost') return [event.message.type];
    return event.kind === 'world' ? [event.text] : [];
  });
}

const appends = (prevLogIndex: number): Message => {
  const head = { type: 'AppendEntriesRequest', from: 's1', to: 's2', term: 0 } as const;
  return { ...head, prevLogIndex, prevLogTerm: 0, entries: [], leaderCommit: 0 };
};

/** Sends two requests with each heartbeat. Counts its heartbeats in `commitIndex`. */
const leader = idle({
  restart: () => ({
    state: freshState,
    effects: [{ type: 'setTimer', timer: 'heartbeat', ms: 100 }],
  }),
  heartbeatTimeout: (state) => ({
    state: { ...state, commitIndex: state.commitIndex + 1 },
    effects: [
      { type: 'send', message: appends(4) },
      { type: 'send', message: appends(7) },
      { type: 'setTimer', timer: 'heartbeat', ms: 100 },
    ],
  }),
  handleAppendEntriesRequest: (state, { prevLogIndex }) => ({
    state: { ...state, lastApplied: prevLogIndex },
    effects: [],
  }),
});

const request = { type: 'AppendEntriesRequest', from: 's1', to: 's2' } as const;

it('delivers the message of the schedule, and loses the others at the end', () => {
  const seen = followed(
    leader,
    [
      { id: 1, does: 'heartbeatTimeout', server: 's1' },
      { id: 2, does: 'deliver', message: { ...request, sentIn: 1 } },
    ],
    (world) => {
      expect(world.now).toBe(0);
      expect(world.state('s2').lastApplied).toBe(4);
    },
  );
  expect(seen).toEqual(['AppendEntriesRequest', '2 steps']);
});

it('delivers the newest similar message if the Raft sends it in another step', () => {
  const seen = followed(
    leader,
    [
      { id: 1, does: 'electionTimeout', server: 's1' }, // not armed
      { id: 2, does: 'deliver', message: { ...request, sentIn: 1 } }, // comes with a heartbeat
      { id: 3, does: 'deliver', message: { ...request, sentIn: 1 } },
      { id: 4, does: 'deliver', message: { ...request, to: 's3', sentIn: 1 } }, // never sent
    ],
    (world) => {
      expect(world.state('s1').commitIndex).toBe(2);
      expect(world.state('s2').lastApplied).toBe(4);
    },
  );
  expect(seen).toEqual(['AppendEntriesRequest', 'AppendEntriesRequest', '2 steps']);
});

it('does not hold back custom messages', () => {
  followed(chatter, [{ id: 1, does: 'electionTimeout', server: 's1' }], (world) =>
    expect(heardBy(world, 's3')).toEqual(['s1:1']),
  );
});
