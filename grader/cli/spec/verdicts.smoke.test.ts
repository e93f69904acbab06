import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';
import { expectSharedVerdict, SHARED_VERDICTS } from './one-verdict.test-helper.ts';
import { expectHonestVerdicts, SLIPS, toys, writeToy } from './toy-models.test-helper.ts';

const upTo = (max: number) => fc.integer({ min: 1, max }).map(String);

it('a false property never passes, unless the result states a narrower check that the user has asked for', async () => {
  const options = fc.oneof(
    fc.constantFrom([], ['--coverage']),
    upTo(9).map((states) => ['--states', states]),
    fc.tuple(upTo(3), upTo(9), upTo(9)).map(([behaviours, depth, seed]) => {
      return ['--simulate', '--behaviours', behaviours, '--depth', depth, '--seed', seed];
    }),
  );
  await fc.assert(
    fc.asyncProperty(toys(options), (toy) => expectHonestVerdicts(toy, [])),
    { numRuns: 80 },
  );
});

it.each(Object.keys(SLIPS))('a false invariant does not pass after the slip %s', async (slip) => {
  const plain = { size: 4, name: 'Toy', spec: 'Spec', layout: 'plain', naming: 'file' } as const;
  const toy = { ...plain, claim: 'invariant', slip, checksDeadlock: true, options: [] } as const;
  await expectHonestVerdicts(toy, []);
});

const STEPS = 'INIT Init NEXT Next';

describe('a check does not pass', () => {
  it.each([
    [`${STEPS} CHECK_DEADLOCK FALSE INVARIANTS`, '', 'The model has nothing to check.'],
    ['', 'EXTENDS Naturals', 'The model has nothing to check.'],
    [`${STEPS} PROPERTY Small`, '', 'Small was checked in only the initial states'],
    [`${STEPS} CONSTRAINT Never INVARIANT Small`, 'Never == x > 9', 'No state was explored'],
    ['INVARIANT Wrong', 'EXTENDS Naturals\nWrong == 1 > 2', 'write ASSUME Wrong in the module'],
    [`${STEPS}\n(* INVARIANT Small`, '', 'line 2, column 1: this comment hides the rest'],
    [`${STEPS} CHECK_DEADLOCK TRUE CHECK_DEADLOCK FALSE`, '', 'CHECK_DEADLOCK appears twice'],
    [`${STEPS} CONSTANT N = 1\nN = 2`, 'N == 0', 'N is set again in line 2'],
    [`${STEPS} CONSTANT x = 7 INVARIANT Fine`, '', 'x is a variable'],
    [`${STEPS} CONSTANT S = {"a", "b}`, 'S == {}', 'this string does not end in its line'],
  ])('with %j', async (config, definitions, said) => {
    const { code, text } = await raftLab('spec', writeToy(config, definitions).file);
    expect([code, text]).toEqual([1, expect.stringContaining(said)]);
    expect(text).not.toContain('All properties hold');
  });

  it('in a state that no random walk reaches, whatever the name of its specification', async () => {
    const definitions = 'WideSpec == Init /\\ [][Next]_x\nBelow == x < 250';
    const config = 'SPECIFICATION WideSpec INVARIANT Below';
    const { file } = writeToy(config, definitions, { name: 'MCWide', size: 300 });
    expect((await raftLab('spec', file)).code).toBe(1);
  });
});

it.each([
  [STEPS, '', 'only freedom from deadlock, in all reachable states.'],
  [
    'INIT Init NEXT Safe CHECK_DEADLOCK FALSE',
    'Safe == Next /\\ Assert(Fine, x)',
    'only the assertions, in all reachable states.',
  ],
  [
    `${STEPS} INVARIANT Fine CONSTRAINT Small`,
    '',
    'Fine and freedom from deadlock, in all reachable states, under CONSTRAINT Small.',
  ],
  ['', 'EXTENDS Naturals\nASSUME 1 < 2', 'only the assumptions.'],
])('a pass of %j says what it has covered', async (config, definitions, covered) => {
  const { file, place } = writeToy(config, definitions);
  const { code, text } = await raftLab('spec', file);
  expect([code, text]).toEqual([0, expect.stringContaining(`Checked in ${place}: ${covered}`)]);
});

it.each([
  ['MCElection --seed 2', '--seed has no effect without --simulate'],
  ['tlc MCElection --behaviours 2', '--behaviours has no effect without --simulate'],
  ['MCWide --states 9', '--states has no effect on random walks'],
  ['--depth 9', '--depth has no effect on the default check'],
  ['MCElection --model MCElected', '--model has no effect without a weakening'],
  ['labs/2S/Toy.tla --folder spec', '--folder has no effect on a .tla file'],
  ['MCElection MCTour --dot states.dot', '--dot writes the graph of one model'],
  ['tlc MCElection --trace run.jsonl', '--trace checks no model'],
  ['tlc MCWide --distributed', 'MCWide needs random walks'],
  ['mistakes CommitTo --all', '--all has no effect on named mistakes'],
])('spec %s is refused', async (line, said) => {
  const { code, text } = await raftLab('spec', ...line.split(' '));
  expect([code, text]).toEqual([2, expect.stringContaining(said)]);
});

it.for(SHARED_VERDICTS)('the verdict on $what is that of TLC', async (shared) => {
  await expectSharedVerdict(shared, []);
});

it.for([
  [String.raw`\A n \in 4..5 : [][x' <= n]_x`, 0, 'Each and freedom from deadlock'],
  [String.raw`\A n \in 3..5 : [][x' <= n]_x`, 1, 'Each does not hold'],
  [String.raw`\A m, n \in 1..2 : m # n => [](~(x = m /\ x = n))`, 0, 'Each and freedom'],
  [String.raw`\A n \in {x} : [](x = n)`, 1, 'Not checked: Each'],
  [String.raw`\A n \in 5..6 : [](x < n) /\ <>(x = n)`, 1, 'Not checked: Each'],
] as const)('the property %s gives the exit code %i', async ([formula, expected, said]) => {
  const { file } = writeToy(`${STEPS} PROPERTY Each`, `Each == ${formula}`);
  const { code, text } = await raftLab('spec', file);
  expect([code, text]).toEqual([expected, expect.stringContaining(said)]);
});
