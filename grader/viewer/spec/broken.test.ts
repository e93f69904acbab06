import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { inKit } from '../../cli/places.ts';
import { readWeakenings } from '../../formal/tla/tlc/models.ts';
import { brokenText } from './broken.ts';

const properties = readFileSync(inKit('spec/RaftProperties.tla'), 'utf8');

it('a broken property is told in the first sentence of its comment', () => {
  expect(brokenText('CommitIndexNeverFalls', properties)).toBe(
    'This run breaks the promise “commitIndex never decreases while a server runs.”',
  );
  expect(brokenText('Unknown', properties)).toBe('This run breaks the property Unknown.');
});

it('no weakening gets a formula as its headline', async () => {
  for (const { violates } of await readWeakenings(inKit('spec'))) {
    expect(brokenText(violates, properties)).toMatch(/^[^\\=[\]]+\.”?$/);
  }
});
