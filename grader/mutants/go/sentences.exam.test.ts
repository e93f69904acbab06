/** Sentences that the JSON of Go, or its given code, could make false. */
import { expect, it } from 'vitest';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION, GO_STEADY } from '../../testing/go.test-helper.ts';
import { typeScriptIn } from '../../testing/go-words.test-helper.ts';
import { editsOf } from '../mutant.ts';
import { graded } from './graded.test-helper.ts';
import { inGo } from './services.test-helper.ts';

describeSlow('a report on Go', () => {
  it('does not call a zero field missing', async () => {
    const edit = inGo.server(
      '\ts.env.Snapshot(index, s.Replicated)',
      'r := s.Replicated\nr.clock = 0\ns.env.Snapshot(index, r)',
    );
    const { report } = await graded(GO_SOLUTION, [edit], '--scenario=3C.3');
    expect(report).toContain('Replicated.clock is missing or zero');
  });

  it('names the handler that has sent no reply', async () => {
    const edit = inGo.sessions('number < session.number', 'number <= session.number');
    const { report } = await graded(GO_SOLUTION, [edit], '--lab=3A');
    expect(report).toMatch(/Look at kv.server.go:\d+, where Apply returned/);
    expect(typeScriptIn(report, true)).toEqual([]);
  });

  it('names no given function of lab 2F', async () => {
    const edit = editsOf('steady_leader.go')(
      's.now().preVotes = nil\n\t\ts.setTimer',
      's.setTimer',
    );
    const { report } = await graded(GO_SOLUTION, [GO_STEADY, edit], '--scenario=2F.7');
    expect(report).toMatch(/steady_leader.go:\d+ \(handlePreVoteResponse\)/);
    expect(report).not.toMatch(/\((tell|bodyOf|HandleCustom)\)|HandleCustom returned/);
  });
});
