import { describe, expect, it } from 'vitest';
import type { Effect, LogEntry, ServerState } from '../../../skeleton/contract/index.ts';
import { STORE_AFTER_SENDING, subjectWith } from '../../mutants/rafts.test-helper.ts';
import { variants } from '../../mutants/variants.ts';
import { play } from '../../run/play.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Subject } from '../../run/subject.ts';
import { Stream } from '../../sim/random.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import type { StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import type { LogOutput } from '../event.ts';
import type { LogAction } from '../schedule.ts';
import { playOnThree, referenceWith, storm } from '../storm.test-helper.ts';
import { IdealLog } from './ideal-log.ts';
import type { Replica } from './replica.ts';

const servers = ['s1', 's2', 's3'];

function idealLog(output: (server: string, output: LogOutput) => void = () => {}): IdealLog {
  const log = new IdealLog({
    servers,
    hasNoops: false,
    areLinked: () => true,
    output,
    changed: () => {},
  });
  for (const replica of log.replicas) log.restart(replica);
  return log;
}

it('applies the same entries on all servers, whatever the order of actions', () => {
  let applies = 0;
  for (let seed = 1; seed <= 300; seed++) {
    const random = new Stream(`${seed}`, 'actions');
    const applied: LogEntry[] = [];
    const log = idealLog((_, output) => {
      if (output.type !== 'apply') return;
      applies++;
      applied[output.index] ??= output.entry;
      if (applied[output.index] !== output.entry)
        expect.fail(`seed ${seed}, index ${output.index}`);
    });
    for (let step = 0; step < 600; step++) {
      const [server, other] = [random.pick(servers), random.pick(servers)];
      const replica = log.replica(server);
      const transfer = {
        leader: server,
        follower: other,
        upTo: random.int(0, replica.entries.length + 2),
      };
      if (random.chance(0.2)) log.propose(replica, step);
      if (random.chance(0.02)) log.restart(replica);
      if (random.chance(0.03)) log.snapshot(replica, replica.commitIndex, null);
      const rare: LogAction[] = [
        { does: 'elect', server, voters: [other] },
        { does: 'campaign', server },
        { does: 'learnTerm', server },
        { does: 'install', ...transfer },
      ];
      const common: LogAction[] = [
        { does: 'vote', server, candidate: other },
        { does: 'copy', ...transfer },
        { does: 'commit', leader: server },
        { does: 'learnCommit', ...transfer },
      ];
      log.take(random.pick(random.chance(0.08) ? rare : common));
    }
  }
  expect(applies).toBeGreaterThan(1000);
});

const turmoil: Scenario = {
  ...{
    id: 'turmoil',
    name: '',
    title: '',
    story: '',
    kind: 'safety',
    points: 0,
    seeds: 1,
    sometimes: ['applied'],
  },
  setup: () => ({ servers, weather: { loss: 0.1, duplicate: 0.1, late: 0.1 } }),
  play(world) {
    for (let turn = 0; turn < 40; turn++) {
      for (const server of servers) world.propose(server, turn);
      const fault = world.random.int(1, 8);
      if (fault === 1) world.restart(world.random.pick(servers));
      if (fault === 2) world.network.isolate(world.leader() ?? 's1');
      if (fault >= 7) world.network.heal();
      world.run(250);
    }
  },
};

/**
 * A leader may lose entries that it has not stored. The ideal log has no such action, because no service sees a log.
 * If it has not sent them either, they were never proposed to all others.
 */
function forgetLost(log: IdealLog, replica: Replica, kept: number, raft: string): void {
  const lost = replica.entries.splice(kept);
  if (lost.length === 0) return;
  expect(replica.reigns.at(-1)?.entries.slice(kept)).toEqual(lost);
  if (STORE_AFTER_SENDING.includes(raft)) return;
  replica.reigns.at(-1)?.entries.splice(kept);
  expect(replica.commitIndex).toBeLessThanOrEqual(kept);
  expect(log.replicas.flatMap(({ entries }) => entries)).not.toContain(lost[0]);
}

