import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { GO_SKELETON, goCopy } from '../go.test-helper.ts';
import { raftLab } from '../run.test-helper.ts';
import { filesOfRelease, releasesSince } from './releases.test-helper.ts';

/** The lines of a package's exported declarations, without comments and alignment. */
async function declarationsIn(cwd: string): Promise<readonly string[]> {
  const { stdout } = await execa({ cwd, lines: true })`go doc -all`;
  let type = '';
  return stdout.flatMap((line) => {
    if (!/^(type|func|const|var|\t\w)/.test(line)) return [];
    const words = line
      .replace(/\/\/.*/, '')
      .trim()
      .replace(/\s+/g, ' ');
    if (line.startsWith('\t')) return `${type} ${words}`;
    type = words;
    return words;
  });
}

describe.each(releasesSince('0.5.0'))('release %s', (version) => {
  const at = filesOfRelease(version);

  it('the contract in Go keeps its declarations', async () => {
    const before = await declarationsIn(at('go/contract'));
    const now = await declarationsIn(join(GO_SKELETON, 'contract'));
    expect(before.join('\n')).toMatch(/^type LogEntry struct \{ Term /m);
    expect(before.filter((line) => !now.includes(line))).toEqual([]);
  });
});

it.each([
  [
    'literals without names',
    'import "raft/contract"',
    'var _, _ = contract.Payload{"", "", nil}, contract.Snapshot{1, 1, nil, ""}',
  ],
  [
    'a conversion',
    'import c "raft/contract"',
    'var _ = c.Payload(struct{Kind c.PayloadKind; Command c.JSON; Servers []c.ServerID}{})',
  ],
  ['a dot import', 'import . "raft/contract"', 'type Node struct{ id ServerID }'],
])('a submission of 0.6.0 with %s passes', async (_, imported, code) => {
  const replace = `package main\n${imported}\n${code}\n`;
  const folder = goCopy([{ file: 'mine.go', find: '', replace }], filesOfRelease('0.6.0')('go'));
  const { code: exit, text } = await raftLab('grade', folder, '--seeds=1', '--scenario=2D.1');
  expect(exit, text).toBe(0);
});
