import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { sample } from '../all-cases.test-helper.ts';
import type { Property } from '../checkers/property.ts';
import { failedRun } from '../mutants/failed-run.ts';
import { mutants } from '../mutants/mutants.ts';
import { subjectOf } from '../run/scenarios.test-helper.ts';
import { serverThat } from '../sim/servers.test-helper.ts';
import { type Judged, playSchedule } from './player.ts';
import { scheduleOf } from './recorded.ts';
import { judgedReference, scheduleWith } from './schedules.test-helper.ts';
import { failureOf, shrink } from './shrink.ts';

/** A rule that is broken as soon as clients have proposed these commands in this order, with others between them. */
function brokenBy(commands: readonly number[]): Property {
  return {
    id: 'sample-rule',
    sentence: 'A sample rule holds.',
    paper: '§0',
    watch() {
      const left = [...commands];
      return (event) => {
        const isNext =
          event.kind === 'step' &&
          event.input.type === 'clientRequest' &&
          event.input.command === left[0];
        if (isNext) left.shift();
        return left.length === 0 ? 'it is broken' : null;
      };
    },
  };
}

it('keeps the last server of a run that stalls', () => {
  const schedule = scheduleWith();
  const stalled = {
    ...schedule,
    healing: { servers: schedule.servers, until: 'elected' },
  } as const;
  const shrunk = shrink(stalled, { subject: subjectOf(serverThat()), properties: [] });
  expect(shrunk?.ended.verdict).toBe('no progress');
  expect(shrunk?.schedule.servers).toHaveLength(1);
});

describe('on a rule that needs certain steps', () => {
  const subject = subjectOf(serverThat());
  const command = fc.integer({ min: 1, max: 5 });
  const proposals = (commands: readonly number[]) =>
    scheduleWith(
      ...commands.map((one) => ({ does: 'clientRequest', server: 's1', command: one }) as const),
    );

  it('exactly these steps stay', () => {
    const needed = fc.array(command, { minLength: 1, maxLength: 5 });
    fc.assert(
      fc.property(needed, fc.array(command, { maxLength: 60 }), (commands, others) => {
        const schedule = proposals([...others, ...commands]);
        const shrunk = shrink(schedule, { subject, properties: [brokenBy(commands)] });
        expect(shrunk?.schedule.steps).toEqual(proposals(commands).steps);
      }),
    );
  });

  it('the best result so far comes back when the search ends early', () => {
    const schedule = proposals([5, 5, 5, 1, 5, 5, 2]);
    const options = { subject, properties: [brokenBy([1, 2])] };
    const lengthOf = (change: object) =>
      shrink(schedule, { ...options, ...change })?.schedule.steps.length;
    expect(lengthOf({ eventsMax: 0 })).toBe(7);
    expect(lengthOf({ isOver: () => true })).toBe(7);
    expect(lengthOf({ eventsMax: 20 })).toBeOneOf([3, 4, 5, 6]);
    expect(lengthOf({})).toBe(2);
  });

  it('a schedule that passes has no shorter form', () => {
    expect(shrink(proposals([2, 1]), { subject, properties: [brokenBy([1, 2])] })).toBeNull();
  });
});

describe('on mutants', () => {
  let reference: Judged;
  beforeAll(async () => {
    reference = await judgedReference();
  });

  const some = mutants.filter((_, at) => at % 3 === 1);
  it.each(sample(some, 6).map((mutant) => [mutant.id, mutant] as const))(
    '%s: the short run fails in the same way and needs each of its steps',
    async (_, mutant) => {
      const failed = await failedRun(mutant);
      if (failed === null) return;
      const schedule = scheduleOf(failed.recording);
      const { ended } = playSchedule(schedule, failed);
      const shrunk = shrink(schedule, failed);
      if (shrunk === null || ended === null) expect.fail('the schedule passes');
      const { steps } = shrunk.schedule;
      expect(failureOf(shrunk.ended)).toBe(failureOf(ended));
      expect(playSchedule(shrunk.schedule, failed)).toMatchObject({ steps, events: shrunk.events });
      for (const step of steps) {
        const others = { ...shrunk.schedule, steps: steps.filter((one) => one !== step) };
        const other = playSchedule(others, failed).ended;
        expect(other === null ? null : failureOf(other)).not.toBe(failureOf(ended));
      }
      const { properties } = failed;
      expect(playSchedule(shrunk.schedule, { ...reference, properties }).ended).toBeNull();
    },
  );
});
