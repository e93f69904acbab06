import { expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { play } from '../../run/play.ts';
import { RunReader } from './run-reader.ts';

it.each(['2C.1', '2D.1', '2E.1'])(
  'a step of %s is the same query if earlier steps are skipped',
  async (id) => {
    const scenario =
      labs.flatMap((lab) => lab.scenarios).find((one) => one.id === id) ?? expect.fail(id);
    const run = {
      scenario,
      seed: 1,
      subject: await subjectWith('reference'),
      properties: [],
      record: true,
    };
    const recorded = play(run).recording ?? expect.fail('no recording');
    const [whole, skipping] = [new RunReader(recorded), new RunReader(recorded)];
    // A snapshot's entries are named in the order in which they are read, so only steps without one can be equal.
    let compared = 0;
    for (const event of recorded.events.slice(0, 600)) {
      const all = whole.read(event);
      if (event.n % 7 !== 0) {
        skipping.skip(event);
        continue;
      }
      const some = skipping.read(event);
      if (event.kind !== 'step' || event.state.snapshot !== null) continue;
      compared++;
      expect(some?.step.query.before).toBe(all?.step.query.before);
      expect(some?.step.query.sent.length).toBe(all?.step.query.sent.length);
      expect(some?.step.applied).toBe(all?.step.applied);
    }
    expect(compared).toBeGreaterThan(3);
  },
);
