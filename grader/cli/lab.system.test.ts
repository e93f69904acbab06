import { describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { selectByName } from './common/selection.ts';

function idsOf(id?: string, text?: string): readonly string[] {
  return selectByName(id, text).flatMap(({ scenarios }) => scenarios.map((one) => one.id));
}

describe('lab plays', () => {
  it('all labs, or one in small letters too', () => {
    expect(selectByName(undefined)).toMatchObject(labs);
    expect(selectByName('2b').map(({ id }) => id)).toEqual(['2B']);
  });

  it('only one scenario for an id', () => {
    expect(idsOf('2A', '2A.3')).toEqual(['2A.3']);
    expect(idsOf(undefined, '2A.3')).toEqual(['2A.3']);
  });

  it('all scenarios with a text in their names', () => {
    expect(idsOf(undefined, 'counterexamples')).toHaveLength(labs.length);
    expect(idsOf('2A', 'cluster-of-')).toEqual(['2A.6', '2A.7', '2A.8', '2A.35']);
    expect(selectByName(undefined, 'many-elections').map(({ id }) => id)).toEqual(['2A']);
  });
});

it.each([
  [['4A'], 'There is no lab 4A. Labs: 2A, 2B, 2C, 2D, 2E.'],
  [
    ['2A', '--test', '2B.1'],
    /There is no scenario 2B\.1 in lab 2A\. Scenarios: 2A\.1 to 2A\.\d+\./,
  ],
  [['2A', '--test', 'no-such'], 'No scenario has "no-such" in its name.'],
  [['2A', '--folder', 'docs'], 'No raft.ts found in docs. Found instead: '],
  [['2A', '--file', 'x.ts'], '--file is only for lab 2T.'],
  [['2T', '--watch'], '--watch does not work with lab 2T.'],
  [['2T', '--file', 'no/such.ts'], 'There is no no/such.ts. Name the file with your scenarios'],
])('lab refuses %s', async (args, message) => {
  const { code, text } = await raftLab('lab', ...args);
  expect(text).toMatch(message);
  expect(code).toBe(2);
});
