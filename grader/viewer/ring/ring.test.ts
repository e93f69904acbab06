import { describe, expect, it } from 'vitest';
import { judgedReference } from '../../run/search/schedules.test-helper.ts';
import { traceText } from '../../trace/file.ts';
import { readRecording } from '../../trace/lines.ts';
import { emptyDisk } from '../../trace/log.ts';
import { type Picture, pictureOf } from '../drawing/picture.ts';
import { scheduleFor } from '../playground/clusters.ts';
import type { NewStep } from '../playground/protocol.ts';
import { TimedPlayer } from '../playground/timed-player.ts';
import { clusterAt, groupsOf } from './cluster-at.ts';
import { RING_DETAILS } from './details.ts';
import type { RingFrame } from './frame.ts';
import { journeysBetween } from './journeys.ts';
import { logLayout } from './log-columns.ts';
import { requestAt } from './request-at.ts';
import { along, partBeforeFence, routeBetween, seatingOf } from './seating.ts';
import { machineText, membersText, situationText } from './texts.ts';
import { progressOf, samplesOf, transitsOf } from './traffic.ts';

const reference = await judgedReference();
const END = Number.POSITIVE_INFINITY;

/** A run of the reference, read from its trace. A number lets that many milliseconds pass. */
function played(count: number, ...steps: readonly (NewStep | number)[]): Picture {
  const { steps: _, ...run } = scheduleFor(count);
  const player = new TimedPlayer(run, reference);
  for (const step of steps) {
    if (typeof step === 'number') player.pass(step, new Set());
    else player.take(step);
  }
  return pictureOf(readRecording(traceText({ run, events: player.report().events, ended: null })));
}

const on = (
  does: 'electionTimeout' | 'crash' | 'restart' | 'partition',
  server: string,
): NewStep => ({ does, server });
const send = (command: string, server = 's1'): NewStep => ({
  does: 'clientRequest',
  server,
  command,
});
const ELECTION = [on('electionTimeout', 's1'), 100];
const REMOVAL = { does: 'changeServers', server: 's1', servers: ['s1', 's2'] } as const;
const VOTE_REQUEST = { sentIn: 1, type: 'RequestVoteRequest', from: 's1', to: 's2' } as const;

function frameOf(picture: Picture, n: number): RingFrame {
  const cluster = clusterAt(picture, n);
  const seating = seatingOf(picture.run.servers, groupsOf(cluster));
  const at = picture.moments[n - 1]?.event.at ?? 0;
  return { picture, n, coming: null, at, motion: 'clock', cluster, seating };
}

describe('the cluster after an event', () => {
  it.each([
    ['No leader. The first timer to run out starts an election.', []],
    ['s1 asks for votes. A leader needs 2.', [on('electionTimeout', 's1')]],
    ['s1 is the leader of term 1.', ELECTION],
    [
      's1 has lost its majority. The first timer to run out starts an election.',
      [...ELECTION, on('partition', 's1')],
    ],
    [
      'No majority: without 2 of 3 servers, nothing can be committed.',
      [...ELECTION, on('crash', 's2'), on('partition', 's3')],
    ],
  ])('is described as: %s', (text, steps) => {
    expect(situationText(clusterAt(played(3, ...steps), END))).toBe(text);
  });

  it('has state machines that a crash erases, and a snapshot restores', () => {
    const machines = (...steps: readonly (NewStep | number)[]) => {
      const picture = played(3, ...ELECTION, ...steps);
      return clusterAt(picture, END).servers.map((one) => machineText(one, picture));
    };
    expect(
      machines(send('x = 3'), send('x * 2'), 150, on('crash', 's2'), on('restart', 's3')),
    ).toEqual(['x = 6', '–', 'x = 0']);
    const snapshot = { does: 'takeSnapshot', server: 's2', behind: 0 } as const;
    expect(
      machines(send('a'), send('b'), 150, snapshot, on('restart', 's2'), on('restart', 's3')),
    ).toEqual(['b', 'b', '–']);
  });

  it('has the members of the newest configuration', () => {
    expect(clusterAt(played(3, ...ELECTION, send('a'), 150, REMOVAL), END).members).toEqual([
      's1',
      's2',
    ]);
  });

  it.each([
    ['waiting', [send('a')]],
    ['done', [send('a'), 100]],
    ['refused', [send('a', 's2')]],
    ['unknown', [send('a'), on('crash', 's1')]],
    ['done', [send('a'), 150, REMOVAL, 150]],
    ['refused', [send('a'), 150, { ...REMOVAL, server: 's2' }]],
  ])('has a request that is %s', (outcome, steps) => {
    expect(requestAt(played(3, ...ELECTION, ...steps), END)?.outcome).toBe(outcome);
  });
});

it.each([
  ['s1 s2 s3 s4 s5', 's1–s5'],
  ['s5 s1 s2', 's1 s2 s5'],
  ['s11 s9 s10 s2', 's2 s9–s11'],
  ['a b c', '"a" "b" "c"'],
])('writes the configuration %s as %s', (servers, text) => {
  expect(membersText(servers.split(' '))).toBe(text);
});

