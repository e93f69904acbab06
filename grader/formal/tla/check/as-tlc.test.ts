/** Small modules on which this checker and TLC once disagreed. The expected answers are those of TLC. */
import { describe, expect, it } from 'vitest';
import { check, modelOf, numbers } from '../model.test-helper.ts';
import { search } from './search.ts';

const PREFIX = 'EXTENDS Naturals, Sequences, TLC\n';
const FLIP = "VARIABLE x\nInit == x = 0\nNext == x' = 1 - x";
const CONFIG = 'INIT Init\nNEXT Next\n';

describe('as in TLC', () => {
  it.each([
    ['a constant without a value', 'CONSTANT Debug\nASSUME ~Debug', 'Debug has no value'],
    ['an unsupported operator', 'ASSUME ~JavaTime', 'JavaTime of the module TLC is not supported'],
    ['an assumption with an effect', 'ASSUME ~TLCSet(1, 0)', 'this assumption does not hold'],
    ['an unknown name in an ASSUME', 'ASSUME ~Unknown', 'Unknown is not defined here'],
    ['an unknown name in an unused definition', 'Unused == Unknown', 'Unknown is not defined here'],
    ['a name that is defined later', 'Early == Late\nLate == 1', 'Late is not defined here'],
    ['two definitions of one name', 'Two == 1\nTwo == 2', 'Two already has a meaning here'],
    [
      'a bound variable that hides another',
      'A == \\E i \\in {1} : \\E i \\in {2} : TRUE',
      'i already has',
    ],
    ['an ASSUME about a variable', 'ASSUME x = 0', 'an ASSUME cannot depend on variables'],
    ['an assumption that is false', 'ASSUME 1 = 2', 'this assumption does not hold'],
  ])('%s is an error', async (_, text, message) => {
    await expect(check(`${PREFIX}${FLIP}\n${text}`, CONFIG)).rejects.toThrow(message);
  });

  it.each([
    ['a named assumption', `ASSUME Small == 3 < 5\nASSUME Small\n${FLIP}`, [3, 2, 2]],
    [
      'an operator whose argument is primed',
      "VARIABLE x\nAssign(v, e) == v = e\nInit == x = 0\nNext == Assign(x', 1 - x)",
      [3, 2, 2],
    ],
    [
      'a subset of an infinite set',
      `Positive == {n \\in Nat : n > 0}\n${FLIP} /\\ 3 \\in Positive /\\ ~(0 \\in Positive)`,
      [3, 2, 2],
    ],
    ['an implication as a guard', `${FLIP} /\\ (TRUE => \\E y \\in 1..3 : y > 0)`, [7, 2, 2]],
  ])('%s can be used', async (_, text, expected) => {
    const report = await check(`${PREFIX}${text}`, CONFIG);
    expect(report.outcome).toEqual({ kind: 'holds' });
    expect(numbers(report)).toEqual(expected);
  });

  it.each([
    ['CHECK_DEADLOCK true', 'expected TRUE or FALSE, got true'],
    ['NEXT Next', 'NEXT appears twice'],
    ['SPECIFICATION Spec', 'use either SPECIFICATION, or INIT and NEXT'],
    ['SYMMETRY Numbers', 'SYMMETRY needs a set of permutations'],
    ['toString Init', 'toString is not a keyword'],
  ])('%s after INIT and NEXT is an error', async (line, message) => {
    const text = `${PREFIX}${FLIP}\nSpec == Init /\\ [][Next]_x\nNumbers == {1}`;
    await expect(check(text, CONFIG + line)).rejects.toThrow(message);
  });

  it.each([
    ["CASE x = 0 -> x' = 1", 'no condition of this CASE is TRUE'],
    ["x' = 1 /\\ ENABLED (CASE x = 5 -> x' = 1)", 'no condition of this CASE is TRUE'],
    ["x' = x^x", '0^0 is undefined'],
  ])('the action %s has no value', async (action, reason) => {
    const text = `${PREFIX}VARIABLE x\nInit == x = 0\nNext == ${action}`;
    const { outcome } = await check(text, `${CONFIG}CHECK_DEADLOCK FALSE`);
    expect(outcome).toMatchObject({ error: { reason: expect.stringContaining(reason) } });
  });

  it('a module inside another one can be instantiated, and uses the names around it', async () => {
    const text = `Step == 2\nVARIABLE x\n---- MODULE Inner ----\nVARIABLE z\nUp == z' = z + Step\n====
I == INSTANCE Inner WITH z <- x\nInit == x = 0\nNext == x < 4 /\\ I!Up`;
    const report = await check(PREFIX + text, `${CONFIG}CHECK_DEADLOCK FALSE`);
    expect(numbers(report)).toEqual([3, 3, 3]);
  });

  it('a file does not replace the operators of a standard module', async () => {
    const modules = { M: PREFIX + FLIP, Naturals: 'a - b == {a, b}' };
    expect(numbers(search(await modelOf(modules, CONFIG)))).toEqual([3, 2, 2]);
  });

  it('TLCGet("level") is the length of the path to the current state, and 0 for initial states', async () => {
    const text = `VARIABLE x\nInit == x = 0\nNext == x' = x + 1 /\\ TLCGet("level") = x'
Near == TLCGet("level") < 3 /\\ TLCGet("level") = x`;
    const report = await check(PREFIX + text, `${CONFIG}CONSTRAINT Near`);
    expect(report.outcome).toEqual({ kind: 'holds' });
    expect(numbers(report)).toEqual([4, 3, 3]);
  });

  it('a property without a value is reported with its state', async () => {
    const text = "VARIABLE x\nInit == x = 0\nNext == x' = x + 1\nPart == 6 \\div (2 - x) > 0";
    const { outcome } = await check(PREFIX + text, `${CONFIG}INVARIANT Part`);
    expect('trace' in outcome && outcome.trace.map(({ values }) => values)).toEqual([
      [0],
      [1],
      [2],
    ]);
  });

  it('but a model without an initial state is an error', async () => {
    const { outcome } = await check(
      `${PREFIX}VARIABLE x\nInit == x \\in {}\nNext == x' = x`,
      CONFIG,
    );
    expect(outcome).toMatchObject({
      error: { reason: 'no state satisfies the initial predicate, so there is nothing to check' },
    });
  });

  it('but an EXCEPT on a field that does not exist is an error, not only a warning', async () => {
    const text = "VARIABLE r\nInit == r = [count |-> 0]\nNext == r' = [r EXCEPT !.cuont = 1]";
    const { outcome } = await check(PREFIX + text, CONFIG);
    expect(outcome).toMatchObject({
      error: { reason: '[count |-> 0] has no field "cuont" that EXCEPT could change' },
    });
  });
});
