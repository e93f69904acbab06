import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cachedJson } from './cached-json.ts';

const newFile = () => join(mkdtempSync(join(tmpdir(), 'cached-')), 'value.json');

it('computes a value once', async () => {
  const file = newFile();
  expect(await cachedJson(file, async () => ['first'])).toEqual(['first']);
  expect(await cachedJson(file, async () => ['second'])).toEqual(['first']);
});

it('replaces a damaged file', async () => {
  const file = newFile();
  writeFileSync(file, '["fir');
  expect(await cachedJson(file, async () => ['second'])).toEqual(['second']);
  expect(await cachedJson(file, async () => ['third'])).toEqual(['second']);
});

it('returns a value that it cannot store', async () => {
  const noFolder = newFile();
  writeFileSync(noFolder, '');
  expect(await cachedJson(join(noFolder, 'value.json'), async () => 1)).toBe(1);
});
