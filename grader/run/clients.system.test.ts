/**
 * Clients of the key-value store on the reference, on Rafts that answer too early, and on a store without sessions.
 * Only the clients' answers are checked.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { isRequest, kv } from '../../labs/kv.ts';
import { Clients, type KvCall } from '../../labs/shared/store/clients.ts';
import { linearizable } from '../../labs/shared/store/linearizable.ts';
import type { Json, Raft } from '../../skeleton/contract/index.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { play } from './play.ts';
import type { Scenario, ServicePlan, World } from './scenario.ts';
import type { Subject } from './subject.ts';
import type { RunResult } from './verdict.ts';

const SEEDS = 12;
/** Longer than the longest delay below. */
const ALL_ARRIVED = 1_000;

let reference: Subject;
beforeAll(async () => {
  ({ subject: reference } = await loadSubmission('reference'));
});

interface Shown {
  history: readonly KvCall[];
  /** The number of requests that are in the log more than once. */
  copies: number;
}

/**
 * Links lose, duplicate and delay messages, and leaders crash or are partitioned, while clients send requests. At the
 * end everything works.
 */
function storm(shown: Shown, stepsMax?: number): Pick<Scenario, 'play' | 'setup'> {
  return {
    setup: (random) => ({
      servers: random.shuffle(['s1', 's2', 's3', 's4', 's5']),
      weather: { loss: 0.1, duplicate: 0.1, late: 0.05, lateDelay: [50, 800] },
    }),
    play(world) {
      const keys = ['x', 'y'];
      const clients = new Clients(world, { clients: 5, keys, pause: [0, 60] });
      for (let round = 1; round <= 10; round += 1) {
        clients.run(world.random.int(50, 500));
        mischief(world);
      }
      world.network.heal();
      world.network.weather({ loss: 0, late: 0 });
      for (const server of downServers(world)) world.restart(server);
      clients.run(ALL_ARRIVED);
      clients.finish();
      shown.history = clients.history;
      shown.copies = copiesIn(world);
      linearizable(world, clients.history, stepsMax);
    },
  };
}

function mischief(world: World): void {
  const { random, network } = world;
  const leader = world.leader();
  if (leader !== undefined && random.chance(0.6)) {
    if (random.chance(0.5)) world.crash(leader);
    else network.isolate(leader);
  }
  if (downServers(world).length > 1) for (const server of downServers(world)) world.restart(server);
  if (random.chance(0.4)) network.heal();
}

function downServers(world: World): string[] {
  return world.servers.filter((server) => !world.isUp(server));
}

function copiesIn(world: World): number {
  const [server = ''] = world.servers;
  const commands = world.applied(server).flatMap(({ payload }) => {
    const isKv = payload.kind === 'command' && isRequest(payload.command);
    return isKv ? [JSON.stringify(payload.command)] : [];
  });
  return commands.length - new Set(commands).size;
}

interface Options {
  readonly service?: ServicePlan;
  readonly stepsMax?: number;
}

/** Plays one seed without properties, so that only the answers of clients can be wrong. */
function run(subject: Subject, seed: number, options: Options = {}): RunResult & Shown {
  const shown: Shown = { history: [], copies: 0 };
  const { service = { machine: kv }, stepsMax } = options;
  const { setup, play: act } = storm(shown, stepsMax);
  const scenario: Scenario = {
    id: '2C.kv',
    name: 'storm',
    title: '',
    story: '',
    kind: 'safety',
    points: 1,
    seeds: SEEDS,
    sometimes: ['elected', 'committed', 'applied', 'lost', 'duplicated'],
    setup: (random, seed) => ({ ...setup(random, seed), service }),
    play: act,
  };
  return { ...play({ scenario, seed, subject, properties: [] }), ...shown };
}

function runs(subject: Subject, options: Options = {}): (RunResult & Shown)[] {
  return Array.from({ length: SEEDS }, (_, at) => run(subject, at + 1, options));
}

/** The reference with a change in its answers to clients. */
function withClientRequest(change: (raft: Raft) => Raft['clientRequest']): Subject {
  return {
    boot() {
      const booted = reference.boot(0);
      return { ...booted, raft: { ...booted.raft, clientRequest: change(booted.raft) } };
    },
    explain: (thrown) => reference.explain(thrown),
  };
}

/** A leader that applies some commands and answers as soon as they are in its log. */
function tooEarly(which: (command: Json) => boolean): Subject {
  return withClientRequest((raft) => (state, command, env) => {
    const step = raft.clientRequest(state, command, env);
    const accepted = step.effects.find((effect) => effect.type === 'accepted');
    if (accepted?.type !== 'accepted' || !which(command)) return step;
    const { index, term } = accepted;
    const entry = { term, payload: { kind: 'command', command } } as const;
    return { ...step, effects: [...step.effects, { type: 'apply', index, entry }] };
  });
}

describe('the reference', () => {
  it('keeps every history linearizable despite crashes, partitions and repeated requests', () => {
    const all = runs(reference);
    expect(all.map(({ verdict, text }) => `${verdict}${text}`)).toEqual(all.map(() => 'passed'));
    const answered = all.map(
      ({ history }) => history.filter(({ answer }) => answer !== null).length,
    );
    expect(Math.min(...answered)).toBeGreaterThan(30);
    expect(all.reduce((sum, { copies }) => sum + copies, 0)).toBeGreaterThan(SEEDS);
  });

  it('plays the same history for the same seed', () => {
    expect(run(reference, 3).history).toEqual(run(reference, 3).history);
  });
});

describe('clients notice', () => {
  const caught = (subject: Subject, options: Options = {}) => {
    const wrong = runs(subject, options).filter(({ verdict }) => verdict === 'wrong');
    expect(new Set(wrong.map(({ rule }) => rule?.id))).toEqual(new Set(['linearizability']));
    return wrong;
  };

  it('a deposed leader that still answers reads', () => {
    const reads = (command: Json) => isRequest(command) && command.type === 'read';
    const wrong = caught(tooEarly(reads));
    expect(wrong[0]?.text).toMatch(/sent get [xy] at .* and got .* This reply fits no order/);
  });

  it('a leader that answers before an entry is committed', () => {
    caught(tooEarly(() => true));
  });

  it('a store that executes a repeated request again', () => {
    const forgetful: ServicePlan = {
      machine: {
        initial: kv.initial,
        apply(state, command) {
          // Each session forgets the number of its last write.
          const forget = (name: string, value: Json): Json => (name === 'number' ? 0 : value);
          return kv.apply(JSON.parse(JSON.stringify(state), forget), command);
        },
      },
    };
    caught(reference, { service: forgetful });
  });
});

describe('a history that is too hard to check', () => {
  it('is inconclusive: it has neither passed nor broken a rule', () => {
    const { verdict, rule, text } = run(reference, 1, { stepsMax: 5 });
    expect({ verdict, rule }).toEqual({ verdict: 'inconclusive', rule: null });
    expect(text).toMatch(/takes more than 5 steps/);
  });
});
