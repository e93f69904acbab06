import { beforeEach, describe, expect, it } from 'vitest';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { judgedReference } from '../../explore/schedules.test-helper.ts';
import { keyOf } from '../../run/in-flight.ts';
import type { MessageOrigin, ScheduleStep } from '../../run/schedule.ts';
import { Game, scheduleFor } from './playground-state.ts';
import type { PlayRequest } from './protocol.ts';
import { TimedPlayer } from './timed-player.ts';

const reference = await judgedReference();

/** A game whose runner answers at once, with the reference. */
function newGame(): Game {
  let player: TimedPlayer | null = null;
  const send = (request: PlayRequest): void => {
    if (request.does === 'play') {
      const { steps, ...run } = request.schedule;
      player = new TimedPlayer(run, reference);
      for (const step of steps) player.take(step);
    }
    if (request.does === 'take') for (const step of request.steps) player?.take(step);
    if (request.does === 'pass') player?.pass(request.ms, request.held);
    if (player !== null) game.receive(player.report());
  };
  const game = new Game({ send, restart() {} });
  game.load({ name: '', code: '', sourceMap: '', insertions: [] });
  return game;
}

/** A cluster with a leader, a log, and messages in flight. */
function busyGame(): Game {
  const game = newGame();
  run(game, 500);
  const leader = leaderIn(game);
  for (const command of ['a', 'b']) {
    game.take({ does: 'clientRequest', server: leader, command });
    run(game, 60);
  }
  game.take({ does: 'clientRequest', server: leader, command: 'c' });
  return game;
}

function leaderIn({ events }: Game): ServerId {
  const won = events.value.find((one) => one.kind === 'step' && one.state.role === 'leader');
  if (won?.kind !== 'step') throw new Error('nobody won an election');
  return won.server;
}

type Action = Exclude<ScheduleStep['does'], 'say'> | 'hold' | 'new server' | 'new cluster';

/** Everything that the reader can do in the playground. */
const ACTIONS: Readonly<Record<Action, (game: Game, leader: ServerId, other: ServerId) => void>> = {
  deliver: (game) => game.take({ does: 'deliver', message: firstWaiting(game) }),
  lose: (game) => game.take({ does: 'lose', message: firstWaiting(game) }),
  electionTimeout: (game, _, server) => game.take({ does: 'electionTimeout', server }),
  heartbeatTimeout: (game, server) => game.take({ does: 'heartbeatTimeout', server }),
  crash: (game, server) => game.take({ does: 'crash', server }),
  restart: (game, server) => game.take({ does: 'restart', server }),
  partition: (game, server) => game.take({ does: 'partition', server }),
  clientRequest: (game, server) => game.take({ does: 'clientRequest', server, command: 'd' }),
  takeSnapshot: (game, server) => game.take({ does: 'takeSnapshot', server, behind: 0 }),
  changeServers: (game, server, other) =>
    game.take({ does: 'changeServers', server, servers: [server, other] }),
  hold: (game) => game.toggleHold(keyOf(firstWaiting(game))),
  'new server': (game) => game.addServer(),
  'new cluster': (game) => game.open(scheduleFor(5)),
};

function firstWaiting({ waiting }: Game): MessageOrigin {
  const [first] = waiting.value;
  if (first === undefined) throw new Error('no message is in flight');
  return first.origin;
}

/** Everything that an action can change. */
function situationOf({ schedule, events, waiting, held }: Game): unknown {
  return [schedule.value, events.value, waiting.value, held.value];
}

/** Lets virtual milliseconds pass. */
function run(game: Game, ms: number): void {
  game.isRunning.value = true;
  game.speed.value = 1;
  for (let passed = 0; passed < ms; passed++) game.pass(1);
}

describe('the playground', () => {
  let game: Game;
  beforeEach(() => {
    game = newGame();
  });

  it('goes back through a partition, one change at a time', () => {
    game.take({ does: 'electionTimeout', server: 's1' });
    game.take({ does: 'partition', server: 's1' });
    game.take({ does: 'electionTimeout', server: 's2' });
    expect([...game.isolated.value]).toEqual(['s1']);
    const texts = game.events.value.flatMap((event) => (event.kind === 'world' ? event.text : []));
    expect(texts).toEqual(['s1 can reach nobody']);
    const lengths = [game.events.value.length];
    while (game.canUndo.value) {
      game.undo();
      lengths.push(game.events.value.length);
    }
    // The request of s2 to s1 is lost in the step of its election timeout.
    expect(lengths).toEqual([7, 5, 4, 3]);
    expect(game.isolated.value.size).toBe(0);
  });

  it('starts a server that the leader can add', () => {
    run(game, 500);
    const server = leaderIn(game);
    game.take({ does: 'clientRequest', server, command: 'a' });
    run(game, 200);
    game.addServer();
    game.take({ does: 'changeServers', server, servers: ['s1', 's2', 's3', 's4'] });
    expect(game.waiting.value.map(({ message }) => message.to)).toContain('s4');
  });

  it('holds a message back until the reader lets it go', () => {
    game.take({ does: 'electionTimeout', server: 's1' });
    const [first, second] = game.waiting.value.map(({ origin }) => keyOf(origin));
    if (first === undefined) throw new Error('the candidate sent nothing');
    const isWaiting = (key: string | undefined) =>
      game.waiting.value.some(({ origin }) => keyOf(origin) === key);
    game.toggleHold(first);
    run(game, 100);
    expect([isWaiting(first), isWaiting(second)]).toEqual([true, false]);
    game.toggleHold(first);
    run(game, 100);
    expect(isWaiting(first)).toBe(false);
  });

  it.each(Object.entries(ACTIONS))('steps back after the action %s, and repeats it', (_, act) => {
    game = busyGame();
    const before = situationOf(game);
    const leader = leaderIn(game);
    act(game, leader, leader === 's1' ? 's2' : 's1');
    const after = situationOf(game);
    expect(after).not.toEqual(before);
    game.undo();
    expect(situationOf(game)).toEqual(before);
    game.redo();
    expect(situationOf(game)).toEqual(after);
  });

  it('goes back to an event before a new server, and forth again', () => {
    game.take({ does: 'electionTimeout', server: 's1' });
    game.take({ does: 'crash', server: 's2' });
    game.addServer();
    game.take({ does: 'electionTimeout', server: 's4' });
    const last = situationOf(game);
    // #1 to #4 are the starts.
    game.returnTo(5);
    expect(game.schedule.value.servers).toHaveLength(3);
    while (game.canRedo.value) game.redo();
    expect(situationOf(game)).toEqual(last);
  });

  it('goes back over many steps at once', () => {
    run(game, 500);
    let changes = 0;
    const stop = game.schedule.subscribe(() => changes++);
    game.returnTo(5);
    stop();
    expect(game.schedule.value.steps).toHaveLength(2);
    // The schedule at the start, without the steps, and with the same steps played again.
    expect(changes).toBe(3);
  });

  it('plays many steps in one frame if time is fast', () => {
    game.isRunning.value = true;
    game.speed.value = 50;
    game.pass(20);
    expect(game.now.value).toBe(1000);
    expect(game.schedule.value.steps.length).toBeGreaterThan(30);
    leaderIn(game);
  });
});

it('proposes another command with each click, also before the worker has responded', () => {
  const requests: PlayRequest[] = [];
  const game = new Game({ send: (request) => requests.push(request), restart() {} });
  game.propose('s1');
  game.propose('s1');
  expect(requests).toMatchObject([{ steps: [{ command: 'v1' }] }, { steps: [{ command: 'v2' }] }]);
});
