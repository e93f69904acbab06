import { expect, it } from 'vitest';
import { isOwnFile } from './import-rules.ts';

it.each([
  ['raft.ts', true],
  ['service/contract/rules.ts', true],
  ['contract.ts', true],
  ['contract/raft.ts', false],
  ['../kit/skeleton/contract/raft.ts', false],
  ['D:/kit/skeleton/contract/raft.ts', false],
  ['file:///D:/kit/skeleton/contract/raft.ts', false],
  ['//server/share/kit/skeleton/contract/raft.ts', false],
])("%s is the student's own file: %s", (file, expected) => {
  expect(isOwnFile(file)).toBe(expected);
});
