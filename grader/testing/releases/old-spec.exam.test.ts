/** A copy of `spec` from before 0.7.0 has no `steps.json`. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { shard } from '../exam.test-helper.ts';
import { filesOfRelease } from './releases.test-helper.ts';

const check = (folder: string) =>
  execa(process.execPath, [join(ROOT, 'grader/cli/raft-lab.mjs'), 'spec', '--folder', folder], {
    cwd: folder,
    reject: false,
  });

it.each(shard(['0.4.0', '0.5.0', '0.6.0']))('the specification of %s passes', async (version) => {
  const { exitCode, stdout } = await check(filesOfRelease(`${version}-labs`)('spec'));
  expect(stdout).toContain('pass  MCFourServers');
  expect(exitCode).toBe(0);
});

it('its models still take an added action', async () => {
  const at = filesOfRelease('0.6.0-labs');
  const action =
    '\\/ \\E i \\in Server : role[i] = Follower /\\ Step(i, [State(i) EXCEPT !.votedFor = Nil], {})';
  const raft = readFileSync(at('spec/Raft.tla'), 'utf8');
  writeFileSync(at('spec/Raft.tla'), raft.replace('\nNext ==\n', `\nNext ==\n    ${action}\n`));
  const { exitCode, stdout } = await check(at('spec'));
  expect(stdout).toMatch(/FAIL {2}MCFourServers.*VotesAreKept does not hold/s);
  expect(exitCode).toBe(1);
});

it("a copy of today's specification still needs its list of steps", async () => {
  const folder = filesOfRelease('0.6.0-labs')('today');
  cpSync(join(ROOT, 'spec'), folder, { recursive: true });
  rmSync(join(folder, 'steps.json'));
  expect(await check(folder)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('this file is missing'),
  });
});
