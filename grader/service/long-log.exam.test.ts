import { expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { playOnThree, referenceWith } from './storm.test-helper.ts';
import { readServiceTrace } from './trace/file.ts';
import { serviceTraceText } from './trace/lines.ts';

describeSlow('a long log', () => {
  it('is recorded and read without a copy for each event, which would take 900 MB', () => {
    const before = process.memoryUsage().heapUsed;
    const { trace } = playOnThree({ subject: referenceWith(), record: true }, 2, (world) => {
      world.take({ does: 'elect', server: 's1' });
      for (let count = 0; count < 15_000; count++) world.take({ does: 'noop', leader: 's1' });
    });
    const read = readServiceTrace(serviceTraceText(trace ?? expect.fail()));
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(450e6);
    expect(read.events.at(-1)).toHaveProperty('state.entries.length', 15_000);
    expect(read.events.at(-1)).toEqual(trace?.events.at(-1));
  });
});
