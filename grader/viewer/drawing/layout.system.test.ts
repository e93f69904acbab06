import { describe, expect, it } from 'vitest';
import { pictureAfter } from '../pictures.test-helper.ts';
import { beats, crashes, elects, proposes, replicates, restarts } from '../stories/story.ts';
import { type Arrow, arrowsAt, arrowsOf } from './arrows.ts';
import { labelOf, partitionText } from './labels.ts';
import { filling, layoutOf, partsBetween, spaceFor, widthOf, xOf } from './layout.ts';
import { withoutStarts } from './views.ts';

const run = () =>
  pictureAfter(
    ...elects('s1', 's2'),
    proposes('s1', 'x'),
    ...replicates('s1', 's2', 's3'),
    crashes('s2'),
    restarts('s2'),
    beats('s1'),
    ...replicates('s1', 's3'),
  );

/** The pairs of texts that cover each other. */
function overlaps(arrows: readonly Arrow[]): readonly string[] {
  return arrows.flatMap((one, at) =>
    arrows.slice(at + 1).flatMap((other) => {
      const isBeside =
        Math.abs(other.textAt.x - one.textAt.x) < (widthOf(other.text) + widthOf(one.text)) / 2;
      const isTouching = isBeside && Math.abs(other.textAt.y - one.textAt.y) < 13;
      return isTouching ? [`${one.text} and ${other.text}`] : [];
    }),
  );
}

describe('the layout', () => {
  it('ends a lost message just before its receiver, however far that is', async () => {
    const picture = await run();
    const layout = layoutOf(picture, withoutStarts(picture.moments));
    const arrow = arrowsAt(layout.columns, layout).find(({ message }) => message.to === 's3');
    const { column, message } = arrow ?? expect.fail();
    const event = { kind: 'lost', n: column.moment.event.n, at: 0, message } as never;
    const lost = { ...column, moment: { ...column.moment, event } };
    const { to } = arrowsAt([lost], layout).find(({ isLost }) => isLost) ?? expect.fail();
    expect(message.from).toBe('s1');
    expect(to.y).toBeCloseTo((layout.rows[2]?.y ?? 0) - 20);
  });

  it('says what each event did', async () => {
    const { moments } = await run();
    const texts = withoutStarts(moments).map((moment) => {
      const { cause, did } = labelOf(moment);
      return [...(cause === null ? [] : [cause]), ...did].join(', ');
    });
    expect(texts).toEqual([
      'election timeout, starts election',
      'votes for s1',
      'becomes leader',
      'client: "x", appends 1',
      'appends 1',
      'commits 1',
      'appends 1',
      '',
      'crashes',
      'restarts',
      'heartbeat timeout',
      'commits 1',
      '',
    ]);
  });

  it('keeps the words of neighbours apart, whatever the width', async () => {
    const picture = await run();
    for (const room of [300, 1000, 4000]) {
      const narrowest = layoutOf(picture, withoutStarts(picture.moments));
      const { columns, width } = filling(narrowest, room);
      const boxes = columns.map(({ x, label: { cause, did } }) => {
        const half = Math.max(...[cause ?? '', ...did].map(widthOf)) / 2;
        return { from: x - half, to: x + half };
      });
      for (const [at, { from }] of boxes.entries()) {
        expect(from).toBeGreaterThan(boxes[at - 1]?.to ?? 0);
      }
      expect(boxes.at(-1)?.to).toBeLessThan(width);
    }
  });

  it('puts an event without a column between its neighbours', async () => {
    const picture = await run();
    const layout = layoutOf(
      picture,
      picture.moments.filter(({ event }) => event.n !== 5),
    );
    expect(xOf(layout, 5)).toBeCloseTo((xOf(layout, 4) + xOf(layout, 6)) / 2);
  });

  it('finds space for a text between the words of a server', async () => {
    const picture = await run();
    const moments = withoutStarts(picture.moments);
    const [first, last] = [moments[0]?.event.n ?? 0, Number.POSITIVE_INFINITY];
    const layout = filling(layoutOf(picture, moments), 2500);
    const text = 'no timer since #4';
    const right = spaceFor(text, 's1', { from: first, to: last }, layout) ?? 0;
    expect(right).toBeGreaterThan(0);
    for (const { moment, label, x } of layout.columns) {
      if (moment.server !== 's1') continue;
      const half = Math.max(...[label.cause ?? '', ...label.did].map(widthOf)) / 2;
      expect(x - half > right || x + half < right - widthOf(text)).toBe(true);
    }
    const next = { from: first, to: first + 1 };
    expect(spaceFor(text, 's1', next, layoutOf(picture, moments))).toBeNull();
  });

  it('draws an arrow for each message, and no text on another', async () => {
    const picture = await run();
    const layout = filling(layoutOf(picture, withoutStarts(picture.moments)), 1200);
    const arrows = arrowsAt(layout.columns, layout);
    expect(arrows.map(({ text }) => text)).toEqual([
      'vote? term 1',
      'vote',
      'append 1',
      'match 1',
      'append 1, term 1',
      'match 1',
      'heartbeat',
      'match 1',
    ]);
    expect(overlaps(arrows)).toEqual([]);
  });

  it('leaves a space between the texts of arrows, whatever the width', async () => {
    const picture = await run();
    for (let room = 1000; room <= 2000; room += 10) {
      const layout = filling(layoutOf(picture, withoutStarts(picture.moments)), room);
      const spaced = arrowsAt(layout.columns, layout).map((one) => ({
        ...one,
        text: `${one.text} `,
      }));
      expect(overlaps(spaced), `${room} pixels`).toEqual([]);
    }
  });

  it('draws the same arrows in parts', async () => {
    const picture = await run();
    const layout = layoutOf(picture, withoutStarts(picture.moments));
    const parts = partsBetween(layout, 0, layout.width).map((part) => arrowsOf(part, layout));
    expect(parts.length).toBeGreaterThan(2);
    expect(parts.flat().map(({ id }) => id)).toEqual(
      arrowsAt(layout.columns, layout).map(({ id }) => id),
    );
    expect(overlaps(parts.flat())).toEqual([]);
  });

  it('shows both messages that the last event sends to a server', async () => {
    const picture = await pictureAfter(...elects('s1', 's2'), proposes('s1', 'x'));
    const moments = picture.moments.map((moment) => {
      const { event } = moment;
      if (event.kind !== 'step' || moment !== picture.moments.at(-1)) return moment;
      return { ...moment, event: { ...event, effects: [...event.effects, ...event.effects] } };
    });
    const layout = layoutOf(picture, withoutStarts(moments));
    const sent = arrowsAt(layout.columns, layout).filter(({ id }) => id.startsWith('sent'));
    expect(sent.map(({ message }) => message.to)).toEqual(['s2', 's3', 's2', 's3']);
    expect(overlaps(sent)).toEqual([]);
  });
});

it.each([
  [[], null],
  [[['s1', 's2']], 's1 and s3 │ s2'],
  [
    [
      ['s1', 's2'],
      ['s3', 's1'],
    ],
    's1 │ s2 and s3',
  ],
] as const)('links %j cut: %s', (cut, text) => {
  expect(partitionText(['s1', 's2', 's3'], cut)).toBe(text);
});
