import { expect, it } from 'vitest';
import { emptyMap, type JsonMap, withKey } from '../../../skeleton/service/map.ts';
import { dataText, stateChanges } from './json-words.ts';

it('writes an operation as a call, unless it has fields of the submission', () => {
  const operation = { type: 'cas', key: 'x', expected: null, value: 'a' };
  expect(dataText({ number: 1, operation })).toBe('{number: 1, operation: cas("x", null, "a")}');
  expect(dataText([{ type: 'get', key: 'x', 'my id': 2 }])).toBe(
    '[{type: "get", key: "x", "my id": 2}]',
  );
  expect(
    dataText(
      Array.from({ length: 10_000 }, () => 1),
      12,
    ),
  ).toBe('[1, 1, 1, 1…');
});

it("names the changed key of the skeleton's map, at any size", () => {
  let before: JsonMap<number> = emptyMap;
  for (let size = 0; size < 40; size += 1) {
    const after: JsonMap<number> = withKey(before, `key ${size}`, size);
    expect(stateChanges({ data: before }, { data: after })).toEqual([
      `data["key ${size}"]: none → ${size}`,
    ]);
    before = after;
  }
});

it('shows the changed items of a list that is too long to show', () => {
  const [a, b, c] = ['ada', 'bob', 'cy'].map((client) => ({ client, number: 1, output: null }));
  const changes = (before: unknown, after: unknown) =>
    stateChanges({ all: before }, { all: after });
  expect(changes([a, b], [a, { ...b, number: 2 }])).toEqual(['all[1].number: 1 → 2']);
  expect(changes([a, b], [b, c])).toEqual([
    'all loses {client: "ada", number: 1, output: null}',
    'all gains {client: "cy", number: 1, output: null}',
  ]);
  expect(changes([a], [a, a])).toEqual(['all gains {client: "ada", number: 1, output: null}']);
  expect(changes([a, b], [b, a])).toEqual(['all: the same items, in another order']);
});

it('shows every kind of change', () => {
  expect(stateChanges({ a: { b: 1 }, list: [1] }, { a: { constructor: 2 }, list: [] })).toEqual([
    'a.b: 1 → none',
    'a.constructor: none → 2',
    'list: [1] → []',
  ]);
  expect(stateChanges(0, 1)).toEqual(['state: 0 → 1']);
});
