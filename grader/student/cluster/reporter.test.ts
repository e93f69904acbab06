import { expect, it } from 'vitest';
import { step } from '../../trace/events.test-helper.ts';
import { LineReader } from '../../trace/lines.ts';
import { Reporter } from './reporter.ts';

it('leaves out steps while nobody reads, and goes on with the whole state', () => {
  const reader = new LineReader();
  const waiting: (() => void)[] = [];
  const reporter = new Reporter((line, done) => {
    reader.add(line);
    waiting.push(done);
    return waiting.length < 2;
  });
  const terms = [1, 2, 3, 4];
  for (const currentTerm of terms) {
    if (currentTerm === 4) for (const done of waiting.splice(0)) done();
    reporter.add(
      step({ n: currentTerm, from: { currentTerm: currentTerm - 1 }, to: { currentTerm } }),
    );
  }
  const states = reader.events.map((event) => 'state' in event && event.state.currentTerm);
  expect(states).toEqual([1, 2, 4]);
});
