import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Checked } from './check-models.ts';
import { type FailedCheck, figure3Verdict } from './figure3.ts';

async function verdictLines(
  failure: Partial<FailedCheck>,
  wide: Partial<Checked>,
): Promise<readonly string[]> {
  const job = { name: 'MCWide', root: 'MCWide', config: '' };
  const checked = { passed: true, lines: [], summary: '', unchecked: [], ...wide };
  const options = { folder: 'mine', states: 1, seed: 1, behaviours: 1, depth: 1 };
  return await figure3Verdict(
    [{ job, walks: { seed: 1, behaviours: 60, depth: 200 } }],
    async () => checked,
    options,
    failure,
  );
}

it('names the helpers of the default check and of the walks', async () => {
  const lines = await verdictLines({ helpers: ['TypeOK'] }, { helpers: ['TermsRise', 'TypeOK'] });
  expect(lines.at(-1)).toBe(
    'The idea is undecided, because it breaks 2 helpers: TypeOK, TermsRise.',
  );
});

it('points an undecided idea to the section on stories', async () => {
  const [, title] =
    /"(.*)" in spec\/ideas\.md/.exec(
      (await verdictLines({ helpers: ['TypeOK'] }, {})).join('\n'),
    ) ?? [];
  expect(readFileSync('spec/ideas.md', 'utf8')).toContain(`## ${title}\n`);
});

it('blames Raft.tla alone only for the helpers of its own models', async () => {
  const failure = { model: 'MCJoint', extension: 'RaftJoint.tla', helpers: ['TypeOK'] };
  expect((await verdictLines(failure, { helpers: ['TermsRise'] })).at(-1)).toBe(
    'For Raft.tla alone, the idea is undecided, because it breaks 1 helper: TermsRise.',
  );
});

it('counts the further walks, too', async () => {
  expect((await verdictLines({}, { behaviours: 95 }))[0]).toContain('or in 95 random walks');
});

it('names an unsafe extension, unless plain Raft is unsafe too', async () => {
  const failure = { extension: 'RaftDisk.tla' };
  expect(await verdictLines(failure, {})).toEqual([
    'Figure 3: this Raft is unsafe with the extension RaftDisk.tla.',
    'For Raft.tla alone, the idea is undecided.',
  ]);
  expect(await verdictLines(failure, { figure3: 'violated', lines: ['plain'] })).toEqual(['plain']);
});
