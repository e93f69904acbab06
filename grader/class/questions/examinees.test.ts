import { describe, expect, it } from 'vitest';
import type { Person } from '../formats/person.ts';
import { examineesOf, findExaminees } from './examinees.ts';

const PEOPLE: Record<string, readonly Person[]> = {
  all: [],
  'group-1': [{ name: 'Lovelace, Ada', login: 'ada' }, { name: 'Bo Li' }],
  li_2: [{ name: 'BO LI', email: 'bo@example.edu' }],
  odd: [{ name: '../Con' }, { name: '???' }],
  zoe: [{ name: 'Zoe\u0308 Adams' }],
};

const all = await examineesOf({
  ids: async () => Object.keys(PEOPLE),
  readRecord: async (id) => ({ people: PEOPLE[id] ?? [] }),
});
const namesFor = (text: string) => findExaminees(all, text).map(({ name }) => name);

describe('the students of a class', () => {
  it('get pages whose names differ, and which every system accepts', () => {
    expect(all.map(({ fileName }) => fileName)).toEqual([
      ...['all-2', 'lovelace-ada', 'bo-li', 'bo-li-2'],
      ...[expect.stringMatching(/^con-[\da-f]{8}$/), 'student', 'zoë-adams'],
    ]);
  });

  it('are found by a whole name or id first, and then by a part', () => {
    expect(namesFor('ADA')).toEqual(['Lovelace, Ada']);
    expect(namesFor('bo@example.edu')).toEqual(['BO LI (bo@example.edu)']);
    expect(namesFor('Zoë')).toEqual(['Zoe\u0308 Adams']);
    expect(namesFor('group-1')).toEqual(['Lovelace, Ada', 'Bo Li (group-1)']);
  });

  it('are not guessed', () => {
    expect(() => namesFor('bo li')).toThrow(
      'fits several students: Bo Li (group-1), BO LI (bo@example.edu)',
    );
    expect(() => namesFor('eve')).toThrow('these results have no student "eve"');
  });
});
