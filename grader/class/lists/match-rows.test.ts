import { expect, it } from 'vitest';
import { matchRows, type NamedPerson } from './match-rows.ts';

const bob: NamedPerson = { id: '', person: { name: 'Bob Marsh', login: 'bob' } };

/** The number of matches between Bob and a typed name, as the row and as the student. */
function matchesOf(id: string): readonly number[] {
  const typed: NamedPerson = { id, person: {} };
  return [...matchRows([bob], [typed]), ...matchRows([typed], [bob])].map(
    ({ students }) => students.length,
  );
}

it.each(['bob', 'Marsh, Bob', 'lab-2a-bob', 'Bob Marsh - homework'])('%s names Bob Marsh', (id) => {
  expect(matchesOf(id)).toEqual([1, 1]);
});

it.each(['Bob Jones', 'bob_jones', 'jones-bob-raft'])('%s does not name Bob Marsh', (id) => {
  expect(matchesOf(id)).toEqual([0, 0]);
});
