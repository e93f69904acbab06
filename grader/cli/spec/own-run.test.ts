import { expect, it } from 'vitest';
import { figure3Verdict } from './figure3.ts';
import { copyWith } from './ideas.test-helper.ts';
import { caveatLines, unsearchedLines } from './own-run.ts';

const { mine } = copyWith(['Raft.tla', '    \\/ \\E i \\in Server : Restart(i)\n', '']);

it.for(['Steady', 'Joint', 'Disk', 'Chunks'])(
  'Raft%s does not use an edit of Next',
  async (family) => {
    const job = { name: `MC${family}`, root: `MC${family}`, config: '' };
    expect(await unsearchedLines(mine, [job])).toEqual([
      `Your edit of Next is not searched in full: Raft${family}.tla has its own rule, so make the same edit there.`,
    ]);
  },
);

it('a run of plain Raft cannot break an edit of Next', async () => {
  expect(await caveatLines(mine, undefined)).toEqual([]);
});

it('the verdict on an unsafe extension names the edit that its run may break', async () => {
  const options = { folder: mine, states: 1, seed: 1, behaviours: 1, depth: 1 };
  const lines = await figure3Verdict([], () => expect.unreachable(), options, {
    extension: 'RaftDisk.tla',
  });
  expect(lines.slice(1, 3)).toEqual([
    'The run may take a step that your edit of Next forbids.',
    'Figure 3: this Raft is unsafe with the extension RaftDisk.tla.',
  ]);
});
