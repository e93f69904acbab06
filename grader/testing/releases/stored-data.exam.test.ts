import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import { shard } from '../exam.test-helper.ts';
import { raftLab } from '../run.test-helper.ts';
import { filesOfRelease } from './releases.test-helper.ts';

const text = (path: string): string => readFileSync(path, 'utf8');

describe.each(
  shard([
    { version: '0.1.0', bob: 53 },
    { version: '0.3.2', bob: 70 },
    { version: '0.4.0', bob: 70 },
    { version: '0.5.0', bob: 70 },
    { version: '0.6.0', bob: 70 },
    { version: '0.7.0', bob: 70 },
    { version: '0.8.0', bob: 70 },
    { version: '0.9.0', bob: 70 },
  ]),
)('the files of release $version', ({ version, bob }) => {
  const at = filesOfRelease(version);
  const regrade = ['--salt', 'pepper', '--traces', '1', '--out'];

  it('a regrade keeps the grades of unchanged submissions', async () => {
    const args = [at('results'), at('submissions'), '--only', 'latest', ...regrade, at('same')];
    const { code, text: printed } = await raftLab('regrade', ...args);
    expect(printed).toContain('Unchanged grades: 3. Changed: 0.');
    expect(text(at('same/submissions/ada/result.json'))).toBe(
      text(at('results/submissions/ada/result.json')),
    );
    expect(code).toBe(0);
    expect((await raftLab('regrade', ...args, '--resume')).code).toBe(0);
  });

  it('a regrade grades a changed submission, and keeps absent ones', async () => {
    const own = filesOfRelease(version);
    rmSync(own('submissions/bob.zip'));
    appendFileSync(own('submissions/ada/raft.ts'), '// Changed.\n');
    const args = [own('results'), own('submissions'), '--only', 'failed', ...regrade, own('new')];
    await raftLab('class', 'regrade', ...args);
    const results = (id: string) => readResults(text(own(`new/submissions/${id}/result.json`)));
    expect(results('ada').node).toBe(process.version);
    expect(results('ada')).toMatchObject({ earned: 100, points: 100 });
    expect(results('bob').earned).toBe(bob);
  });
});
