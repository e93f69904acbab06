import { expect, it } from 'vitest';
import { labs } from '../../../../labs/index.ts';
import { checkModel } from '../../tla/check/check.ts';
import { loadJob } from '../../tla/tlc/embedded.ts';
import { modelJob, weakeningJob } from '../../tla/tlc/models.ts';
import { traceOf } from '../counterexample.ts';
import { specStates } from '../spec-state.ts';
import { spec } from '../trace-check.test-helper.ts';
import { checkTrace } from '../trace-check.ts';
import { shorterWalk } from './shorter-walk.ts';

// Each seed gives a long walk, because a short one has few steps to leave out.
it.each([
  ['CommitsOldTerms', 'OfOwnTerm', 3],
  ['VotesBlindly', 'LogUpToDate', 1],
])(
  'the shorter walk of %s has no idle step, and is a run of Raft up to its mistake',
  async (name, rule, seed) => {
    const change = { name, breaks: { [rule]: name }, model: 'MCWide', constants: {} };
    const job = await weakeningJob('spec', change);
    const model = await loadJob('spec', job);
    const { outcome, variables } = checkModel(model, {
      walks: { seed, behaviours: 100, depth: 100 },
    });
    const shorter = await shorterWalk(model, outcome, job, (one) => loadJob('spec', one));
    if (!('property' in outcome && 'property' in shorter)) expect.fail('no counterexample');
    expect(shorter.property).toBe(outcome.property);
    expect(outcome.trace.length, 'choose a seed with a long walk').toBeGreaterThan(50);
    expect(shorter.trace.length).toBeLessThan(0.6 * outcome.trace.length);

    const run = traceOf(name, specStates(shorter.trace, variables));
    for (const event of run.events) {
      if (event.kind === 'step' && event.effects.length === 0)
        expect(event.state).not.toEqual(event.before);
    }
    const { forbidden } = checkTrace(spec, run, { labs });
    expect(forbidden?.overrides.map((one) => one.name)).toContain(rule);
  },
);

it('the ready model without the rule of Figure 8 loses an applied entry', async () => {
  const model = await loadJob('spec', await modelJob('spec', 'BrokenFigure8'));
  expect(checkModel(model, { walks: null }).outcome).toMatchObject({
    property: 'StateMachineSafety',
  });
});
