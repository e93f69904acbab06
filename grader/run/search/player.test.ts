import { beforeAll, describe, expect, it } from 'vitest';
import type { Effect } from '../../../skeleton/contract/index.ts';
import { obedient, send, serverThat } from '../../sim/servers.test-helper.ts';
import { propertyOf, subjectOf } from '../scenarios.test-helper.ts';
import type { MessageOrigin } from '../schedule.ts';
import { type Judged, Player, playSchedule } from './player.ts';
import { judgedReference, scheduleWith } from './schedules.test-helper.ts';

function origin(
  sentIn: number,
  type: MessageOrigin['type'],
  from: string,
  to: string,
): MessageOrigin {
  return { sentIn, type, from, to };
}

describe('on the reference', () => {
  let reference: Judged;
  beforeAll(async () => {
    reference = await judgedReference();
  });

  const election = [
    { does: 'electionTimeout', server: 's1' },
    { does: 'deliver', message: origin(1, 'RequestVoteRequest', 's1', 's2') },
    { does: 'deliver', message: origin(2, 'RequestVoteResponse', 's2', 's1') },
  ] as const;

  it('the steps happen, and nothing else', () => {
    const { events, steps, ended } = playSchedule(scheduleWith(...election), reference);
    expect(ended).toBeNull();
    expect(steps).toHaveLength(3);
    expect(
      events.map((event) => event.kind === 'step' && [event.server, event.input.type]),
    ).toEqual([
      ['s1', 'restart'],
      ['s2', 'restart'],
      ['s3', 'restart'],
      ['s1', 'electionTimeout'],
      ['s2', 'deliver'],
      ['s1', 'deliver'],
    ]);
    expect(events.at(-1)).toMatchObject({ n: 6, state: { role: 'leader', currentTerm: 1 } });
  });

  it('impossible steps are skipped', () => {
    const schedule = scheduleWith(
      { does: 'heartbeatTimeout', server: 's1' }, // not a leader
      { does: 'deliver', message: origin(1, 'RequestVoteRequest', 's1', 's2') }, // never sent
      { does: 'takeSnapshot', server: 's1', behind: 0 }, // nothing is applied
      { does: 'crash', server: 's1' },
      { does: 'crash', server: 's1' }, // down
      { does: 'electionTimeout', server: 's1' }, // down
      { does: 'clientRequest', server: 's1', command: 'a' }, // down
    );
    const { steps } = playSchedule(schedule, reference);
    expect(steps.map(({ id }) => id)).toEqual([4]);
  });

  it('servers on the same side of a partition reach each other', () => {
    const schedule = scheduleWith(
      { does: 'partition', server: 's1' },
      { does: 'partition', server: 's2' },
      { does: 'electionTimeout', server: 's1' },
    );
    const { events } = playSchedule(schedule, reference);
    const lost = events.flatMap((event) => (event.kind === 'lost' ? event.message.to : []));
    expect(lost).toEqual(['s3']);
  });

  it('a message can arrive twice, unless it is lost', () => {
    const message = origin(1, 'RequestVoteRequest', 's1', 's2');
    const schedule = scheduleWith(
      { does: 'electionTimeout', server: 's1' },
      { does: 'deliver', message },
      { does: 'deliver', message },
      { does: 'lose', message },
      { does: 'deliver', message },
    );
    const { steps, events } = playSchedule(schedule, reference);
    expect(steps.map(({ id }) => id)).toEqual([1, 2, 3, 4]);
    expect(events.slice(4)).toMatchObject([
      { kind: 'step', sentAt: 4 },
      { kind: 'step', sentAt: 4 },
      { kind: 'lost', sentAt: 4, why: 'weather' },
    ]);
  });

  it('the state machine hands over what was applied', () => {
    const schedule = scheduleWith(
      ...election,
      { does: 'clientRequest', server: 's1', command: 'a' },
      { does: 'clientRequest', server: 's1', command: 'b' },
      { does: 'deliver', message: origin(5, 'AppendEntriesRequest', 's1', 's3') },
      { does: 'deliver', message: origin(6, 'AppendEntriesResponse', 's3', 's1') },
      { does: 'takeSnapshot', server: 's1', behind: 1 },
    );
    const { events } = playSchedule(schedule, reference);
    const snapshot = { lastIncludedIndex: 1, data: 'a' };
    expect(events.at(-1)).toMatchObject({ state: { lastApplied: 2, snapshot } });
  });
});

