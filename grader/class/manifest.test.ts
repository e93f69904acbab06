import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { differences, manifestOf, manifestText, readManifest, versioned } from './manifest.ts';

const { version, ...plain } = manifestOf({
  kit: { version: '0.4.0', hash: 'abc', node: 'v20.19.0' },
  seedChoice: { firstSeed: 1 },
  labs,
  sandbox: 'process',
  shard: null,
  regrade: null,
});

it('has version 1 without a course', () => {
  expect(version).toBe(1);
});

it.each(['course', 'privateHash'])('has version 2 with the field %s, and opens', (field) => {
  const manifest = versioned({ ...plain, [field]: 'def' });
  expect(manifest.version).toBe(2);
  expect(readManifest(manifestText(manifest), 'manifest.json')).toEqual(manifest);
});

it('refuses an unknown version', () => {
  const text = manifestText({ ...plain, version: 3 });
  expect(() => readManifest(text, 'manifest.json')).toThrow('is not the manifest');
});

it('blames the course file for other points only within one version of the kit', () => {
  const before = versioned({ ...plain, course: 'one' });
  expect(differences(before, { ...before, course: 'two' })).toEqual([
    'titles, weights or cap of the course file',
  ]);
  expect(differences(before, { ...before, course: 'two', kitHash: 'def' })).toEqual([
    'code of the kit',
    expect.stringContaining('depend on the kit'),
  ]);
});
