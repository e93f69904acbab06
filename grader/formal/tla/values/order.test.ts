import { describe, expect, it } from 'vitest';
import { checkModel } from '../check/check.ts';
import { modelOf } from '../model.test-helper.ts';
import { show } from './print.ts';
import { internText } from './table.ts';

let uses = 0;

/**
 * Evaluates an expression in a seeded walk. `_a` to `_d` stand for four names that are new to this process, which makes
 * their strings in the given order first.
 */
async function resultAfter(made: string, expression: string): Promise<string> {
  uses += 1;
  const prefix = `fresh${uses}_`;
  for (const letter of made) internText(prefix + letter);
  const text = `EXTENDS Integers, TLC
S == {"_a", "_b", "_c", "_d"}
Rand(n) == RandomElement(1..n)
VARIABLE result
Init == result = (${expression})
Next == FALSE /\\ UNCHANGED result`;
  const model = await modelOf({ M: text.replace(/\b_/g, prefix) }, 'INIT Init\nNEXT Next');
  const { outcome } = checkModel(model, { walks: { seed: 3, behaviours: 1, depth: 2 } });
  const result = outcome.kind === 'deadlock' ? show(outcome.trace[0]?.values[0] ?? 0) : '';
  return (outcome.kind === 'error' ? outcome.error.message : result).replaceAll(prefix, '_');
}

describe('a result does not depend on the values that the process made before', () => {
  it.each([
    ['{x \\in S : Rand(2) = 1}', /^\{"_/],
    ['{<<x, Rand(1000)>> : x \\in S}', /^\{<<"_a", \d+>>/],
    ['[x \\in S |-> Rand(1000)]', /^\[_a \|-> \d+/],
    ['[x, y \\in S |-> Rand(1000)]', /<<"_a", "_a">> :> \d+/],
    ['[_a |-> Rand(1000), _d |-> Rand(1000)]', /^\[_a \|-> \d+/],
    ['<<\\E x \\in S : Rand(9) > 0 /\\ x = "_a", Rand(1000)>>', /^<<TRUE, \d+>>$/],
    ['\\E x \\in S : [_a |-> TRUE][x]', /^TRUE$/],
    ['\\A x \\in S : [_d |-> FALSE][x]', /"_a" is not in the domain/],
    ['[_a |-> 1, _d |-> 1] = [_a |-> 2, _d |-> "x"]', /^FALSE$/],
    ['1 \\in S', /cannot compare 1 with "_a"/],
  ])('%s', async (expression, expected) => {
    const result = await resultAfter('abcd', expression);
    expect(result).toMatch(expected);
    expect(await resultAfter('dcba', expression)).toBe(result);
  });
});
