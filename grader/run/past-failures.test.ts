import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { blameScenario } from '../grade/private/places.ts';
import { playService } from '../service/play.ts';
import { ServiceJudge } from '../service/properties/index.ts';
import { isServiceScenario, type ServiceWorld } from '../service/scenario.ts';
import { referenceWith } from '../service/storm.test-helper.ts';
import { Cluster } from '../sim/cluster.ts';
import { KitFault } from './installation-error.ts';
import type { PlayOptions } from './play.ts';
import type { Scenario, World } from './scenario.ts';
import { chatter, playOn, propertyOf, scenarioOf, subjectOf } from './scenarios.test-helper.ts';

const HARMLESS = { id: 'harmless', sentence: 'It holds.', paper: '§0', caps: false };
const UNSAFE = { ...HARMLESS, id: 'unsafe', caps: true };
const FAULT = /A bug in the kit ended the second run of \S+ with seed 1: TypeError: a bug/;

function bug(): never {
  throw new TypeError('a bug');
}

describe('the second run of a Raft', () => {
  /** Only the second run gets to `rest`. */
  function played(
    rest: (world: World) => void,
    change: Partial<Scenario> = {},
    options: Partial<PlayOptions> = {},
  ) {
    const script = (world: World): void => {
      world.breach(HARMLESS, 'seen');
      rest(world);
      world.run(500);
      world.wrong(UNSAFE, 'seen');
    };
    const setup = () => ({ servers: ['s1', 's2'], puppets: ['s2'] });
    return playOn(subjectOf(chatter), scenarioOf(script, { setup, ...change }), options);
  }

  it('finds the violation of a safety rule', () => {
    expect(played(() => {}).rule?.id).toBe('unsafe');
  });

  it.each<[string, (world: World) => void]>([
    ['throws', bug],
    ['passes an invalid argument', (world) => world.crash('nobody')],
    ['picks one of no items', (world) => world.random.pick([])],
    ['throws in a condition', (world) => world.expect('it', () => world.now > 0 && bug())],
    ['throws in a puppet', (world) => world.puppet('s2').listen(bug)],
    ['throws in a filter of lost messages', (world) => world.network.lose(bug)],
    ['throws in a filter of held messages', (world) => world.network.hold(bug)],
  ])('leaves the first result if the scenario %s', (_, rest) => {
    expect(played(rest).rule?.id).toBe('harmless');
  });

  it('reports a bug in a checker, also in a step that the scenario causes', () => {
    const checker = propertyOf((event) => (event.kind === 'crash' ? bug() : null));
    const properties = [{ ...checker, caps: true }];
    expect(() => played((world) => world.crash('s1'), {}, { properties })).toThrow(FAULT);
  });

  it('reports a bug in the simulator', () => {
    const advance = vi.spyOn(Cluster.prototype, 'advance').mockImplementation(bug);
    onTestFinished(() => advance.mockRestore());
    expect(() => played(() => {})).toThrow(FAULT);
  });

  it('reports a bug in a search', () => {
    const search: Scenario['search'] = {
      steps: 1,
      find: ({ onlySafety }) => (onlySafety ? bug() : null),
    };
    expect(() => played(() => {}, { search })).toThrow(FAULT);
  });

  it('blames no private scenario for a bug in the kit', () => {
    const privateScript = { lab: '2A', file: 'own.ts', code: '', sourceMap: '', insertions: [] };
    const blame = blameScenario({ id: '2A.99', privateScript }, 'seed 1');
    expect(() => blame(new KitFault('a bug'))).toThrow(KitFault);
  });
});

describe('the second run of a service', () => {
  function played(rest: (world: ServiceWorld) => void) {
    const first =
      allLabs.flatMap(({ scenarios }) => scenarios).find(isServiceScenario) ??
      expect.fail('no lab 3');
    const play = (world: ServiceWorld): void => {
      world.breach(HARMLESS, 'seen');
      rest(world);
      world.take({ does: 'call', client: 'c1', operation: { type: 'get', key: 'x' } });
      world.wrong(UNSAFE, 'seen');
    };
    const scenario = { ...first, script: { setup: first.script.setup, play } };
    return playService({ scenario, seed: 1, subject: referenceWith() });
  }

  it.each<[string, (world: ServiceWorld) => void, string]>([
    ['goes on', () => {}, 'unsafe'],
    ['throws', bug, 'harmless'],
    ['throws in a condition', (world) => world.until(bug, 1), 'harmless'],
    ['passes an invalid argument', (world) => world.server('nobody'), 'harmless'],
  ])('has the right rule if the scenario %s', (_, rest, rule) => {
    expect(played(rest).rule?.id).toBe(rule);
  });

  it('reports a bug in a checker', () => {
    onTestFinished(() => void vi.restoreAllMocks());
    expect(() =>
      played(() => vi.spyOn(ServiceJudge.prototype, 'see').mockImplementation(bug)),
    ).toThrow(FAULT);
  });
});
