import { expect, it } from 'vitest';
import { fileOf } from './exports.test-helper.ts';
import { findRaft } from './find-raft.ts';
import { filesInFolder } from './handed-in.ts';
import { type Files, onDisk, raft, under, zip } from './shapes.test-helper.ts';

const mine = {
  ...fileOf('raft.ts', "export { raft } from './log.ts';"),
  ...fileOf('log.ts', 'export const raft = 1;'),
};

async function notesOn(files: Files): Promise<readonly string[]> {
  return (await findRaft(await filesInFolder(onDisk(files)), new Set())).notes;
}

it.each([
  ['log.ts', { 'raft.zip': zip(mine), ...fileOf('log.ts', 'export const raft = 2;') }],
  ['log (1).ts', { ...mine, ...fileOf('log (1).ts', 'export const raft = 2;') }],
  ['old/raft.ts', { ...mine, ...under('old', raft('old')) }],
])('a note names %s, which was not graded', async (path, files) => {
  expect(await notesOn(files)).toEqual([`Another version of a graded file was ignored: ${path}.`]);
});

it('an exact copy needs no note', async () => {
  expect(await notesOn({ ...mine, 'raft.zip': zip(mine) })).toEqual([]);
});
