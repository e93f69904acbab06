import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { judgedReference } from '../../run/search/schedules.test-helper.ts';
import { scheduleFor } from './clusters.ts';
import { NO_CODE, playgroundOn } from './playground.test-helper.ts';
import type { PlaygroundState } from './playground-state.ts';
import { RunSharing } from './run-sharing.ts';

const reference = await judgedReference();

/** A playground whose worker answers only when the test lets it. */
function slowPlayground() {
  const requests: (() => void)[] = [];
  const playground = playgroundOn(reference, requests);
  const settle = (): void => {
    while (requests.length > 0) requests.shift()?.();
  };
  const pass = (ms: number): void => {
    playground.speed.value = 1;
    playground.isRunning.value = true;
    playground.pass(ms);
  };
  settle();
  return { playground, settle, pass };
}

function screenOf({ schedule, events, held, clock }: PlaygroundState): unknown {
  return [schedule.value, events.value, held.value, clock.value];
}

const ACTIONS: readonly ((playground: PlaygroundState) => void)[] = [
  (playground) => playground.take({ does: 'crash', server: 's2' }),
  (playground) => playground.take({ does: 'restart', server: 's2' }),
  (playground) =>
    playground.take({ does: 'partition', server: 's1' }, { does: 'partition', server: 's3' }),
  (playground) => playground.take({ does: 'electionTimeout', server: 's1' }),
  (playground) => playground.propose('s1'),
  (playground) => playground.toggleHold('a message'),
  (playground) => playground.addServer(),
  (playground) => playground.returnTo(6),
  (playground) => playground.open(scheduleFor(5)),
];

it("among any steps of time, undo removes exactly the user's last action, and no message outlives one", async () => {
  const turn = fc.record({
    act: fc.constantFrom(...ACTIONS),
    ms: fc.nat(250),
    isQuick: fc.boolean(),
  });
  const property = fc.property(fc.array(turn, { maxLength: 6 }), (turns) => {
    const { playground, settle, pass } = slowPlayground();
    const screens: unknown[] = [];
    for (const { act, ms, isQuick } of turns) {
      screens.push(screenOf(playground));
      playground.message.say('about the earlier run');
      // A quick user acts while time still waits for the worker, and undoes and redoes before any answer.
      if (isQuick) pass(ms);
      act(playground);
      expect(playground.message.text.value).toBe('');
      if (isQuick) playground.undo();
      if (isQuick) playground.redo();
      settle();
      pass(ms);
      settle();
    }
    const last = screenOf(playground);
    for (const screen of screens.toReversed()) {
      playground.undo();
      settle();
      expect(screenOf(playground)).toEqual(screen);
    }
    expect(playground.canUndo.value).toBe(false);
    for (const _ of screens) playground.redo();
    settle();
    expect(screenOf(playground)).toEqual(last);
  });
  await fc.assert(property, { numRuns: 30 });
});

it('undoes a crash from before a reload', () => {
  const { playground, settle, pass } = slowPlayground();
  playground.take({ does: 'crash', server: 's2' });
  settle();
  pass(250);
  settle();
  playground.toggleTime();
  const reloaded = playgroundOn(reference);
  new RunSharing(reloaded).restore(new RunSharing(playground).fields());
  expect(reloaded.schedule.value.steps.length).toBeGreaterThan(1);
  reloaded.undo();
  expect(reloaded.schedule.value.steps).toEqual([]);
});

it('compares only the same run, and only after the code has changed', () => {
  const { playground, settle } = slowPlayground();
  const after = (...calls: readonly (() => void)[]): string => {
    for (const call of calls) call();
    settle();
    return playground.message.text.value;
  };
  const load = (code: string) => () => playground.load({ ...NO_CODE, code });
  const open = () => playground.open(scheduleFor(5));
  expect([after(load('')), after(open, load('a')), after(load('b'), open)]).toEqual(['', '', '']);
  expect(after(load('c'), load('d'))).toBe('The new code behaves the same.');
});

it('says why it has stopped time, until time runs again', () => {
  const playground = playgroundOn(reference);
  playground.stop('Nobody is watching.');
  expect(playground.stopReason.text.value).toBe('Nobody is watching.');
  playground.toggleTime();
  playground.toggleTime();
  expect(playground.stopReason.text.value).toBe('');
});

it('proposes a value that x has never had, also before the worker has answered', () => {
  const { playground, settle } = slowPlayground();
  for (const command of ['x = 3', 'x + 1'])
    playground.take({ does: 'clientRequest', server: 's1', command });
  playground.propose('s1');
  playground.propose('s1');
  settle();
  expect(playground.schedule.value.steps.slice(2)).toMatchObject([
    { command: 'x = 5' },
    { command: 'x = 6' },
  ]);
});
