import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import openPage from 'open';
import { afterAll, describe, expect, it, vi } from 'vitest';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { brokenLabLines, intactLabLines, type LabResults } from '../../practice/round/results.ts';
import { scheduleText } from '../../run/search/file.ts';
import { scheduleWith } from '../../run/search/schedules.test-helper.ts';
import { flightIn } from '../../viewer/pictures.test-helper.ts';
import { selectByName, selectLabs } from '../common/selection.ts';
import { outputOf, roundOf, runOf, specification } from './play-labs.test-helper.ts';

vi.mock('open', () => ({ default: vi.fn(async () => {}) }));
vi.stubEnv('VSCODE_IPC_HOOK_CLI', undefined);

describe('a lab', () => {
  it('ends with the most useful failure, the next step, and the points', {
    tags: 'renew',
  }, async () => {
    const labs = selectLabs({ scenario: ['2B.1', '2B.14', '2B.28', '2B.29', '2B.31'] });
    const run = await runOf('2B', 'any-log-wins', { labs });
    expect(await outputOf(run)).toMatchInlineSnapshot(`
      "
      Lab 2B Log replication — skeleton

      2B.14 new-term-deletes-nothing: A new term alone deletes no entry
        s1 voted for s3 in term 3, but the log of s3 is older. Last entries: s3 (none), s1 (index 3, term
        1).
        Look at skeleton/log.ts:146 (isUpToDate) and skeleton/election.ts:100, where #5 computed
        voteGranted.
         146 │ return true;
         100 │ const grant = thisTerm && voteFree && logOk;
             │   thisTerm = true; voteFree = true; logOk = true
        Rule: A vote goes only to a candidate whose log is at least as up to date as the voter's. (§5.4.1,
        Figure 2 "RequestVote RPC, receiver 2")

        The events that matter:
          #3: s1 gets entries 1–3 of term 1 from s5, enters term 1, and accepts
        > #5: s1 (follower, term 1) gets RequestVoteRequest from s3 (term 3, last entry 0)
              currentTerm: 1 → 3; votedFor: null → s3; leaderId: s5 → null
              persists term 3, vote for s3, log 1–3; sets the election timer to 195 ms
              sends RequestVoteResponse to s3 (term 3, granted)

        Verdict: wrong (up-to-date-votes). This is unsafe, so it caps your points.
        See your code as it ran in your browser: out/2B.14.html

      The full report: npx raft-lab lab 2B --test 2B.14
      1 more scenario fails with up-to-date-votes. To see all: npx raft-lab grade skeleton --lab 2B
      Read step 3 of lab 2B too: it can pass without new code.
      Next step, 4 of 10 in labs/2B/README.md:
        Your server votes only for logs that are up to date.
        To read about 2B.14: npx raft-lab hint 2B.14

      3 of 5 scenarios passed. This is worth 6 of 10 points.
      "
    `);
  });

  it('says that it is done, and what to try next', { tags: 'renew' }, async () => {
    const labs = selectLabs({ scenario: ['2A.1', '2A.3'] });
    expect(await outputOf(await runOf('2A', 'reference', { labs }))).toMatchInlineSnapshot(`
      "
      Lab 2A Leader election — skeleton

      2 of 2 scenarios passed. This is worth 6 of 6 points.

      Read steps 6 to 8 of lab 2A too: they can pass without new code.
      Lab 2A is done: 6 of 6 points. What to try next:
        Lab 2B, Log replication: npx raft-lab lab 2B --watch
        More seeds, as a grading may use: npx raft-lab lab 2A --watch
        A longer search for bugs: npx raft-lab search skeleton --lab 2A
        Questions on your code: npx raft-lab lab 2A --questions
      "
    `);
  });

  it('explains a single scenario, and opens its picture with the same explanation', async () => {
    const labs = selectLabs({ scenario: ['2B.14'] });
    const text = await outputOf(await runOf('2B', 'any-log-wins', { labs, open: true }));
    expect(text).toContain('In terms of the specification');
    const picture = 'out/2B.14.html';
    expect(openPage).toHaveBeenCalledExactlyOnceWith(picture);
    const { specification } = flightIn(readFileSync(picture, 'utf8')).about;
    expect(specification.join('\n')).toContain('UpToDate');
  });
});

