import { expect, it } from 'vitest';
import { lab } from '../../labs/3A/lab.ts';
import { loadService } from '../sandbox/load/load-service.ts';
import { playService } from '../service/play.ts';
import { isServiceScenario } from '../service/scenario.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { change } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import { cappingRule } from './pairs.test-helper.ts';
import { mutantWith } from './rafts.test-helper.ts';
import { wrongServices } from './services.ts';

describeSlow('an endless loop', () => {
  it('hides no unsafe step of a Raft', async () => {
    const unsafe = mutantWith('entry-terms-in-sixteen-bits');
    const edits = [
      ...unsafe.edits,
      change.raft(
        '  clientRequest,\n  handleInstall',
        'clientRequest(s, c, env) { while (s.leaderId === null) s = { ...s }; return clientRequest(s, c, env) }, handleInstall',
      ),
    ];
    const raft = { ...unsafe, edits };
    expect(await cappingRule(raft, ['2B.69'])).not.toBeNull();
  });

  it('is like an exception in the search of a service', async () => {
    const scenarios = lab.scenarios.filter(isServiceScenario);
    const scenario = scenarios.find(({ search }) => search) ?? expect.fail();
    const wrong = wrongServices.find(({ id }) => id === 'no-sessions') ?? expect.fail();
    const loaded = loadService(await codeOf(wrong));
    const [looped, thrown] = ['EndlessLoop', 'Error'].map((name) => {
      let failures = 0;
      const endCall = (): void => {
        if (failures++ < 50) throw Object.assign(new Error(), { name });
      };
      const subject = { ...loaded, boot: () => ({ ...loaded.boot(), endCall }) };
      return playService({ scenario, seed: 1, subject });
    });
    expect(looped?.rule?.id).toBe('linearizability');
    expect(looped).toEqual(thrown);
  });
});
