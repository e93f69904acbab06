import { expect, it } from 'vitest';
import { GoCode } from './go-code.ts';

it('finds the early return of a function, although its block begins after the indent', () => {
  const text = 'func f(n int) {\n\tif n > 0 {\n\t\treturn\n\t}\n\tg()\n}\n';
  // `go tool cover` begins each block at its first token.
  const blocks = [
    { file: 'a.go', line: 2, code: 'if n > 0 ', statements: 1 },
    { file: 'a.go', line: 3, code: 'return\n', statements: 1 },
  ];
  const code = new GoCode({ files: { 'a.go': text }, texts: { 'a.go': text }, blocks });
  expect(code.endOf(code.blocks.flatMap(({ lines }) => lines))?.line).toBe(3);
});
