import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesOfRelease } from '../../testing/releases/releases.test-helper.ts';
import { WorkStore } from './work-store.ts';

it.each([
  ['0.4.0', null],
  ['0.5.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.6.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.7.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.8.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.9.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.14.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
])('the work that release %s stored in a browser opens whole', (version, downloaded) => {
  const file = filesOfRelease(version)('lab-page.json');
  const items = new Map<string, string>(Object.entries(JSON.parse(readFileSync(file, 'utf8'))));
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string) => expect.fail(`${key} counts as damaged`),
  };
  const store = new WorkStore({
    localStorage: storage,
    location: { pathname: '/course/lab.html' },
  });
  const skeleton = { 'raft.ts': '// raft\n', 'log.ts': '// log\n' };
  expect(store.work()).toEqual({
    skeleton,
    files: { ...skeleton, 'raft.ts': '// mine\n', 'votes.ts': '' },
  });
  expect(store.earlier()).toEqual([
    {
      time: expect.any(Number),
      reason: 'Before starting again',
      files: { ...skeleton, 'log.ts': '// first try\n' },
    },
  ]);
  expect(store.lab()).toBe('2B');
  expect(store.downloaded()).toEqual(downloaded);
});
