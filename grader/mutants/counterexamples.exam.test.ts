import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { allCounterexamples } from '../../labs/counterexamples.ts';
import { labs } from '../../labs/index.ts';
import { scheduleFor } from '../cli/spec/schedules.ts';
import type { Weakening } from '../formal/tla/tlc/models.ts';
import { safetyWeakenings } from '../formal/tla/tlc/weakenings.test-helper.ts';
import { play } from '../run/play.ts';
import type { Counterexample } from '../run/schedule.ts';
import { readSchedule } from '../run/search/file.ts';
import type { Subject } from '../run/subject.ts';
import type { RunResult } from '../run/verdict.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { hasExtensions, labsOf } from './labs.ts';
import { subjectWith } from './rafts.test-helper.ts';
import { variants } from './variants.ts';

const SPEC = fileURLToPath(new URL('../../spec/', import.meta.url));

const weakenings = await safetyWeakenings();

/** The mutant with the bug of each weakening. */
const twins: Readonly<Record<string, string>> = {
  ForgetsItsVote: 'vote-not-restored',
  ForgetsItsTerm: 'term-from-the-last-entry',
  VotesTwice: 'votes-for-everybody',
  VotesBlindly: 'any-log-wins',
  VotesByTerm: 'latest-term-wins',
  VotesByLength: 'longest-log-wins',
  CountsOldVotes: 'counts-votes-of-older-terms',
  CountsRefusedVotes: 'counts-refusals',
  HalfIsEnough: 'half-is-a-majority',
  KeepsItsVoteFree: 'no-vote-for-oneself-kept',
  LeadsOn: 'keeps-its-role-in-a-newer-term',
  GoesBackInTime: 'goes-back-to-older-terms',
  ForgetsItsLog: 'log-not-restored',
  ObeysOldLeaders: 'obeys-an-older-leader',
  StoresInReverse: 'stores-a-batch-in-reverse',
  TruncatesAlways: 'every-entry-cuts-the-log',
  NeverTruncates: 'never-cuts-the-log',
  KeepsConflicts: 'conflicts-are-not-seen',
  ChecksLengthOnly: 'term-before-is-not-compared',
  CommitsAfterARefusal: 'commits-what-it-refuses',
  CandidateTakesRequests: 'follower-takes-commands',
  AcknowledgesItsWholeLog: 'acknowledges-its-own-end',
  CommitsOldTerms: 'commits-older-terms-by-counting',
  OverwritesTheCommitted: 'commits-older-terms-by-counting',
  CountsWhatWasSent: 'counts-what-was-sent',
  CountsTheLogOfNow: 'match-index-from-its-own-end',
  CountsOneTooMany: 'counts-one-too-many',
  TrustsNextIndex: 'match-index-starts-at-the-end',
  DropsUncommitted: 'new-leader-drops-its-tail',
  ForgetsItsSnapshot: 'snapshot-not-persisted',
  CompactsUncommitted: 'takes-what-is-not-applied',
  SnapshotDropsTheRest: 'drops-more-than-the-snapshot',
  SnapshotOfThisTerm: 'next-term-in-the-snapshot',
  SnapshotOfTheFirstServers: 'first-servers-in-the-snapshot',
  SnapshotOfTheNewestServers: 'newest-servers-in-the-snapshot',
  InstallDropsTheRest: 'drops-the-suffix',
  InstallKeepsConflicts: 'keeps-a-conflicting-suffix',
  SwallowedEntriesAreNew: 'swallowed-entries-are-new',
  ForgetsTheTermOfItsSnapshot: 'no-term-without-a-log',
  ForgetsTheLengthOfItsSnapshot: 'voter-counts-entries-after-its-snapshot',
  InstallsOnlyLongerSnapshots: 'installs-only-longer-snapshots',
  CutsAsIfItWereTheFirst: 'second-snapshot-cuts-too-much',
  InstallsOldSnapshots: 'installs-old-snapshots',
  CountsItsWholeLogAsInstalled: 'answer-means-everything',
  NeverInstalls: 'never-installs',
  ChangesManyServers: 'several-servers-at-once',
  TrustsNewServers: 'new-server-counts-as-caught-up',
  ChangesWhileChanging: 'second-change-under-way',
  LosesACommittedChange: 'changes-before-its-own-entry',
  UsesTheCommittedServers: 'commits-by-the-committed-configuration',
  UsesTheFirstServers: 'knows-the-first-servers-only',
  ForgetsThatItWasAdded: 'restarted-newcomer-forgets-that-it-was-added',
  AppliesWhatWasSent: 'counts-what-was-sent',
};

