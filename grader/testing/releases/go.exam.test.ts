import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { shard } from '../exam.test-helper.ts';
import { raftLab } from '../run.test-helper.ts';
import { filesOfRelease, releasesSince } from './releases.test-helper.ts';

/** Grades elections, crashes, snapshots and a change of the servers. */
async function expectToPass(folder: string): Promise<void> {
  const ids = ['2A.1', '2B.1', '2C.1', '2D.1', '2E.24'];
  const { code, text } = await raftLab('grade', folder, '--seeds', '1', '--scenario', ...ids);
  expect(text.match(/(?<=^ok +)2\S+/gm), text).toEqual(ids);
  expect(code).toBe(0);
}

describe.each(shard(releasesSince('0.5.0'), ['0.5.0', '0.14.0']))('release %s', (version) => {
  const at = filesOfRelease(version);

  it('a submission in Go passes', () => expectToPass(at('go')));

  it('a module with its contract, which speaks protocol 1, passes', async () => {
    const go = execa({ cwd: at('go'), env: { GOOS: 'wasip1', GOARCH: 'wasm' } });
    await go`go build -buildmode=c-shared -o ${at('module/raft.wasm')}`;
    await expectToPass(at('module'));
  });
});
