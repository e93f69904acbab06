import { beforeAll, describe, expect, it } from 'vitest';
import { failedRun } from '../../mutants/failed-run.ts';
import { NO_KILLS } from '../../mutants/killers.ts';
import { mutants } from '../../mutants/mutants.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { type Judged, playSchedule } from './player.ts';
import { scheduleOf } from './recorded.ts';
import { judgedReference } from './schedules.test-helper.ts';
import { failureOf, shrink } from './shrink.ts';

describe('on mutants', () => {
  let reference: Judged;
  beforeAll(async () => {
    reference = await judgedReference();
  });

  const some = mutants.filter((_, at) => at % 3 === 1);
  it.each(shard(some).map((mutant) => [mutant.id, mutant] as const))(
    '%s: the short run fails in the same way and needs each of its steps',
    async (_, mutant) => {
      const failed = await failedRun(mutant, NO_KILLS);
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
