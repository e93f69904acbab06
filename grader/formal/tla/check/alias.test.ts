import { expect, it } from 'vitest';
import { check } from '../model.test-helper.ts';
import { traceLines } from '../report.ts';

const text = `EXTENDS Integers
VARIABLES x, y
Init == x = 0 /\\ y = 5
Next == x' = x + 1 /\\ y' = y - 1
Small == x < 2
Sums == [both |-> x + y, next |-> x']
Quotients == [quotient |-> 6 \\div x]
Pair == <<x, y>>`;

async function traced(alias: string): Promise<string> {
  const { outcome, variables } = await check(
    text,
    `INIT Init\nNEXT Next\nINVARIANT Small\n${alias}`,
  );
  return 'trace' in outcome ? traceLines(outcome.trace, variables).join('\n') : outcome.kind;
}

it('ALIAS replaces the variables of a counterexample; the last state is its own successor', async () => {
  expect(await traced('ALIAS Sums')).toBe(`State 1: initial
  both = 5
  next = 1
State 2: Next
  next = 2
State 3: Next`);
});

it('a state without a value of ALIAS shows its variables', async () => {
  expect(await traced('ALIAS Quotients')).toBe(`State 1: initial
  x = 0
  y = 5
  Cannot evaluate ALIAS: the divisor is 0; it must be greater than 0
State 2: Next
  quotient = 6
State 3: Next
  quotient = 3`);
  expect(await traced('ALIAS Pair')).toContain('ALIAS must be a record, not <<0, 5>>');
});

it('ALIAS must be defined', async () => {
  await expect(traced('ALIAS Sum')).rejects.toThrow('Sum is not defined here');
});
