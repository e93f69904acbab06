import { expect, it } from 'vitest';
import { syntaxRuns } from './code-fingerprint.ts';

it('tells code without runs from a syntax error, for which a file is read again in parts', async () => {
  expect(await syntaxRuns('export type Term = number;\nexport const ONE = 1;')).toEqual([]);
  expect(await syntaxRuns('export type Term = number; }')).toBeNull();
});