/** Schedules without such a mutant, and why. */
const withoutTwin: Readonly<Record<string, string>> = {
  CommitsWhatItWasTold: 'the leader of the schedule sends fewer entries than the reference would',
  LogsAnotherCommand: 'the schedule ends before anybody applies the command',
  KeepsMatchIndex: 'the first rejection corrects matchIndex',
  CountsOldAnswers: 'the first rejection corrects matchIndex',
  MatchIndexGoesBack: 'a lower matchIndex only costs messages: it is a variant',
  CompactsWithoutServers: 'the entry with the configuration comes right after the snapshot',
  ChangesBeforeItsTerm: 'two configurations without a common server do no harm yet',
  CountsStrangers: 'the leader of the schedule sends to a server that does not belong',
};

/** The number of steps that are impossible in the reference. */
const impossible: Readonly<Record<string, number>> = { CountsStrangers: 2 };

/**
 * Plays a counterexample as its lab does.
 *
 * @param round - In each round of the lab's schedules, other random numbers follow the same schedule.
 */
function played(one: Counterexample, subject: Subject, round = 0): RunResult {
  const lab = labs.find(({ id }) => id === one.lab);
  const scenario = lab?.scenarios.find(({ name }) => name === 'counterexamples');
  if (lab === undefined || scenario === undefined) throw new Error(`${one.lab} plays none`);
  const seed =
    allCounterexamples.filter((other) => other.lab === lab.id).indexOf(one) +
    1 +
    round * scenario.seeds;
  return play({ scenario, seed, subject, properties: lab.properties, record: true });
}

describe('the schedules', () => {
  it('exist for every weakening but those of liveness, with its story', () => {
    const head = (row: Weakening | Counterexample) => [
      row.name,
      row.story,
      row.source,
      row.violates,
    ];
    expect(allCounterexamples.map(head)).toEqual(weakenings.map(head));
    expect(allCounterexamples.map(({ schedule }) => schedule.steps.length)).toEqual(
      weakenings.map((row) => row.steps),
    );
  });

  it('are valid schedule files', () => {
    const all = allCounterexamples.map(({ schedule }) => schedule);
    expect(all.map((schedule) => readSchedule(JSON.stringify(schedule)))).toEqual(all);
  });

  const cheap = ['ForgetsItsVote', 'HalfIsEnough', 'LeadsOn', 'ForgetsItsLog', 'CountsOneTooMany'];

  it.each(shard(cheap))('are what the checker finds: %s', async (name) => {
    const weakening = weakenings.find((row) => row.name === name);
    if (weakening === undefined) expect.fail(`there is no weakening ${name}`);
    const found = await scheduleFor(weakening, { folder: SPEC, states: 100_000 });
    expect(found).toEqual(allCounterexamples.find((one) => one.name === name));
  });
});

describe('the reference', () => {
  it.each(shard(allCounterexamples))('plays to the end: $name', async (one) => {
    const { text, recording } = played(one, await subjectWith('reference'));
    expect(text).toBe('');
    const remarks = recording?.events.flatMap((event) =>
      event.kind === 'world' ? [event.text] : [],
    );
    const total = one.schedule.steps.length;
    const taken = total - (impossible[one.name] ?? 0);
    expect(remarks?.slice(0, 2)).toEqual([
      `${one.name}: ${one.story}`,
      `${taken} of ${total} steps took place`,
    ]);
  });
});

describe('the mutant with the same bug', () => {
  it('exists for every schedule but a few with a reason', () => {
    const without = allCounterexamples.map(({ name }) => name).filter((name) => !(name in twins));
    expect(without).toEqual(Object.keys(withoutTwin));
    expect(variants.map(({ id }) => id)).toContain('believes-the-last-answer');
  });

  it.each(shard(Object.entries(twins)))('is killed by the schedule: %s, %s', async (name, id) => {
    const one = allCounterexamples.find((each) => each.name === name);
    if (one === undefined) expect.fail(`there is no schedule ${name}`);
    const subject = await subjectWith(id);
    const verdicts = [0, 1, 2].map((round) => played(one, subject, round).verdict);
    expect(verdicts.join()).toMatch(/wrong|no progress/);
  });
});

describe('the variants', () => {
  it.each(shard(variants.filter((one) => !hasExtensions(one))))(
    'pass all schedules: $id',
    async (variant) => {
      const { id } = variant;
      const subject = await subjectWith(id);
      const own = allCounterexamples.filter(({ lab }) =>
        labsOf(variant).some((one) => one.id === lab),
      );
      const failed = own.filter((one) => played(one, subject).verdict !== 'passed');
      expect(failed.map(({ name }) => name)).toEqual([]);
    },
  );
});
