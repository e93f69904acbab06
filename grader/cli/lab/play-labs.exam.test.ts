import { describe, expect, it } from 'vitest';
import { mutants } from '../../mutants/mutants.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { outputOf, runOf } from './play-labs.test-helper.ts';

describe('a lab', () => {
  const some = mutants.filter((_, at) => at % 25 === 0);
  const killed = some.map(({ id, lab }) => [id, lab] as const);
  it.each(shard(killed))('fits on a screen if the Raft %s fails it', async (id, lab) => {
    const run = await runOf(lab, id);
    // A search saves its finding in this folder.
    const submission = { ...run.submission, folder: temporaryFolder() };
    const lines = (await outputOf({ ...run, submission })).trim().split('\n');
    expect(lines.at(-1)).toMatch(/scenarios passed\. .* points/);
    const lastReport = Math.max(
      0,
      lines.findLastIndex((line) => /^Fix \S+ first: /.test(line)),
    );
    // Two lines of --watch can follow.
    expect(lines.length - lastReport).toBeLessThanOrEqual(46);
  });
});
