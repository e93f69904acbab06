import { describe, expect, it } from 'vitest';
import type { Message } from '../../../skeleton/contract/index.ts';
import { safetyProperties } from '../../checkers/index.ts';
import { change } from '../../mutants/mutant.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import type { Healing, Schedule } from '../schedule.ts';
import { readSchedule, scheduleText } from './file.ts';
import { type Judged, playSchedule } from './player.ts';
import { judgedReference, scheduleWith } from './schedules.test-helper.ts';
import { shrink } from './shrink.ts';

const PATIENCE_MS = 2_000;
const PLAIN: Healing = { servers: ['s2', 's3'], until: 'applied' };

const timeout = (server: string) => ({ does: 'electionTimeout', server }) as const;
const arrives = (sentIn: number, type: Message['type'], from: string, to: string) =>
  ({ does: 'deliver', message: { sentIn, type, from, to } }) as const;

/** s1 leads term 1, and commits an entry with s2. s3 lacks it. */
const AHEAD = [
  timeout('s1'),
  arrives(1, 'RequestVoteRequest', 's1', 's2'),
  arrives(2, 'RequestVoteResponse', 's2', 's1'),
  { does: 'clientRequest', server: 's1', command: 'x' },
  arrives(4, 'AppendEntriesRequest', 's1', 's2'),
  arrives(5, 'AppendEntriesResponse', 's2', 's1'),
  { does: 'heartbeatTimeout', server: 's1' },
  arrives(7, 'AppendEntriesRequest', 's1', 's2'),
] as const;
/** s3 then asks for votes in terms 1 and 2, and s2 gets the second request. */
const ASKED = [timeout('s3'), timeout('s3'), arrives(10, 'RequestVoteRequest', 's3', 's2')];

function withLivenessCheck(fields: Partial<Healing>): Schedule {
  return { ...scheduleWith(...AHEAD, ...ASKED), healing: { ...PLAIN, ...fields } };
}

async function judgedWith(raft: string): Promise<Judged> {
  return { subject: await subjectWith(raft), properties: safetyProperties };
}

describe.each<[Partial<Healing>, string, string]>([
  [{ until: 'caught-up' }, 'idle-leader-repairs-nobody', 's3 has not applied entry 1'],
  [{ despite: ['load'] }, 'commits-only-the-last-entry', 'gets another command every 10 ms'],
  [{ despite: ['slow-clock'] }, 'newer-term-restarts-the-timer', 'The newest log is on s2'],
  [{ despite: ['old-requests'] }, 'refused-vote-restarts-the-timer', 'Requests of older terms'],
])('a liveness check with %j', (fields, mutant, text) => {
  it(`stalls ${mutant}, which passes a plain liveness check`, async () => {
    const judged = await judgedWith(mutant);
    const { ended } = playSchedule(withLivenessCheck(fields), judged, PATIENCE_MS);
    expect(ended).toMatchObject({ verdict: 'no progress', message: expect.stringContaining(text) });
    expect(playSchedule(withLivenessCheck({}), judged).ended).toBeNull();
  });

  it('does not stall the reference', async () => {
    expect(playSchedule(withLivenessCheck(fields), await judgedWith('reference')).ended).toBeNull();
  });

  it('is saved and read without loss', () => {
    const saved = scheduleText(withLivenessCheck(fields));
    expect(readSchedule(saved)).toEqual(withLivenessCheck(fields));
  });
});

it('a pre-vote makes it harmless that a newer term restarts the timer', async () => {
  const [first, ...others] = AHEAD;
  const later = others.map((step) =>
    'message' in step
      ? { ...step, message: { ...step.message, sentIn: step.message.sentIn + 2 } }
      : step,
  );
  const preVote = [first, arrives(1, 'Custom', 's1', 's2'), arrives(2, 'Custom', 's2', 's1')];
  const healing: Healing = { ...PLAIN, despite: ['slow-clock'] };
  const { events, ended } = playSchedule(
    { ...scheduleWith(...preVote, ...later), healing },
    await judgedWith('pre-vote-newer-term-restarts-the-timer'),
  );
  expect(events.some((event) => event.kind === 'world' && event.change?.type === 'clock')).toBe(
    true,
  );
  expect(ended).toBeNull();
});

it('old requests bring no replies to a candidate that waits longer after each denial', async () => {
  const waits = change.election(
    '  if (!counts) {',
    `  if (s.role === 'candidate' && thisTerm && !m.voteGranted) {
    return { state: s, effects: [armElectionTimer(env)] };
  }
  if (!counts) {`,
  );
  const splitVotes = ['s2', 's3', 's2', 's3'].map(timeout);
  const healing: Healing = { ...PLAIN, despite: ['old-requests'] };
  const schedule = { ...scheduleWith(...splitVotes), healing };
  expect(playSchedule(schedule, await judgedReference(waits)).ended).toBeNull();
});

it('the shortest run keeps only the ongoing fault that causes the stall', async () => {
  const schedule = withLivenessCheck({ despite: ['slow-clock', 'old-requests'] });
  const shortest = shrink(schedule, await judgedWith('newer-term-restarts-the-timer'));
  expect(shortest?.schedule.healing?.despite).toEqual(['slow-clock']);
});
