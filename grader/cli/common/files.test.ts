import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { checkSubmission } from './files.ts';

it('a folder with only system files is empty, unlike one with another hidden file', () => {
  const folder = temporaryFolder();
  for (const file of ['.DS_Store', '._raft.ts', 'Thumbs.db']) writeFileSync(join(folder, file), '');
  expect(() => checkSubmission(folder)).toThrow('It is empty.');
  writeFileSync(join(folder, '.gitignore'), '');
  expect(() => checkSubmission(folder)).toThrow('Found instead: .gitignore.');
});

it.each([
  [['raft.ts', 'raft.go'], /^warning: .* has raft.ts, so its raft.go is ignored/],
  [['raft.ts', 'raft.wasm'], /so its raft.wasm is ignored/],
  [['raft.go', 'raft.wasm'], /^$/],
  [['raft.ts'], /^$/],
])('names a Raft that another one hides, in a folder with %j', (files, expected) => {
  const folder = temporaryFolder();
  for (const file of files) writeFileSync(join(folder, file), '');
  const warn = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  checkSubmission(folder);
  expect(warn.mock.calls.join('')).toMatch(expected);
});

it('says to unpack a zip', () => {
  const zip = join(temporaryFolder(), 'raft.zip');
  writeFileSync(zip, '');
  expect(() => checkSubmission(zip)).toThrow('raft.zip is a file. Unpack it first');
});