it('a lab says why the specification could not judge a scenario', async () => {
  const labs = selectByName('2A', '2A.40');
  const { submission, ...run } = await runOf('2A', 'reference', { labs, isWhole: false });
  const missing = { ...submission, specification: () => null };
  const text = await outputOf({ ...run, submission: missing });
  expect(text).toContain('\n2A.40 was not judged, because the specification of the kit is missing');
});

it('a finding of the search becomes a test, but only once, and only if nothing else fails', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-lab-play-'));
  // The decision table has five servers, so only the random search finds this bug.
  const submission = { folder, subject: await subjectWith('three-of-six-elect'), specification };
  const played = async (...scenario: string[]) =>
    outputOf(
      await runOf('2A', 'reference', {
        submission,
        labs: selectLabs({ scenario }),
        isWhole: false,
      }),
    );
  await played('2A.35', '2A.41');
  expect(readdirSync(folder)).toEqual([]);
  const file = join(folder, 'schedules/leader-has-quorum.json');
  expect(await played('2A.41')).toContain(`The run is in ${file}. From now on, it runs first.`);
  expect(await played('2A.41')).toContain('0 of 1 saved schedule passed.');
  expect(readdirSync(join(folder, 'schedules'))).toHaveLength(1);
  rmSync(folder, { recursive: true });
});

