import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { kitGoModule, kitSkeleton } from '../../publish/handout/kit-files.ts';
import { ROOT } from '../../sandbox/root.ts';
import { adviceToInit, refuseWorkInSkeleton } from './own-work.ts';

vi.mock('../../publish/handout/kit-files.ts', { spy: true });
afterEach(() => vi.resetAllMocks());

/** Lets the kit see one file of its skeleton with another text. */
async function edit(path: string, change: (text: string) => string): Promise<void> {
  const isGo = path.endsWith('.go');
  const files = new Map(await (isGo ? kitGoModule('skeleton/go/') : kitSkeleton()));
  files.set(path, change(`${files.get(path) ?? ''}`));
  if (isGo) vi.mocked(kitGoModule).mockResolvedValue(files);
  else vi.mocked(kitSkeleton).mockResolvedValue(files);
}

it.each([
  ['skeleton/log.ts', /return notWrittenYet.*/, 'return 0;'],
  ['skeleton/quorum.ts', /return notWrittenYet/, 'if (true) return true;\n$&'],
  ['skeleton/service/reads.ts', /return notWrittenYet.*/, 'return 0;'],
  ['skeleton/Specify.tla', /== NotWrittenYet/, '== TRUE'],
  ['skeleton/go/log.go', /.*NotWrittenYet\(.*/i, 'return 0'],
  ['skeleton/my-raft.ts', /^/, 'export const mine = 1;'],
])('nothing is built for students from a clone with work in %s', async (path, stub, answer) => {
  await edit(path, (text) => text.replace(stub, answer));
  await expect(refuseWorkInSkeleton()).rejects.toThrow(`skeleton: ${path}.`);
  expect(await adviceToInit(join(ROOT, 'skeleton'))).toBeNull();
});

it('a new comment is no work', async () => {
  await edit('skeleton/log.ts', (text) => text.replace('/**', '/** Mind the index.'));
  await expect(refuseWorkInSkeleton()).resolves.toBeUndefined();
});

it("only a learner who begins in the clone's skeleton is sent to init", async () => {
  expect(await adviceToInit(join(ROOT, 'skeleton'))).toContain('npx raft-lab init ../raft-labs');
  expect(await adviceToInit(join(ROOT, 'reference'))).toBeNull();
});
