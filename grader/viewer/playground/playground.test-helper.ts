import type { Judged } from '../../run/search/player.ts';
import { PlaygroundState } from './playground-state.ts';
import type { PlayRequest } from './protocol.ts';
import { TimedPlayer } from './timed-player.ts';

/** A playground whose runner answers at once. */
export function playgroundOn(raft: Judged): PlaygroundState {
  let player: TimedPlayer | null = null;
  const send = (request: PlayRequest): void => {
    if (request.does === 'play') player = TimedPlayer.replay(request.schedule, raft);
    if (request.does === 'take') for (const step of request.steps) player?.take(step);
    if (request.does === 'pass') player?.pass(request.ms, request.held);
    if (player !== null) playground.receive(player.report());
  };
  const playground = new PlaygroundState({ send, restart() {} });
  playground.load({ name: '', code: '', sourceMap: '', insertions: [] });
  return playground;
}