describe('saved schedules', () => {
  const temporary = mkdtempSync(join(tmpdir(), 'raft-lab-play-'));
  const schedules = join(temporary, 'schedules');
  mkdirSync(schedules);
  afterAll(() => rmSync(temporary, { recursive: true }));

  async function playedBy(raft: string): Promise<string> {
    const submission = {
      folder: temporary,
      subject: await subjectWith(raft),
      specification,
    };
    const labs = selectByName('2A', '2A.6');
    const run = await runOf('2A', 'reference', { submission, labs, isWhole: false });
    return (await outputOf(run)).replaceAll(temporary, 'skeleton');
  }

  it('are played first, and a failure looks like that of a scenario', {
    tags: 'renew',
  }, async () => {
    const asks = (from: ServerId) =>
      ({
        does: 'say',
        message: {
          type: 'RequestVoteRequest',
          from,
          to: 's1',
          term: 1,
          lastLogIndex: 0,
          lastLogTerm: 0,
        },
      }) as const;
    const arrives = (sentIn: number, from: ServerId) =>
      ({
        does: 'deliver',
        message: { sentIn, type: 'RequestVoteRequest', from, to: 's1' },
      }) as const;
    const schedule = scheduleWith(asks('s2'), arrives(1, 's2'), asks('s3'), arrives(3, 's3'));
    const text = scheduleText({ ...schedule, puppets: ['s2', 's3'] });
    writeFileSync(join(schedules, 'two-votes.json'), text);
    expect(await playedBy('reference')).toContain('\n1 saved schedule passed.\n');
    expect(await playedBy('votes-for-everybody')).toMatchInlineSnapshot(`
      "
      Lab 2A Leader election — skeleton
      0 of 1 saved schedule passed.

      schedules/two-votes.json saved-run: A run that failed before must not fail again
        s1 voted for s3 in term 1, but had already voted for s2 in that term.
        Look at election.ts:100, where #5 computed voteGranted.
         100 │ const grant = thisTerm && voteFree && logOk;
             │   thisTerm = true; voteFree = true; logOk = true
        Rule: Each server votes for at most one candidate in a given term. (§5.2)

        The saved run that breaks this rule: 4 steps
          #1: s1 starts
          #2: s2 (played by the test) sends RequestVoteRequest to s1 (term 1, last entry 0)
          #3: s1 (follower, term 0) gets RequestVoteRequest from s2 (term 1, last entry 0)
              currentTerm: 0 → 1; votedFor: null → s2
              persists term 1, vote for s2, log empty; sends RequestVoteResponse to s2 (term 1, granted)
          #4: s3 (played by the test) sends RequestVoteRequest to s1 (term 1, last entry 0)
        > #5: s1 (follower, term 1) gets RequestVoteRequest from s3 (term 1, last entry 0)
              votedFor: s2 → s3
              persists term 1, vote for s3, log empty; sends RequestVoteResponse to s3 (term 1, granted)
          Compare the last step with #3.
        The servers at the end of this run:
          server  role      term  vote  commitIndex  timers    log
          s1      follower  1     s3    0            election  empty

        Your code in #5 (▌ ran, · skipped, ← values):
          handleRequestVoteRequest, election.ts:88
            88   export function handleRequestVoteRequest(
            89     state: ServerState,
            90     m: RequestVoteRequest,
            91     env: Environment,
            92   ): Step {
            93 ▌   const s = updateTerm(state, m);
            94 ▌   assert(m.term <= s.currentTerm, 'updateTerm runs first');
               ← m.term = 1; s.currentTerm = 1
            95 ▌   if (isDisregarded(state, m, env)) · return { state, effects: [] }; // lab 2E
               ← isDisregarded(state, m, env) = false
            96
            97 ▌   const thisTerm = m.term === s.currentTerm;  ← m.term = 1; s.currentTerm = 1
            98 ▌   const voteFree = true;
            99 ▌   const logOk = isUpToDate({ term: m.lastLogTerm, index: m.lastLogIndex }, s);
               ← m.lastLogTerm = 0; m.lastLogIndex = 0; isUpToDate(…) = true
           100 ▌   const grant = thisTerm && voteFree && logOk;
               ← thisTerm = true; voteFree = true; logOk = true
           101
           102 ▌   const next = grant && s.votedFor !== m.from ? { ...s, votedFor: m.from } : s;
               ← grant = true; s.votedFor = "s2"; m.from = "s3"
           103 ▌   return {
           104 ▌     state: next,
           105 ▌     effects: [
           106 ▌       ...persistIfChanged(state, next),  ← persistIfChanged(state, next) = [1 item]
           107 ▌       ...timersAfter(state, next, { restart: grant }, env),
               ← grant = true; timersAfter(…) = [1 item]
           108 ▌       send({
           109 ▌         type: 'RequestVoteResponse',
           110 ▌         from: env.id,  ← env.id = "s1"
           111 ▌         to: m.from,  ← m.from = "s3"
           112 ▌         term: next.currentTerm,  ← next.currentTerm = 1
           113 ▌         voteGranted: grant,  ← grant = true
           114         }),
           115       ],
           116     };
           117   }
          timersAfter, term.ts:90
            90   export function timersAfter(
            91     before: ServerState,
            92     after: ServerState,
            93     rule: TimerRule,
            94     env: Environment,
            95   ): readonly Effect[] {
            96 ▌   const lostLead = before.role === 'leader' && after.role !== 'leader';
               ← before.role = "follower"
            97 ▌   if (lostLead) · return [cancelTimer('heartbeat'), armElectionTimer(env)];
               ← lostLead = false
            98 ▌   return rule.restart ? [armElectionTimer(env)] : nothing;  ← rule.restart = true
            99   }

        Verdict: wrong (one-vote-per-term). This is unsafe, so it caps your points.
        Two candidates can both count this server and win the term. They then commit different commands at
        one index.
        In terms of the specification:
          The specification does not allow event 5, a step of s1:
          Differences from the closest correct result of handleRequestVoteRequest:
            votedFor: expected s2, got s3
            RequestVoteResponse to s3, voteGranted: expected false, got true
          Cause: s1 treats this as true, but it is false:
            the server has not voted for another candidate in this term (VoteFree in Raft.tla).
            state.currentTerm = 1, state.votedFor = s2, m.term = 1, m.from = s3
        See your code as it ran in your browser: out/schedules-two-votes.html

      1 of 1 scenario passed.
      "
    `);
  });

  it('that cannot be read are named, and the lab goes on', async () => {
    writeFileSync(join(schedules, 'broken.json'), '{');
    expect(await playedBy('reference')).toMatch(
      /^schedules\/broken\.json cannot be run: not valid JSON.*\n\n1 of 1 scenario passed\.\n$/m,
    );
  });
});

it('after a lab, the earlier ones are played, and a scenario that broke since is named', async () => {
  let before: LabResults | undefined;
  const play = async (raft: string) => {
    const labs = selectLabs({ scenario: ['2B.1'] });
    const round = roundOf(await runOf('2B', raft, { labs, earlier: selectByName('2A') }), before);
    await round.play();
    before = round.results;
    return `${[...brokenLabLines(before), ...intactLabLines(before)].join('\n')}\n`;
  };
  const { length } = selectByName('2A').flatMap((lab) => lab.scenarios);
  const broken = `2A: ${length - 2} of ${length} passed; 2A.6, 2A.40 fail`;
  expect(await play('lonely-server-waits')).toBe(`${broken}.\n`);
  expect(await play('reference')).toBe('2A: all scenarios still pass.\n');
  expect(await play('lonely-server-waits')).toBe(`${broken} since your last change.\n`);
});
