import { describe, expect, it } from 'vitest';
import { check } from '../model.test-helper.ts';
import { outcomeLine } from '../report.ts';

/** Returns the report on a property of one state, in which `f` is `<<1, 2, 3>>`. */
async function told(property: string): Promise<string> {
  const text = `EXTENDS Integers, Sequences\nVARIABLE f
Init == f = <<1, 2, 3>>\nNext == UNCHANGED f\nSmall(g, n) == /\\ Len(g) < 9
  /\\ g[n] < 3 \\* The third one is not.
Property == ${property}`;
  const { outcome } = await check(text, 'INIT Init\nNEXT Next\nINVARIANT Property');
  return outcomeLine(outcome, 'holds');
}

describe('a report names the part that is false', () => {
  it.each([
    ['Len(f) = 4', 'Len(f) = 4 is false'],
    ['Len(f) = 3 /\\ f[1] = 2 /\\ f[2] = 1', 'f[1] = 2 is false'],
    ['\\A i, j \\in 1..3 : i < j => f[i] > f[j]', 'f[i] > f[j] is false for i = 1, j = 2'],
    ['\\A <<i, j>> \\in {<<1, 2>>} : f[i] = j', 'f[i] = j is false for i = 1, j = 2'],
    ['\\A n \\in 1..3 : Small(f, n)', 'g[n] < 3 is false for n = 3, g = <<1, 2, 3>>'],
    ['~\\E n \\in 1..3 : f[n] = 2', '~\\E n \\in 1..3 : f[n] = 2 is false for n = 2'],
    ['~(f[1] = 1 \\/ f[1] = 2)', '~(f[1] = 1 \\/ f[1] = 2) is false'],
    ['LET last == f[3] IN IF last = 3 THEN last < 3 ELSE TRUE', 'last < 3 is false'],
  ])('%s', async (property, reason) => {
    expect(await told(property)).toBe(
      `The invariant Property does not hold in the last state: ${reason}.`,
    );
  });

  it('also for a property of steps, and for an assumption', async () => {
    const text = `EXTENDS Integers\nVARIABLE x\nInit == x = 1\nNext == x' = 3 - x
Rises == [][x' > x /\\ x > 0]_x`;
    const config = 'INIT Init\nNEXT Next\n';
    const { outcome } = await check(text, `${config}PROPERTY Rises`);
    expect(outcome).toMatchObject({ reason: "x' > x is false" });
    const assumption = 'ASSUME \\A n \\in {1, 2} : n = 1';
    await expect(check(`${text}\n${assumption}`, config)).rejects.toThrow(
      'n = 1 is false for n = 2',
    );
  });
});