/** Takes the actions that explain a step of a Raft. */
function explain(log: IdealLog, { server, input, state }: StepEvent, raft: string): void {
  const replica = log.replica(server);
  const { role, currentTerm: term, votedFor, commitIndex } = state;
  if (input.type === 'restart') {
    forgetLost(log, replica, state.log.length, raft);
    log.restart(replica);
  }
  // A server may recall its stored commit index in the same step that ends its term.
  const last = transferIn(log, replica.currentTerm, server);
  if (term > replica.currentTerm && last !== undefined)
    log.take({ does: 'learnCommit', ...last.transfer, upTo: commitIndex });
  while (term > replica.currentTerm && votedFor === server) log.take({ does: 'campaign', server });
  if (role === 'follower') log.take({ does: 'learnTerm', server, term });
  if (votedFor !== null && log.replica(votedFor).currentTerm === term)
    log.take({ does: 'vote', server, candidate: votedFor });
  if (role === 'leader') {
    if (replica.role !== 'leader') log.take({ does: 'elect', server, voters: [] });
    for (const { payload } of state.log.slice(replica.entries.length)) {
      if (payload.kind === 'command') log.propose(replica, payload.command);
      else log.take({ does: 'noop', leader: server });
    }
    log.take({ does: 'commit', leader: server, upTo: commitIndex });
  }
  const now = transferIn(log, term, server);
  if (role !== 'follower' || now === undefined) return;
  log.take({ does: 'copy', ...now.transfer, upTo: now.reign.sharedWith(state.log) });
  log.take({ does: 'learnCommit', ...now.transfer, upTo: commitIndex });
}

function transferIn(log: IdealLog, term: number, follower: string) {
  const reign = log.replicas.flatMap(({ reigns }) => reigns).find((one) => one.term === term);
  return reign && { reign, transfer: { leader: reign.leader.id, follower, term } };
}

function visible(
  { role, currentTerm, commitIndex }: Pick<ServerState, 'role' | 'currentTerm' | 'commitIndex'>,
  log: readonly LogEntry[],
): object {
  return { role, currentTerm, commitIndex, log };
}

const rafts = variants.filter(
  ({ lacks, isExtended, hasSlowDisk }) =>
    !isExtended && !hasSlowDisk && lacks !== 'replication' && lacks !== 'crashes',
);

it.each(shard(rafts))('the Raft $id does only what the ideal log allows', async ({ id }) => {
  const options = {
    scenario: turmoil,
    seed: 1,
    subject: await subjectWith(id),
    properties: [],
    record: true,
  };
  const log = idealLog();
  for (const event of play(options).recording?.events ?? []) {
    if (event.kind !== 'step') continue;
    explain(log, event, id);
    const replica = log.replica(event.server);
    // In a pre-vote, a follower may call itself a candidate before it begins a term.
    const isAsking = event.state.role === 'candidate' && replica.role === 'follower';
    const state = isAsking ? { ...event.state, role: replica.role } : event.state;
    const [ideal, real] = [visible(replica, replica.entries), visible(state, state.log)];
    if (!sameJson(ideal, real)) expect(ideal, `event ${event.n}`).toEqual(real);
  }
  expect(log.replicas.some(({ commitIndex }) => commitIndex > 0)).toBe(true);
});

it.each(shard(rafts.filter(({ lacks }) => lacks !== 'snapshots')))(
  'the Raft $id carries the reference service',
  async ({ id }) => {
    const raft = await subjectWith(id);
    expect(playOnThree({ subject: referenceWith(), raft }, 1, storm).text).toBe('');
  },
);

describe('a run on a Raft', () => {
  it('names the Raft if it breaks a rule, answers no command or commits nothing', async () => {
    const correct = await subjectWith(variants[0]?.id ?? '');
    const resultWith = (
      handler: 'clientRequest' | 'handleAppendEntriesResponse',
      effects: readonly Effect[] = [],
    ) => {
      const boot: Subject['boot'] = (server) => {
        const booted = correct.boot(server);
        return {
          ...booted,
          raft: { ...booted.raft, [handler]: (state: ServerState) => ({ state, effects }) },
        };
      };
      const subject = referenceWith();
      return playOnThree({ subject, raft: { ...correct, boot } }, 1, (world) => {
        world.take({
          does: 'call',
          client: 'c1',
          operation: { type: 'put', key: 'x', value: 'a' },
        });
        world.take({ does: 'heal' });
      });
    };
    expect(resultWith('clientRequest', [{ type: 'accepted', index: 9, term: 1 }])).toMatchObject({
      layer: 'raft',
      verdict: 'wrong',
    });
    expect(resultWith('clientRequest')).toMatchObject({
      layer: 'raft',
      verdict: 'no progress',
      text: expect.stringContaining('its leader neither accepts nor rejects a command'),
    });
    expect(resultWith('handleAppendEntriesResponse')).toMatchObject({
      layer: 'raft',
      verdict: 'no progress',
    });
  });
});
