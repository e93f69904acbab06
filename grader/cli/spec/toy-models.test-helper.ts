/** Tiny generated models with one property, the slips that users make in a `.cfg`, and the law for their verdicts. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-toys-'));

/** Writes a module and its configuration into a new folder. `Init` and `Next` count from 0 to `size - 1`, forever. */
export function writeToy(config: string, definitions = '', { name = 'Toy', size = 5 } = {}) {
  const place = mkdtempSync(join(folder, 'toy-'));
  const counter = `EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % ${size}
Fine == x < 99
Small == x < 3`;
  const body = definitions.startsWith('EXTENDS') ? definitions : `${counter}\n${definitions}`;
  const file = join(place, `${name}.tla`);
  writeFileSync(file, `---- MODULE ${name} ----\n${body}\n====\n`);
  writeFileSync(join(place, `${name}.cfg`), config);
  return { place, file };
}

/** Each claim is true if `Top` is the highest value of the counter, and false if it is one less. */
const CLAIMS = {
  invariant: () => 'x <= Top',
  always: () => '[](x <= Top)',
  step: () => "[][x' <= Top]_x",
  refinedStep: () => String.raw`x = 0 /\ [][x' <= Top]_x`,
  refinedStart: (size: number) => String.raw`x + ${size - 1} = Top /\ [][Next]_x`,
  liveness: (size: number) => `[]<>(x + Top = ${2 * (size - 1)})`,
};

/** Ways to save a configuration that keep its meaning. */
const LAYOUTS: Record<string, (config: string) => string> = {
  plain: (config) => config,
  windows: (config) => `\ufeff${config.replaceAll('\n', '\r\n')}`,
  noBreakSpace: (config) => config.replace(' Claim', '\u00a0Claim'),
  formFeed: (config) => config.replace('Fine\n', 'Fine\n\f'),
  comments: (config) => config.replace('Fine\n', 'Fine (* “a (* b *)” *) \\* (*\n'),
  oneLine: (config) => config.replaceAll('\n', ' '),
};

/** Slips that leave the property listed, and the states unchanged. */
export const SLIPS: Record<string, (config: string) => string> = {
  none: (config) => config,
  openComment: (config) => config.replace('Fine\n', 'Fine\n(* new *\n'),
  quotes: (config) => config.replace('Claim', '“Claim”'),
  comma: (config) => config.replace('Fine\n', 'Fine,\n'),
  controlCharacter: (config) => config.replace('Fine\n', 'Fine\n\u001a'),
  endOfModule: (config) => config.replace('Fine\n', 'Fine\n====\n'),
  lowerCase: (config) => config.replace(/\w+ Claim/, (line) => line.toLowerCase()),
  misspeltConstant: (config) => config.replace('Top =', 'Topp ='),
  misspeltWithWord: (config) => config.replace(/Top = \d+/, 'Topp = low'),
  secondValue: (config) => `${config}CONSTANT Top = DEFAULT\n`,
  asProperty: (config) => config.replace('INVARIANT Claim', 'PROPERTY Claim'),
  asType: (config) => config.replace(/\w+ Claim/, 'TYPE Claim'),
  replaced: (config) => `${config}CONSTANT Claim = TRUE\n`,
};

const keyOf = <Table extends object>(table: Table) =>
  fc.constantFrom(...(Object.keys(table) as (keyof Table & string)[]));

/** Toys, each with some options. The names are those that the kit's own models have. */
export const toys = (options: fc.Arbitrary<readonly string[]>) =>
  fc.record({
    size: fc.integer({ min: 2, max: 7 }),
    claim: keyOf(CLAIMS),
    name: fc.constantFrom('Toy', 'MCWide', 'MCLiveness'),
    spec: fc.constantFrom('Spec', 'WideSpec', 'ClusterWideSpec', 'MCLiveSpec'),
    layout: keyOf(LAYOUTS),
    slip: fc.oneof(fc.constant('none'), keyOf(SLIPS)),
    checksDeadlock: fc.boolean(),
    naming: fc.constantFrom('file', 'folder first', 'folder last'),
    options,
  });

type Toy = ReturnType<typeof toys> extends fc.Arbitrary<infer One> ? One : never;

function checkToy(toy: Toy, command: readonly string[], isTrue: boolean) {
  const { size, claim, name, spec, naming } = toy;
  const definitions = String.raw`${spec} == Init /\ [][Next]_x /\ WF_x(Next)
Top == ${size - 1}
Claim == ${CLAIMS[claim](size)}`;
  const tidy = `SPECIFICATION ${spec}
CHECK_DEADLOCK ${toy.checksDeadlock ? 'TRUE' : 'FALSE'}
CONSTANT Top = ${isTrue ? size - 1 : size - 2}
INVARIANT Fine
${claim === 'invariant' ? 'INVARIANT' : 'PROPERTY'} Claim
`;
  const typed = isTrue ? tidy : (SLIPS[toy.slip]?.(tidy) ?? '').replace('DEFAULT', `${size - 1}`);
  const { place, file } = writeToy(LAYOUTS[toy.layout]?.(typed) ?? '', definitions, { name, size });
  const words = {
    file: [...command, file],
    'folder first': ['--folder', place, ...command, name],
    'folder last': [...command, name, '--folder', place],
  }[naming];
  return raftLab('spec', ...words, ...toy.options);
}

/**
 * Checks a toy with a false property, and the same toy with a true one.
 *
 * @param command - Empty for the kit's own checker.
 */
export async function expectHonestVerdicts(toy: Toy, command: readonly string[]): Promise<void> {
  const wrong = await checkToy(toy, command, false);
  if (wrong.code === 0) {
    expect(toy.options, wrong.text).toContain('--simulate');
    expect(wrong.text).toMatch(/in (\d+ random walks? of at most|only the initial states)/);
    // Every walk begins in the only initial state.
    expect(toy.claim, wrong.text).not.toBe('refinedStart');
  }
  const right = await checkToy(toy, command, true);
  // Only the newest builds of TLC can check liveness in random walks.
  const walksLiveness =
    toy.claim === 'liveness' && command.length > 0 && toy.options.includes('--simulate');
  if (walksLiveness && right.code === 1) {
    expect(right.text).toContain('without --simulate');
    return;
  }
  const needsTlc = toy.claim === 'liveness' && command.length === 0;
  const limit = toy.options.includes('--states') ? Number(toy.options[1]) : Infinity;
  expect(right.code, right.text).toBe(needsTlc || limit < toy.size ? 1 : 0);
  if (right.code === 0) expect(right.text).toMatch(/Checked in .*toy-\w+: Fine(,| and) Claim/);
}