/** Clients tell these servers their effects. */
const servers: Judged = { subject: subjectOf(obedient()), properties: [] };

const twoMessages = [send('s1', 's2', 'a'), send('s1', 's2', 'b')] as const;
const command = twoMessages as unknown as readonly string[];

describe('a crash during a step', () => {
  it('comes after the given number of effects', () => {
    const schedule = scheduleWith(
      { does: 'clientRequest', server: 's1', command, crashAfter: 1 },
      { does: 'deliver', message: { ...origin(1, 'Custom', 's1', 's2'), nth: 2 } },
      { does: 'deliver', message: origin(1, 'Custom', 's1', 's2') },
    );
    const { events, steps } = playSchedule(schedule, servers);
    expect(steps.map(({ id }) => id)).toEqual([1, 3]);
    expect(events[3]).toMatchObject({ crashed: true, effects: [twoMessages[0]] });
    expect(events[4]).toMatchObject({ kind: 'crash', server: 's1' });
  });

  it('comes after the step if that has fewer effects', () => {
    const schedule = scheduleWith({ does: 'clientRequest', server: 's1', command, crashAfter: 5 });
    const { events } = playSchedule(schedule, servers);
    expect(events.slice(3)).toMatchObject([{ crashed: false }, { kind: 'crash' }]);
  });
});

it('a puppet answers only what it received', () => {
  const message = { ...(send('s3', 's1') as Extract<Effect, { type: 'send' }>).message };
  const request = {
    does: 'clientRequest',
    server: 's1',
    command: [send('s1', 's3')] as unknown as string,
  } as const;
  const received = { does: 'deliver', message: origin(1, 'Custom', 's1', 's3') } as const;
  const answer = { does: 'say', message, after: 2 } as const;
  const schedule = { ...scheduleWith(request, received, answer), puppets: ['s3'] };
  const all = playSchedule(schedule, servers);
  expect(all.events.slice(-2)).toMatchObject([{ direction: 'hears' }, { direction: 'says' }]);
  const withoutRequest = playSchedule({ ...schedule, steps: schedule.steps.slice(1) }, servers);
  expect(withoutRequest.steps).toEqual([]);
});

describe('a run ends', () => {
  const timeout = { does: 'electionTimeout', server: 's1' } as const;
  const restart = () => ({
    state: servers.subject.boot(0).raft.restart(null, { id: 's1', servers: [], random: () => 0 })
      .state,
    effects: [{ type: 'setTimer', timer: 'election', ms: 1 }] as const,
  });

  it('with a broken property', () => {
    const property = propertyOf((event) => (event.n === 4 ? 'the fourth event' : null));
    const subject = subjectOf(serverThat({ restart }));
    const played = playSchedule(scheduleWith(timeout, { ...timeout, server: 's2' }), {
      subject,
      properties: [property],
    });
    expect(played.steps).toHaveLength(1);
    expect(played.ended).toMatchObject({
      verdict: 'wrong',
      message: 'the fourth event',
      blame: { rule: { id: 'sample-rule' }, server: 's1', handler: 'electionTimeout' },
    });
  });

  it('with the error of a handler', () => {
    const electionTimeout = () => {
      throw new TypeError('no');
    };
    const subject = subjectOf(serverThat({ restart, electionTimeout }));
    const { ended, events } = playSchedule(scheduleWith(timeout), { subject, properties: [] });
    expect(ended).toMatchObject({ verdict: 'crashed', blame: { handler: 'electionTimeout' } });
    expect(events.at(-1)).toMatchObject({ kind: 'fault', server: 's1' });
  });

  it('at the boot', () => {
    const subject = subjectOf(serverThat({ restart: () => ({ state: 3, effects: [] }) as never }));
    const player = new Player(scheduleWith(), { subject, properties: [] });
    expect(player.ended).toMatchObject({ verdict: 'crashed', blame: { handler: 'restart' } });
    expect(player.take({ id: 1, does: 'restart', server: 's2' })).toBe(false);
  });
});
