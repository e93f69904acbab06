import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { manifestOf } from './manifest.ts';
import { autograderSalt, saltFile, saltOfTerm, seedChoiceOf } from './salt.ts';
import { newFolder } from './samples.test-helper.ts';

function gradedWith(salt?: string) {
  const kit = { version: '1', hash: 'k', node: 'v1' };
  const seedChoice = { firstSeed: 7, seeds: 2, ...(salt && { salt }) };
  const settings = { labs: [], sandbox: 'none', shard: null, regrade: null } as const;
  return { path: 'results', manifest: manifestOf({ kit, seedChoice, ...settings }) };
}

it('a term keeps one salt of its own, which git ignores and only its owner can read', () => {
  const term = newFolder();
  const salt = saltOfTerm(term);
  const folder = dirname(saltFile(term));
  expect(salt).toMatch(/^[\da-f]{32}$/);
  expect(saltOfTerm(term)).toBe(salt);
  expect(saltOfTerm(newFolder())).not.toBe(salt);
  expect(readdirSync(folder).sort()).toEqual(['.gitignore', 'salt']);
  expect(readFileSync(join(folder, '.gitignore'), 'utf8')).toBe('*\n');
  if (process.platform !== 'win32') expect(statSync(saltFile(term)).mode & 0o077).toBe(0);
});

it('an emptied salt is refused, and not replaced', () => {
  const term = newFolder();
  saltOfTerm(term);
  writeFileSync(saltFile(term), '\n');
  expect(() => saltOfTerm(term)).toThrow('is empty; restore the file');
});

it('an autograder has another salt, always the same', () => {
  expect(autograderSalt('pepper')).toBe(autograderSalt('pepper'));
  expect(new Set(['pepper', autograderSalt('pepper'), autograderSalt('paprika')]).size).toBe(3);
});

it('unsalted results keep their seeds in a term with a salt', () => {
  const terms = [newFolder()];
  terms.forEach(saltOfTerm);
  expect(seedChoiceOf(gradedWith(), { given: undefined, terms })).toEqual({
    firstSeed: 7,
    seeds: 2,
  });
  expect(
    seedChoiceOf(gradedWith(), { given: undefined, usual: 'pepper', terms }).salt,
  ).toBeUndefined();
  expect(() => seedChoiceOf(gradedWith(), { given: 'pepper', terms })).toThrow('without a salt');
});

it('salted results get the salt of their term or the given one, and no other', () => {
  const [term, other] = [newFolder(), newFolder()];
  const salt = saltOfTerm(term);
  saltOfTerm(other);
  const results = gradedWith(salt);
  const seeds = { firstSeed: 1, seeds: 2, salt };
  expect(seedChoiceOf(results, { given: undefined, terms: [other, term] })).toEqual(seeds);
  expect(seedChoiceOf(results, { given: salt, terms: [] })).toEqual(seeds);
  expect(() => seedChoiceOf(results, { given: 'x', terms: [term] })).toThrow('a different salt');
  expect(() => seedChoiceOf(results, { given: undefined, terms: [other] })).toThrow('add --salt');
});
