import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { search } from '../check/search.ts';
import { loadModel } from '../load.ts';

/** MCElected, in which a server forgets its vote when it crashes. */
const module = `---- MODULE Forgetful ----
EXTENDS MCElected
Forgets(i) ==
    [currentTerm |-> currentTerm[i], votedFor |-> Nil, log |-> log[i], snapshot |-> snapshot[i]]
====
`;

it('two leaders of one term are found, even if the first has stepped down before the second is elected', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
  await writeFile(join(folder, 'Forgetful.tla'), module);
  const config = await readFile('spec/MCElected.cfg', 'utf8');
  const model = await loadModel({
    module: join(folder, 'Forgetful.tla'),
    folders: ['spec'],
    config: 'Forgetful.cfg',
    configText: config
      .replace('ElectionTimeouts = 3', 'ElectionTimeouts = 2')
      .replace('    Did <-', '    Disk <- Forgets\n    Did <-'),
  });
  const { outcome } = search(model);
  await rm(folder, { recursive: true });
  expect(outcome).toMatchObject({ kind: 'invariant', property: 'OneLeaderATerm' });
});