describe('messages', () => {
  it('are followed to their arrival, and a second arrival is a copy', () => {
    const deliver = { does: 'deliver', message: VOTE_REQUEST } as const;
    const requests = journeysBetween(
      played(3, on('electionTimeout', 's1'), deliver, deliver),
      5,
      END,
    ).filter(({ message }) => message.from === 's1');
    expect(requests.map(({ message, start, end }) => [message.to, start.n, end?.n])).toEqual([
      ['s2', 4, 5],
      ['s3', 4, undefined],
      ['s2', 5, 6],
    ]);
  });

  it('stay in the picture for as long as they are held, and are forgotten otherwise', () => {
    const waits = Array.from({ length: 150 }, () => on('restart', 's2'));
    const picture = played(3, on('electionTimeout', 's1'), ...waits);
    const frame = frameOf(picture, picture.moments.length);
    const held = journeysBetween(picture, 4, 4)
      .slice(0, 1)
      .map((one) => ({ ...one, at: 20, isHeld: true }));
    expect(transitsOf(frame)).toEqual([]);
    expect(transitsOf(frame, held).map((one) => progressOf(one, frame, 500))).toEqual([
      { part: 0.8, isLost: false },
    ]);
  });

  it('travel with the clock, and end at the fence of a partition', () => {
    const frame = frameOf(played(3, on('partition', 's3'), on('electionTimeout', 's1'), 30), 5);
    const [blocked, free] = transitsOf(frame).map((transit) => (part: number) => {
      const { start, end } = transit.journey;
      return progressOf(
        transit,
        frame,
        start.at + part * (end?.kind === 'step' ? end.at - start.at : 20),
      );
    });
    for (const part of [0, 0.3, 0.9])
      expect(free?.(part)).toEqual({ part: expect.closeTo(part), isLost: false });
    expect(blocked?.(0.1)).toEqual({ part: expect.closeTo(0.1), isLost: false });
    expect(blocked?.(0.9)).toEqual({ part: expect.closeTo(0.6, 0), isLost: true });
  });

  it('are sampled one for each route, and entries win over newer heartbeats', () => {
    const picture = played(3, ...ELECTION, send('a'), 300);
    const samples = samplesOf(frameOf(picture, picture.moments.length), 0);
    expect(samples.map(({ message }) => message.type.replace('AppendEntries', '')).sort()).toEqual([
      'Request',
      'Request',
      'Response',
      'Response',
    ]);
    expect(samples.filter(({ isIdle }) => isIdle)).toEqual([]);
  });
});

describe('the ring', () => {
  it.each([2, 3, 4, 5, 6, 7, 8, 9])(
    'of %i servers has a fence between the sides of every partition',
    (count) => {
      const { servers } = scheduleFor(count);
      for (let bits = 1; bits < 2 ** (count - 1); bits++) {
        const side = servers.filter((_, place) => (bits >> place) & 1);
        const others = servers.filter((server) => !side.includes(server));
        const { seats, fences, scale } = seatingOf(servers, [side, others]);
        const spots = (group: readonly string[]) =>
          group.flatMap((server) => seats.get(server) ?? []);
        const routes = spots(side).flatMap((from) => spots(others).map((to) => ({ from, to })));
        // Without a crossing, the result is exactly one half.
        expect(routes.filter((route) => partBeforeFence(route, fences) === 0.5)).toEqual([]);
        const [{ from, to }] = routes as [(typeof routes)[number]];
        const start = along(routeBetween(from, to, scale), 0);
        expect(Math.hypot(start.x - from.x, start.y - from.y)).toBeLessThan(
          Math.hypot(start.x - to.x, start.y - to.y),
        );
      }
    },
  );
});

describe('the columns of the logs', () => {
  const logOf = (length: number) => ({
    ...emptyDisk,
    log: Array.from({ length }, () => ({ term: 1, payload: { kind: 'noop' } }) as const),
  });

  it.each([
    [
      [0, 2],
      [1, 2, 3, 4, 5, 6],
    ],
    [
      [5000, 4999],
      [4995, 4996, 4997, 4998, 4999, 5000],
    ],
    [
      [5000, 20],
      [20, 21, 22, 4998, 4999, 5000],
    ],
    [
      [0, 7],
      [1, 2, 3, 5, 6, 7],
    ],
  ])('show the end, and the first difference, for lengths %j', (lengths, columns) => {
    const layout = logLayout(lengths.map(logOf), 320, { shows: ['logs'], isWhole: false });
    expect(layout.indexes).toEqual(columns);
  });

  it('end with the longest log of a story, and keep its disks on a phone', () => {
    const needs = { shows: RING_DETAILS, isWhole: false, longest: 4 };
    for (const width of [366, 900]) {
      expect(logLayout([logOf(1)], width, needs)).toMatchObject({
        indexes: [1, 2, 3, 4],
        disk: 104,
      });
    }
  });

  it('show all 12 terms of Figure 7 on a phone, if the logs are in focus', () => {
    const layout = logLayout([logOf(12)], 366, { shows: RING_DETAILS, isWhole: true });
    expect(layout).toMatchObject({ indexes: { length: 12 }, isDense: true, machine: 0 });
  });
});
