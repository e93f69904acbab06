import { describe, expect, it } from 'vitest';
import { pictureAfter } from '../pictures.test-helper.ts';
import {
  arrives,
  crashes,
  elects,
  proposes,
  replicates,
  restarts,
  timesOut,
} from '../stories/story.ts';
import { pictureOf, serverAt } from './picture.ts';

/** The numbers of the events that led directly to an event. */
function causesOf(picture: Awaited<ReturnType<typeof pictureAfter>>, n: number) {
  const { sender, previous } = picture.moments[n - 1] ?? {};
  return [sender?.event.n, previous?.event.n];
}

describe('a picture', () => {
  it('links each message with the event that sent it', async () => {
    const picture = await pictureAfter(...elects('s1', 's2'));
    // #1 to #3 are the starts, #4 is the timeout, #5 the vote, #6 the victory.
    expect(causesOf(picture, 4)).toEqual([undefined, 1]);
    expect(causesOf(picture, 5)).toEqual([4, 2]);
    expect(causesOf(picture, 6)).toEqual([5, 4]);
  });

  it('has a band for each role and term, also while a server is down', async () => {
    const { lanes } = await pictureAfter(...elects('s1', 's2'), crashes('s1'), restarts('s1'));
    expect(lanes[0]?.bands).toEqual([
      { from: 1, role: 'follower', term: 0 },
      { from: 4, role: 'candidate', term: 1 },
      { from: 6, role: 'leader', term: 1 },
      { from: 7, role: 'down', term: 1 },
      { from: 8, role: 'follower', term: 1 },
    ]);
    expect(lanes[2]?.bands).toEqual([{ from: 3, role: 'follower', term: 0 }]);
  });

  /** A run without one type of effects. */
  async function runWithout(type: 'setTimer' | 'persist') {
    const { run, moments } = await pictureAfter(...elects('s1', 's2'), crashes('s2'));
    const events = moments.map(({ event }) =>
      event.kind === 'step'
        ? { ...event, effects: event.effects.filter((effect) => effect.type !== type) }
        : event,
    );
    return { run, events };
  }

  it('misses the timers of a Raft that never sets one, but not those of a specification', async () => {
    const run = await runWithout('setTimer');
    const ended = { verdict: 'no progress', text: '', rule: null, since: null } as const;
    expect(pictureOf({ ...run, ended }).lanes[0]?.gaps).toEqual([{ from: 1, to: Infinity }]);
    expect(pictureOf(run).lanes[0]?.gaps).toEqual([]);
  });

  it('needs no disk until a server persists or crashes', async () => {
    const { run, events } = await runWithout('persist');
    expect(pictureOf({ run, events: events.slice(0, -1) }).lanes[0]?.usesDisk).toBe(false);
    expect(pictureOf({ run, events }).lanes[0]?.usesDisk).toBe(true);
    expect((await pictureAfter(timesOut('s2'))).lanes[0]?.usesDisk).toBe(true);
  });

  it('has no gap in the timers of a correct Raft', async () => {
    const { lanes } = await pictureAfter(...elects('s1', 's2'), timesOut('s2'));
    expect(lanes.flatMap(({ gaps }) => gaps)).toEqual([]);
  });

  it('has no gap for a server that was removed', async () => {
    const { lanes } = await pictureAfter(
      ...elects('s1', 's2'),
      proposes('s1', 'x'),
      ...replicates('s1', 's2', 's3'),
      { does: 'changeServers', server: 's1', servers: ['s2', 's3'] },
      ...replicates('s1', 's2', 's3'),
    );
    expect(lanes[0]?.bands.at(-1)).toMatchObject({ role: 'follower', term: 1 });
    expect(lanes[0]?.moments.at(-1)?.armed).toEqual({});
    expect(lanes.flatMap(({ gaps }) => gaps)).toEqual([]);
  });

  it('knows memory and disk at each moment', async () => {
    const picture = await pictureAfter(
      ...elects('s1', 's2'),
      proposes('s1', 'x'),
      arrives('AppendEntriesRequest', 's1', 's3'),
      crashes('s3'),
    );
    const [first, , third] = picture.lanes;
    if (first === undefined || third === undefined) expect.fail('there are three servers');
    expect(serverAt(first, 5)).toMatchObject({
      state: { role: 'candidate' },
      disk: { currentTerm: 1 },
    });
    expect(serverAt(first, 7)).toMatchObject({
      state: { role: 'leader' },
      disk: { log: [{ term: 1 }] },
    });
    expect(serverAt(third, 7)).toMatchObject({ state: { log: [] }, disk: { currentTerm: 0 } });
    expect(serverAt(third, 9)).toMatchObject({ state: null, disk: { log: [{ term: 1 }] } });
  });
});
