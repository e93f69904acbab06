import { signal } from '@preact/signals';
import { beforeAll, describe, expect, it } from 'vitest';
import { pictureAfter } from '../pictures.test-helper.ts';
import { arrives, beats, elects, proposes, replicates, timesOut } from '../stories/story.ts';
import type { Picture } from './picture.ts';
import { RunView } from './run-view.ts';
import { momentsOf, type ViewName, withoutStarts } from './views.ts';

describe('the views of a run', () => {
  let picture: Picture;
  beforeAll(async () => {
    picture = await pictureAfter(
      ...elects('s1', 's2'), // #4 to #6
      arrives('AppendEntriesRequest', 's1', 's3'), // #7, tells s3 about the leader
      beats('s1'), // #8
      ...replicates('s1', 's3'), // #9 and #10 change nothing
      timesOut('s3'), // #11
      proposes('s1', 'x'), // #12
      arrives('AppendEntriesRequest', 's1', 's2'), // #13
    );
  });
  const shown = (view: ViewName) =>
    withoutStarts(momentsOf(picture, view)).map(({ event }) => event.n);

  it.each([
    ['all', [4, 5, 6, 7, 8, 9, 10, 11, 12, 13]],
    ['busy', [4, 5, 6, 7, 11, 12, 13]],
    ['causes', [4, 5, 6, 7, 12, 13]],
  ] as const)('%s', (view, events) => {
    expect(shown(view)).toEqual(events);
  });

  it('the last event stays, even if it is idle', async () => {
    picture = await pictureAfter(...elects('s1', 's2'), beats('s1'));
    expect(shown('busy')).toEqual([4, 5, 6, 7]);
  });
});

it('the screen follows the current event, and shows all of a run that fits', async () => {
  const picture = await pictureAfter(...elects('s1', 's2', 's3'), beats('s1'));
  const runView = new RunView(signal({ picture, moments: picture.moments }));
  const { left, room } = runView;
  room.value = 300;
  expect(left.value).toBeGreaterThan(0);
  runView.move(-100);
  expect(left.value).toBe(0);
  runView.move(100);
  room.value = 5_000;
  expect(left.value).toBe(0);
});
