import { expect, it, vi } from 'vitest';
import { play } from '../run/play.ts';
import { idle, scenarioOf, subjectOf } from '../run/scenarios.test-helper.ts';
import { freshState } from '../trace/events.test-helper.ts';
import { captureConsole, overheard, quietly } from './console.ts';

const talking = subjectOf(
  idle({
    restart: (disk, { id }) => {
      console.log('%s starts', id, { disk });
      return { state: { ...freshState, ...disk }, effects: [] };
    },
    clientRequest: () => {
      console.table([{ term: 1 }]);
      throw new Error('up');
    },
  }),
);

it('the output loses its colours', () => {
  const print = () => console.log('\x1b[32m%s\x1b[m', 'leader', '\x1b[1;38;5;208m[1m]\x1b[0m');
  expect(captureConsole()(print)).toEqual(['leader [1m]']);
});

it('the output of each step is kept with the number of its event', () => {
  const log = vi.spyOn(console, 'log');
  const scenario = scenarioOf((world) => {
    world.record('a remark of the test');
    world.propose('s2', 'x');
  });
  const [{ recording }, outputs] = overheard((listener) =>
    play({ scenario, seed: 1, subject: talking, properties: [listener], record: true }),
  );
  expect(recording?.events.map(({ n, kind }) => [n, kind])).toEqual([
    ...[1, 2, 3].map((n) => [n, 'step']),
    [4, 'world'],
    [5, 'fault'],
  ]);
  const output = outputs.get(recording?.run ?? expect.fail()) ?? expect.fail();
  expect([...output.keys()]).toEqual([1, 2, 3, 5]);
  expect(output.get(2)).toEqual(['s2 starts { disk: null }']);
  expect(output.get(5)).toHaveLength(5);
  expect(log).not.toHaveBeenCalled();
  log.mockRestore();
});

it('quietly() drops the output, also after an error', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const fail = (): never => {
    console.log('lost');
    throw new Error('up');
  };
  expect(() => quietly(fail)).toThrow('up');
  expect(log).not.toHaveBeenCalled();
  console.log('heard');
  expect(log).toHaveBeenCalledTimes(1);
  log.mockRestore();
});
