/** The verdict on Figure 3, after a user has edited a copy of `spec/`. */
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { definition, edited, raft, read } from '../../formal/tla/tlc/default-check.test-helper.ts';
import { defaultJobs, raftJobs, storyJobs } from '../../formal/tla/tlc/default-check.ts';
import { readWeakenings, type Weakening } from '../../formal/tla/tlc/models.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import type { Checked } from './check-models.ts';
import { checkerProcess } from './checker-process.ts';
import { figure3Jobs, figure3Verdict } from './figure3.ts';
import { raftWith } from './idea-catalogue.test-helper.ts';

function copyWith(file: string, text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-idea-'));
  cpSync('spec', folder, { recursive: true });
  writeFileSync(join(folder, file), text);
  return folder;
}

/** The checker never frees a value, and its process restarts before the heap is full. */
const checker = checkerProcess<object, Checked>('models');
afterAll(() => checker.close());

const withStories: typeof raftJobs = async (folder) => [
  ...(await raftJobs(folder)),
  ...(await storyJobs(folder)),
];

async function verdictOn(text: string, jobsOf = withStories): Promise<string> {
  const folder = copyWith('Raft.tla', text);
  const options = { folder, states: 1_000_000, seed: 1, behaviours: 1, depth: 1 };
  const lines = await figure3Verdict(
    figure3Jobs(await jobsOf(folder)),
    (planned) => checker.ask({ planned, options, onlyFigure3: true }),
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

/** The weakenings in which the verdict finds no violation. `docs/contributors/specification.md` has the reasons. */
const EXCEPTIONS = [
  'CompactsWithoutServers',
  'TrustsNewServers',
  'UsesTheFirstServers',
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
  const page = readFileSync('docs/contributors/specification.md', 'utf8');
  const [table = ''] = /^\| weakenings .*?\n\n/ms.exec(page) ?? [];
  expect(table.match(/(?<=`)\w+(?=`)/g)).toEqual(EXCEPTIONS);
  expect(weakenings.map(({ name }) => name)).toEqual(expect.arrayContaining(EXCEPTIONS));
});

const quick = unsafe.filter(({ name }) => name === 'VotesBlindly');

it.each(shard(unsafe, quick))('$name is unsafe', { timeout: LONG_MS }, async (weakening) => {
  expect(await verdictOn(weakened(weakening))).toContain('this Raft is unsafe');
});

const OWN_TERM = '/\\ OfOwnTerm(s, n)}';
const safe = Object.entries({
  'commits what all servers have': edited(
    OWN_TERM,
    '/\\ (OfOwnTerm(s, n) \\/ Holders(i, s, n) = Server)}',
  ),
  // These two and the first are the safe changes of "Break Raft".
  'ignores a higher term in a reply': edited(
    'HandleAppendEntriesResponse(i, m) ==\n    LET s    == UpdateTerm(State(i), m)',
    'HandleAppendEntriesResponse(i, m) ==\n    LET s    == State(i)',
  ),
  'votes only for a later and longer log': edited(
    '\\/ m.lastLogTerm > LastTerm(s)',
    '\\/ m.lastLogTerm > LastTerm(s) /\\ m.lastLogIndex >= LastIndex(s)',
  ),
  'commits the previous term': edited(OWN_TERM, '/\\ TermAt(s, n) + 1 >= s.currentTerm}'),
  'counts every vote, since only members are asked': edited(
    'IsQuorum(s.votesGranted, Configuration(s))',
    '2 * Cardinality(s.votesGranted \\ ({i} \\ Configuration(s))) > Cardinality(Configuration(s))',
  ),
  'highest-reply': raftWith('highest-reply'),
  yield: raftWith('yield'),
  'refusal-commits': raftWith('refusal-commits'),
  'vote-commit': raftWith('vote-commit'),
  'known-leader': raftWith('known-leader'),
});

it.each(shard(safe, []))('no violation: %s', { timeout: LONG_MS }, async (_, text) => {
  expect(await verdictOn(text)).toMatch(/^Figure 3: no violation found/m);
});

const PLAIN_UNSAFE = 'Figure 3: this Raft is unsafe. ';

it.each(shard(['vote-commit-blind', 'heartbeat'] as const, []))(
  'the idea %s is unsafe',
  async (idea) => {
    expect(await verdictOn(raftWith(idea))).toContain(PLAIN_UNSAFE);
  },
);

it.each(shard([1, 2, 3, 4, 5], []))('the idea vote-hint is unsafe with seed %i', async (seed) => {
  const firstWalks: typeof raftJobs = async (folder) =>
    (await raftJobs(folder))
      .slice(0, 1)
      .map(({ job, walks }) => ({ job, walks: walks && { ...walks, seed } }));
  expect(await verdictOn(raftWith('vote-hint'), firstWalks)).toContain(PLAIN_UNSAFE);
});

it.each(shard([1, 2, 3, 4, 5], []))(
  'drawn stories call half-commits unsafe with seed %i',
  async (seed) => {
    const reseeded: typeof raftJobs = async (folder) =>
      (await storyJobs(folder)).map(({ job, walks }) => ({
        job,
        walks: walks && { ...walks, seed: 100 * seed + walks.seed },
      }));
    expect(await verdictOn(raftWith('half-commits'), reseeded)).toContain(PLAIN_UNSAFE);
  },
);

it.each(shard(['follower-commit'] as const, []))(
  '%s is unsafe only with a slow disk',
  { timeout: LONG_MS },
  async (idea) => {
    expect(await verdictOn(raftWith(idea), defaultJobs)).toMatch(
      /unsafe with the extension RaftDisk\.tla\..*\nFor Raft\.tla alone, the idea is undecided\.$/,
    );
  },
);

const chunks = [
  ['m.offset > Len(bytes)', 'm.offset > 0 /\\ bytes = <<>>'],
  ['buffer[i].name = BufferName(m)', 'buffer[i].name # <<>>'],
] as const;

it.each(shard(chunks, []))('chunks are unsafe without %s', async (right, wrong) => {
  const folder = copyWith('RaftChunks.tla', edited(right, wrong, read('RaftChunks.tla')));
  expect((await raftLab('spec', 'MCChunks', '--folder', folder)).text).toContain(
    'this Raft is unsafe with the extension RaftChunks.tla',
  );
});
