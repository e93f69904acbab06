/** The grader follows no symbolic link out of a submission. An ordinary user of Windows cannot make such links. */
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { bundle } from '../sandbox/compile/bundle.ts';
import { contractNotes } from '../sandbox/files/contract.ts';
import { ROOT } from '../sandbox/root.ts';
import { raftText, writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { readModule } from './module-file.ts';

it('a link to a source file outside the folder is refused', async () => {
  const outside = await writeSubmission({ 'secret.ts': 'export const secret = 1;' });
  const folder = await writeSubmission({
    'raft.ts': raftText({
      top: `import { secret } from './link.ts';`,
      restart: 'return secret;',
    }),
  });
  await symlink(join(outside, 'secret.ts'), join(folder, 'link.ts'));
  await expect(bundle(folder)).rejects.toThrow('"./link.ts" is outside');

  const linked = await writeSubmission({});
  await symlink(join(folder, 'raft.ts'), join(linked, 'raft.ts'));
  await expect(bundle(linked)).rejects.toThrow('raft.ts is a link to a file outside its folder');
});

it('a link in place of a file of the contract is not read, and counts as a change', async () => {
  const folder = await writeSubmission({ 'raft.ts': raftText(), 'contract/mine.ts': '' });
  await symlink(join(ROOT, 'skeleton/contract/data.ts'), join(folder, 'contract/data.ts'));
  expect(await contractNotes(folder)).toEqual([
    expect.stringContaining('contract/data.ts was changed'),
  ]);
});

it('a link in place of a TLA+ module is forbidden', async () => {
  const outside = await writeSubmission({ 'other.tla': '---- MODULE Specify ----\n====\n' });
  const folder = await writeSubmission({});
  await symlink(join(outside, 'other.tla'), join(folder, 'Specify.tla'));
  expect(await readModule(folder, 'Specify.tla')).toMatchObject({
    verdict: 'forbidden',
    message: expect.stringMatching(/^Specify\.tla: this is a link/),
  });
});
