/** The verdict on Figure 3, after a user has edited a copy of `spec/`. */
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { definition, edited, raft, read } from '../../formal/tla/tlc/default-check.test-helper.ts';
import { raftJobs } from '../../formal/tla/tlc/default-check.ts';
import { readWeakenings, type Weakening } from '../../formal/tla/tlc/models.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { checkFigure3 } from './check-models.ts';
import { figure3Jobs, figure3Verdict } from './figure3.ts';
import { raftWith } from './idea-catalogue.test-helper.ts';

function copyWith(file: string, text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-idea-'));
  cpSync('spec', folder, { recursive: true });
  writeFileSync(join(folder, file), text);
  return folder;
}

async function verdictOn(text: string): Promise<string> {
  const folder = copyWith('Raft.tla', text);
  const options = { folder, states: 1_000_000, seed: 1, behaviours: 1, depth: 1 };
  const lines = await figure3Verdict(
    figure3Jobs(await raftJobs(folder)),
    ({ job, walks }) =>
      checkFigure3(
        { name: job.name, folder, job, weakening: null, violates: null },
        { ...options, ...walks },
      ),
    options,
  );
  return lines.join('\n');
}

function weakened({ breaks }: Weakening): string {
  // A weakening of Replications only widens its model's choice, and is no mistake.
  const { Replications: _, ...rules } = breaks;
  return Object.entries(rules).reduce((text, [rule, wrong]) => {
    const [own = ''] = definition(wrong).exec(read('weakenings/Weakenings.tla')) ?? [];
    return edited(
      definition(rule),
      own.replace(wrong, rule).replace('NoSnapshot(i)', NO_SNAPSHOT),
      text,
    );
  }, raft);
}

/** Raft.tla defines it after the rule that needs it. */
const NO_SNAPSHOT =
  definition('NoSnapshot')
    .exec(raft)?.[0]
    .replace(/^.*?==/, '') ?? '';

/** The weakenings in which the verdict finds no violation. `spec/ideas.md` has the reasons. */
const EXCEPTIONS = [
  'InstallDropsTheRest',
  'SnapshotOfTheNewestServers',
  'CompactsWithoutServers',
  'TrustsNewServers',
  'UsesTheCommittedServers',
  'UsesTheFirstServers',
  'CompactsUncommitted',
  'NeverInstalls',
  'InstallsOnlyLongerSnapshots',
  'LogsAnotherCommand',
  'TrustsNextIndex',
  'MatchIndexGoesBack',
  'InstallsOldSnapshots',
];

const weakenings = await readWeakenings('spec');
const ofProgress = ['MCLiveness', 'MCFollows', 'MCNewcomer'];
const unsafe = weakenings.filter(
  ({ name, model }) => !ofProgress.includes(model) && !EXCEPTIONS.includes(name),
);

it('the guide has exactly these exceptions', () => {
  const [table = ''] = /^\| weakenings .*?\n\n/ms.exec(readFileSync('spec/ideas.md', 'utf8')) ?? [];
  expect(table.match(/(?<=`)\w+(?=`)/g)).toEqual(EXCEPTIONS);
  expect(weakenings.map(({ name }) => name)).toEqual(expect.arrayContaining(EXCEPTIONS));
});

it.each(shard(unsafe))('$name is unsafe', { timeout: LONG_MS }, async (weakening) => {
  expect(await verdictOn(weakened(weakening))).toContain('this Raft is unsafe');
});

const OWN_TERM = '/\\ OfOwnTerm(s, n)}';
const safe = Object.entries({
  'commits what all servers have': edited(
    OWN_TERM,
    '/\\ (OfOwnTerm(s, n) \\/ Holders(i, s, n) = Server)}',
  ),
  'commits the previous term': edited(OWN_TERM, '/\\ TermAt(s, n) + 1 >= s.currentTerm}'),
  yield: raftWith('yield'),
});

it.each(shard(safe, []))('no violation: %s', { timeout: LONG_MS }, async (_, text) => {
  expect(await verdictOn(text)).toMatch(/^Figure 3: no violation found/m);
});

const chunks = [
  ['m.offset > Len(bytes)', 'm.offset > 0 /\\ bytes = <<>>'],
  ['buffer[i].name = BufferName(m)', 'buffer[i].name # <<>>'],
] as const;

it.each(shard(chunks, []))('chunks are unsafe without %s', async (right, wrong) => {
  const folder = copyWith('RaftChunks.tla', edited(right, wrong, read('RaftChunks.tla')));
  expect((await raftLab('spec', 'MCChunks', '--folder', folder)).text).toContain(
    'this Raft is unsafe',
  );
});
