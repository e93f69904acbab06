import { beforeAll, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { safetyProperties } from '../checkers/index.ts';
import { compiledOnce } from '../formal/conformance/spec-query.ts';
import { specSource } from '../formal/conformance/spec-source.ts';
import type { JobReport } from '../grade/jobs.ts';
import { editsOf } from '../mutants/mutant.ts';
import { writeFiles } from '../output/folder.ts';
import { solutionFiles } from '../publish/handout/solutions/solution.ts';
import { playSchedule } from '../run/search/player.ts';
import { scheduleWith } from '../run/search/schedules.test-helper.ts';
import { recordingOf } from '../run/search/shrink.ts';
import type { Subject } from '../run/subject.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { traceText } from '../trace/file.ts';
import { doQuietly } from './local/do-quietly.ts';
import { raftJobs } from './raft-jobs.ts';
import { raftRuns } from './raft-runs.ts';

const folder = temporaryFolder();
beforeAll(async () => writeFiles(folder, await solutionFiles('2A')));

const FREE_VOTE = 'state.votedFor === null || state.votedFor === m.from';

/** The solution of lab 2A, which writes nothing to its disk, with this condition for a vote. */
async function votingIf(condition: string): Promise<Subject> {
  const edits = [editsOf('election.ts')(FREE_VOTE, condition)];
  return load(await bundle(folder, { edits, isQuoted: true }));
}

const type = 'RequestVoteRequest';
/** Asks s3 to vote for two candidates. */
const schedule = scheduleWith(
  { does: 'electionTimeout', server: 's1' },
  { does: 'electionTimeout', server: 's2' },
  { does: 'deliver', message: { sentIn: 1, type, from: 's1', to: 's3' } },
  { does: 'deliver', message: { sentIn: 2, type, from: 's2', to: 's3' } },
);

/** Plays the schedule with the code `played`, and looks for the lines in the code `located`. */
async function locateSecondVote(played: Subject, located: Subject): Promise<JobReport> {
  const { events, ended } = playSchedule(schedule, {
    subject: played,
    properties: safetyProperties,
  });
  const trace = traceText(recordingOf({ schedule, events, ended: ended ?? expect.fail('passes') }));
  const doJob = raftRuns(located, { labs, specification: compiledOnce(await specSource()) });
  return doQuietly(doJob, { kind: 'locate', scenario: 'locate', seed: 1, trace });
}

it('names the lines of a second vote, and demands no disk before lab 2C', async () => {
  const raft = await votingIf('m.term > 0');
  expect(await locateSecondVote(raft, raft)).toMatchObject({
    code: [expect.stringMatching(/^Look at election\.ts:\d+/)],
    focus: { n: 7 },
  });
});

it('names no line of code that does not repeat the run', async () => {
  const report = await locateSecondVote(await votingIf('m.term > 0'), await votingIf(FREE_VOTE));
  expect(JSON.stringify(report)).not.toMatch(/\.ts:\d/);
});

it('demands no disk in a saved run of lab 2A either', async () => {
  const specification = compiledOnce(await specSource());
  const doJob = raftJobs(await votingIf('m.term > 0'), { labs, specification });
  const job = { kind: 'schedule', scenario: 'saved', seed: 1, lab: '2A', schedule } as const;
  expect(doQuietly(doJob, job)).toMatchObject({
    code: [expect.stringMatching(/^Look at election\.ts:\d+/)],
  });
});
