import { describe, expect, it } from 'vitest';
import { modelOf } from '../model.test-helper.ts';
import { reportLines } from '../report.ts';
import { simulate, type WalkReport } from './simulate.ts';

/** A walker on a ring of ten places, who can fall off at place 5. */
const walker = `EXTENDS Naturals
VARIABLE at
Init == at \\in 0..2
Left == at' = (at + 9) % 10
Right == at' = (at + 1) % 10
Fall == at = 5 /\\ at' = 99
Next == Left \\/ Right \\/ Fall
Stands == at < 10
Near == at # 8
Divides == at = 8 => at % 0 = 0
Steps == [][at' # 99]_at
FromTheLeft == at < 2`;

/** Marsaglia's xorshift: a random number generator with a fixed sequence. */
function numbers(seed: number): (below: number) => number {
  let x = seed;
  return (below) => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return (x >>> 0) % below;
  };
}

async function walk(config: string, { seed = 1, behaviours = 50, depth = 20 } = {}) {
  const model = await modelOf({ M: walker }, `INIT Init\nNEXT Next\n${config}`);
  return simulate(model, { behaviours, depth, random: numbers(seed) });
}

function places({ outcome }: WalkReport): unknown[] {
  return 'trace' in outcome ? outcome.trace.map(({ values }) => values[0]) : [];
}

describe('walks with clues', () => {
  /** Each rung has one way up and three ways off. */
  const ladder = (fallen: string) => `EXTENDS Naturals, TLC
VARIABLE at
Init == at = 0
Next == IF at < 8 THEN at' \\in {at + 1, 97, 98, 99} ELSE ${fallen}
Top == at # 8
Two == at # 2
Four == [][at' # 4]_at
Six == at = 6 => at % 0 = 0`;

  async function climb(fallen: string, { top = true, withClues = true } = {}) {
    const config = 'INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANTS Top Two Six PROPERTY Four';
    const model = await modelOf({ M: ladder(fallen) }, config);
    const clues = withClues ? [...model.invariants.slice(1), ...model.steps] : [];
    const invariants = model.invariants.slice(0, top ? 1 : 0);
    const options = { behaviours: 30, depth: 20, random: numbers(1) };
    return simulate({ ...model, invariants, steps: [], clues }, options);
  }

  it('find a violation that plain walks miss, with its whole path', async () => {
    expect((await climb('FALSE', { withClues: false })).outcome.kind).toBe('holds');
    const report = await climb('FALSE');
    expect(places(report)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect(report.clues).toEqual(['Two', 'Four', 'Six']);
  });

  it('never report a clue as a violation', async () => {
    expect((await climb('FALSE', { top: false })).outcome.kind).toBe('holds');
  });

  it('go on after an error, and report it if they find no violation', async () => {
    const error = `TLCGet("level") > 2 /\\ at' = 50 /\\ at % 0 = 0`;
    expect(places(await climb(error))).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect((await climb(error, { top: false })).outcome.kind).toBe('error');
  });
});

describe('random walks', () => {
  it('are the same for the same seed, and different for another', async () => {
    const config = 'INVARIANT Stands\nCHECK_DEADLOCK FALSE';
    const [one, again, other] = await Promise.all([
      walk(config),
      walk(config),
      walk(config, { seed: 2 }),
    ]);
    expect(places(one).length).toBeGreaterThan(2);
    expect(again).toEqual(one);
    expect(places(other)).not.toEqual(places(one));
  });

  it('show the state in which an invariant has no value', async () => {
    const report = await walk('INVARIANT Divides');
    expect([report.outcome.kind, places(report).at(-1)]).toEqual(['error', 8]);
  });

  it('find a state that breaks an invariant, with all steps that lead to it', async () => {
    const report = await walk('INVARIANT Near');
    expect(report.outcome).toMatchObject({ kind: 'invariant', property: 'Near' });
    const path = places(report) as number[];
    expect(path[0]).toBeLessThan(3);
    expect(path.at(-1)).toBe(8);
    path.slice(1).forEach((place, index) => {
      const step = Math.abs(place - (path[index] ?? 0));
      expect([1, 9]).toContain(step);
    });
  });

  it('find a step and an initial state that break a property', async () => {
    const step = await walk('PROPERTY Steps');
    expect(step.outcome).toMatchObject({ kind: 'step', property: 'Steps' });
    expect(places(step).slice(-2)).toEqual([5, 99]);
    const initial = await walk('PROPERTY FromTheLeft');
    expect(initial.outcome).toMatchObject({ kind: 'initial', trace: [{ values: [2] }] });
  });

  it('check a state that violates a constraint, and do not continue from there', async () => {
    const outside = await walk('CONSTRAINT Near\nINVARIANT Near');
    expect(places(outside).at(-1)).toBe(8);
    expect(places(outside).slice(0, -1)).not.toContain(8);
  });

  it('wait in a state that offers only a skipped action', async () => {
    const M = `${walker.replace('Naturals', 'Naturals, TLC')}
Rarely == RandomElement(1..10) = 1 /\\ at' = at + 5
Slow == Left \\/ Rarely`;
    const model = await modelOf({ M }, 'INIT Init NEXT Slow CHECK_DEADLOCK FALSE INVARIANT Stands');
    const options = { behaviours: 1, depth: 200, random: numbers(1) };
    expect(simulate({ ...model, skipped: ['Left'] }, options).outcome).toMatchObject({
      trace: [{}, { action: 'Rarely' }, { action: 'Rarely' }],
    });
  });

  it('neither take nor check a skipped action', async () => {
    const model = await modelOf({ M: walker }, 'INIT Init NEXT Next INVARIANT Stands');
    const options = { behaviours: 50, depth: 20, random: numbers(1) };
    expect(simulate({ ...model, skipped: ['Fall'] }, options).outcome.kind).toBe('holds');
    expect(simulate(model, options).outcome.kind).toBe('invariant');
  });

  it('find a deadlock', async () => {
    const model = await modelOf(
      { M: "VARIABLE n\nInit == n = 0\nNext == n = 0 /\\ n' = 1" },
      'INIT Init\nNEXT Next',
    );
    const report = simulate(model, { behaviours: 1, depth: 9, random: numbers(1) });
    expect(report.outcome).toMatchObject({ kind: 'deadlock', trace: [{}, { values: [1] }] });
  });

  it('end at the given depth', async () => {
    const report = await walk('CHECK_DEADLOCK FALSE\nCONSTRAINT Stands', {
      behaviours: 3,
      depth: 7,
    });
    expect(report.walked).toMatchObject({ behaviours: 3, longest: 7 });
    expect(reportLines(report).slice(0, 2)).toEqual([
      'No violation found.',
      `3 behaviours, ${report.walked.generated} states generated, the longest behaviour has 7 states.`,
    ]);
    const made = report.coverage.reduce((sum, { generated }) => sum + generated, 0);
    expect(report.walked.generated).toBe(made + 3 * 3);
  });

  it('report an expression without a value, with the states before it', async () => {
    const model = await modelOf(
      { M: "EXTENDS Naturals\nVARIABLE n\nInit == n = 2\nNext == n' = 10 \\div n - 5" },
      'INIT Init\nNEXT Next',
    );
    const { outcome } = simulate(model, { behaviours: 1, depth: 9, random: numbers(1) });
    expect(outcome).toMatchObject({ kind: 'error', trace: [{ values: [2] }, { values: [0] }] });
  });
});
