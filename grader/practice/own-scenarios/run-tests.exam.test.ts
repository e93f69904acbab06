import { describe, expect, it } from 'vitest';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { KEEPS_ITS_LEADER, prepareRuns, run, scenario } from './run-tests.test-helper.ts';
import type { TestRunOptions } from './run-tests.ts';

describeSlow('own scenarios', () => {
  prepareRuns();

  describe('a scenario is set aside, and the others count,', () => {
    async function fault(
      play: string,
      change: Partial<TestRunOptions> = {},
      others = '',
    ): Promise<string | undefined> {
      const { setAside, rafts } = await run(
        [scenario('bad', play, others), KEEPS_ITS_LEADER],
        change,
      );
      expect(rafts.map(({ rejections }) => rejections.length)).toEqual([0, 1]);
      expect(setAside).toMatchObject([{ id: 'bad', raft: 'right' }]);
      return setAside[0]?.text;
    }

    it('when it throws', async () => {
      expect(await fault('world.nothing();')).toMatch(
        /^throws TypeError: world.nothing is not a function \(mine.ts:3\)$/,
      );
    });

    it('when its setup throws', async () => {
      const text = await fault('', {}, "setup() { throw new RangeError('no servers'); }");
      expect(text).toMatch(/^throws RangeError: no servers \(mine.ts:3\)$/);
    });

    it('when it throws no error', async () => {
      expect(await fault("throw 'up';")).toBe('throws up');
    });

    it('when it loops', async () => {
      expect(await fault('for (;;);')).toMatch(/^does not end \(mine.ts:3\)$/);
    });

    it('when it hangs outside of a loop', async () => {
      const hang = "/^(a+)+\\1$/.test('a'.repeat(60) + 'b');";
      expect(await fault(hang, { silentMs: 3_000 })).toBe('does not end');
    });

    it('when it runs the clock forever', async () => {
      expect(await fault('for (;;) world.run(60_000);')).toMatch(/^does not end: /);
    });
  });
});
