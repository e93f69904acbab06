import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { EARLY_LABS, testTools } from './tools.test-helper.ts';

/** Counts supporters that are not members, which is correct before lab 2E. */
const PLAIN_QUORUM = {
  file: 'quorum.go',
  find: 'inFavour >',
  replace: 'max(inFavour, len(supporters)) >',
};

describe.each(shard(EARLY_LABS, []))('the tools after lab %s in Go', (lab) => {
  testTools(lab, async () => {
    const folder = await mkdtemp(join(tmpdir(), 'solution-'));
    await raftLab('kit', 'solution', lab, '--language', 'go', '--out', folder);
    return goCopy([PLAIN_QUORUM], folder);
  });
});
