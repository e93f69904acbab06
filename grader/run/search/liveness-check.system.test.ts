import { describe, expect, it } from 'vitest';
import { change } from '../../mutants/mutant.ts';
import type { Healing } from '../schedule.ts';
import { readSchedule, scheduleText } from './file.ts';
import { playSchedule } from './player.ts';
import { judgedReference, scheduleWith } from './schedules.test-helper.ts';
import { shrink } from './shrink.ts';
import { withPlainNames } from './simplify.ts';

const ALL: Healing = { servers: ['s1', 's2', 's3'], until: 'applied' };
const TROUBLE = scheduleWith(
  { does: 'electionTimeout', server: 's1' },
  { does: 'electionTimeout', server: 's2' },
  { does: 'crash', server: 's3' },
  { does: 'electionTimeout', server: 's2' },
);
const neverWins = change.quorum(
  'export function isQuorum(',
  'export const isQuorum = () => false;\nfunction unused(',
);
const neverReplicates = change.replication(
  'entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax)',
  '[]',
);

describe('a liveness check', () => {
  it('starts the servers that are down, and lets time pass until all have applied a command', async () => {
    const { events, untimed, ended } = playSchedule(
      { ...TROUBLE, healing: ALL },
      await judgedReference(),
    );
    const timed = events.slice(untimed).filter((event) => event.kind === 'step');
    const serversWith = (has: (event: (typeof timed)[number]) => boolean) =>
      [...new Set(timed.filter(has).map(({ server }) => server))].sort();
    expect(ended).toBeNull();
    expect(serversWith(({ input }) => input.type === 'restart')).toEqual(['s3']);
    expect(serversWith(({ effects }) => effects.some(({ type }) => type === 'apply'))).toEqual(
      ALL.servers,
    );
  });

  it('never turns time back, even after more steps than a timer lasts', async () => {
    const steps = Array.from(
      { length: 400 },
      () => ({ does: 'electionTimeout', server: 's1' }) as const,
    );
    const { events, ended } = playSchedule(
      { ...scheduleWith(...steps), healing: ALL },
      await judgedReference(),
    );
    const times = events.map(({ at }) => at);
    expect(ended).toBeNull();
    expect(times).toEqual(times.toSorted((one, other) => one - other));
  });

  it('says who was connected, and that there is no leader', async () => {
    const healing = { servers: ['s1', 's3'], until: 'elected' } as const;
    expect(
      playSchedule({ ...TROUBLE, healing }, await judgedReference(neverWins)).ended,
    ).toMatchObject({
      verdict: 'no progress',
      message: 'after 20 s of a calm network between s1 and s3, there is still no leader',
    });
  });

  it('says which server lacks which index, but demands no command in a lab without them', async () => {
    const judged = await judgedReference(neverReplicates);
    expect(playSchedule({ ...TROUBLE, healing: ALL }, judged).ended?.message).toMatch(
      /s1 has not applied the command that the leader s\d accepted at index 1: its log ends at [01], and it has applied up to 0$/,
    );
    expect(
      playSchedule({ ...TROUBLE, healing: { ...ALL, until: 'elected' } }, judged).ended,
    ).toBeNull();
  });

  it('ends after a number of events if the servers flood the network', async () => {
    const hasty = change.timing(
      'export const heartbeatIntervalMs = 50',
      'export const heartbeatIntervalMs = 1',
    );
    const { events, ended } = playSchedule(
      { ...TROUBLE, healing: ALL },
      await judgedReference(neverReplicates, hasty),
    );
    expect(ended?.verdict).toBe('out of budget');
    expect(ended?.message).toMatch(
      /^after 50,000 events between s1, s2 and s3, s1 has not applied/,
    );
    expect(events.length).toBeLessThan(50_100);
  });

  it('demands nothing of a group without a majority', async () => {
    const healing = { ...ALL, servers: ['s2'] };
    const { events, untimed, ended } = playSchedule(
      { ...TROUBLE, healing },
      await judgedReference(),
    );
    expect([ended, events.length]).toEqual([null, untimed]);
  });

  it('is kept when a run is shortened, renamed, saved and read', async () => {
    const judged = await judgedReference(neverReplicates);
    const { schedule, ended } =
      shrink({ ...TROUBLE, healing: ALL }, judged) ?? expect.fail('it passes');
    expect(schedule).toMatchObject({
      steps: [],
      servers: ['s2', 's3'],
      healing: { servers: ['s2', 's3'] },
    });
    expect(ended.message).toContain('after 20 s');
    const plain = withPlainNames(schedule);
    expect(plain.healing?.servers).toEqual(['s1', 's2']);
    expect(readSchedule(JSON.stringify({ version: 2, ...plain }))).toEqual(plain);
    expect(readSchedule(scheduleText(plain))).toEqual(plain);
  });

  it.each([
    [{ healing: { ...ALL, servers: ['s9'] } }, '`healing` names s9, which is not in `servers`'],
    [{ healing: ALL, puppets: ['s1'] }, '`healing` needs a cluster without `puppets`'],
    [{ healing: { ...ALL, until: 'never' } }, 'until'],
    [{ healing: { ...ALL, despite: ['rain'] } }, 'despite'],
    [{ version: 7 }, 'version'],
  ])('is refused in a file with %j', (fields, message) => {
    expect(() => readSchedule(JSON.stringify({ ...TROUBLE, ...fields }))).toThrow(message);
  });
});
