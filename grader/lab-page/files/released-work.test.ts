import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { filesOfRelease } from '../../testing/releases/releases.test-helper.ts';
import type { SourceFiles } from '../lab-site.ts';
import { FakeBrowser, IN_2A, IN_2S, SKELETON } from './storage.test-helper.ts';

it.each([
  ['0.4.0', null],
  ['0.5.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.6.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.7.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.8.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.9.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  ['0.14.0', { time: expect.any(Number), files: { 'raft.ts': '// mine\n' } }],
  [
    '0.16.0',
    {
      time: expect.any(Number),
      files: { 'raft.ts': '// mine\n', 'log.ts': '// log\n', 'votes.ts': '' },
    },
  ],
])('the work that release %s stored in a browser opens whole', (version, downloaded) => {
  const file = filesOfRelease(version)('lab-page.json');
  const browser = new FakeBrowser(Object.entries(JSON.parse(readFileSync(file, 'utf8'))));
  const skeleton = { 'raft.ts': '// raft\n', 'log.ts': '// log\n' };
  const files = { ...skeleton, 'raft.ts': '// mine\n', 'votes.ts': '' };
  // The first visit upgrades the storage.
  for (const work of [browser.open(skeleton), browser.open(skeleton)]) {
    expect([work.files.value, work.notice.value, work.lab]).toEqual([files, null, '2B']);
    expect(work.earlier.value.map(({ reason, files }) => [reason, files])).toEqual([
      ['At the start of a visit', files],
      ['Before starting again', { ...skeleton, 'log.ts': '// first try\n' }],
    ]);
    expect(work.downloaded.value).toEqual(downloaded);
  }
});

it('the work of release 0.17.0 keeps its progress, and that of each version', () => {
  const file = filesOfRelease('0.17.0')('lab-page.json');
  const browser = new FakeBrowser(Object.entries(JSON.parse(readFileSync(file, 'utf8'))));
  const work = browser.open({ 'raft.ts': '// raft\n', 'log.ts': '// log\n' });
  const files = { 'raft.ts': '// mine\n', 'log.ts': '// log\n', 'votes.ts': '' };
  expect([work.files.value, work.notice.value, work.lab]).toEqual([files, null, '2B']);
  expect(work.downloaded.value).toMatchObject({ files });
  expect(work.steps.progress.raft?.steps).toEqual({ '2A 2': true });
  const versions = work.earlier.value.map(({ reason, progress }) => [
    reason,
    progress?.raft?.steps,
  ]);
  expect(versions).toEqual([
    ['At the start of a visit', { '2A 2': true }],
    ['After passing step 2 of lab 2A', { '2A 2': true }],
    ['Before starting again', { '2A 1': true }],
    ['After passing step 1 of lab 2A', { '2A 1': true }],
  ]);
});

describe('work in version 1 of the format', () => {
  const files = { 'raft.ts': 'new', 'log.ts': 'log\n', 'Specify.tla': 'new', 'Toy.tla': 'new' };
  const old = { ...SKELETON, 'raft.ts': 'old', 'Specify.tla': 'old' };
  const reasons = ['After passing step 1 of lab 2A', 'Before resetting Specify.tla'];
  function stored(skeleton: SourceFiles = SKELETON): FakeBrowser {
    const versions = reasons.map((reason) => ({ time: 5, reason, files: old }));
    const keys = {
      work: { files, skeleton },
      earlier: { versions },
      downloaded: { time: 5, files },
    };
    return new FakeBrowser(
      Object.entries(keys).map(([key, data]) => [
        `raft-lab:/course/:${key}`,
        JSON.stringify({ version: 1, ...data }),
      ]),
    );
  }

  it('keeps a removed file removed, and knows that its download lacked the toy', () => {
    const work = stored().open();
    expect([work.files.value, work.needsDownload.value]).toEqual([files, true]);
  });

  it('has versions that restore only their own part', () => {
    const work = stored().open();
    const [, ofStep = expect.fail(), ofModule = expect.fail()] = work.earlier.value;
    expect(work.restore(ofStep, IN_2S.lab)).toEqual(['raft.ts', 'term.ts']);
    expect(work.restore(ofModule, IN_2A.lab)).toEqual(['Specify.tla']);
  });

  it('opens in a full storage', () => {
    const browser = stored({});
    browser.quota = [...browser.items.values()].join('').length;
    expect(browser.open({}).files.value).toEqual(files);
  });
});

it('work in version 2 of the format keeps its passed steps, and gives a removed file back alone', () => {
  const files = { ...SKELETON, 'log.ts': 'mine' };
  const keys = {
    work: JSON.stringify({ version: 2, skeleton: SKELETON }),
    'file:log.ts': 'null',
    'file:term.ts': '"later"',
    'earlier:1': JSON.stringify({
      id: 1,
      time: 5,
      reason: 'Before removing log.ts',
      parts: ['raft'],
      files,
    }),
    passed: '2A 1,3A 2',
  };
  const items = Object.entries(keys).map(
    ([key, text]) => [`raft-lab:/course/:${key}`, text] as const,
  );
  const work = new FakeBrowser(items).open();
  const lab = { id: '3A', file: 'kv.ts' } as const;
  expect([1, 2].map((number) => work.steps.hasPassed({ lab, number }))).toEqual([false, true]);
  work.restore(work.earlier.value[1] ?? expect.fail(), IN_2A.lab);
  expect(work.files.value).toEqual({ ...files, 'term.ts': 'later' });
});
