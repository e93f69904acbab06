import { expect, it } from 'vitest';
import { modelOf } from '../model.test-helper.ts';
import { stateGraph } from './graph.ts';

const text = `EXTENDS Integers
VARIABLES x, s
Init == x \\in {0, 1} /\\ s = "a\\"b"
Up == x' = x + 1 /\\ UNCHANGED s
Reset == x = 2 /\\ x' = 0 /\\ UNCHANGED s
Next == Up \\/ Reset
Small == x < 3
Constant == s
Never == x = 0`;
const config = 'INIT Init\nNEXT Next\nCONSTRAINT Small\nVIEW Constant\nINVARIANT Never';

it('a graph has all states that satisfy the constraints, and the actions between them', async () => {
  const model = await modelOf({ M: text }, config);
  expect(stateGraph(model, 10)).toBe(`digraph states {
  1 [label="x = 0\\ns = \\"a\\\\\\"b\\"", style=filled]
  2 [label="x = 1\\ns = \\"a\\\\\\"b\\"", style=filled]
  3 [label="x = 2\\ns = \\"a\\\\\\"b\\""]
  1 -> 2 [label="Up"]
  2 -> 3 [label="Up"]
  3 -> 1 [label="Reset"]
}
`);
  expect(stateGraph(model, 2)).toBeNull();
});
