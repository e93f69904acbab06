/** A server without a timer never acts again on its own. The cluster stalls as soon as it needs that server to lead. */

import type { Effect, TimerName } from '../../../skeleton/contract/index.ts';
import type { Input } from '../../trace/event.ts';
import { lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { votersOf } from '../../trace/voters.ts';
import { HARMLESS } from '../harmless.ts';
import type { Property } from '../property.ts';
import { configurationAt, perServer } from '../servers.ts';

/** Either timer will do, and a server that is alone or outside its configuration needs none. */
export const keepsATimer: Property = {
  id: 'keeps-a-timer',
  sentence: 'A member of a cluster always has a timer, so that it can act when it hears nothing.',
  paper: '§5.2',
  ...HARMLESS.unsettles,
  unspecified: 'has no timers',
  watch({ initial, puppets }) {
    const timersOf = perServer(() => ({ election: false, heartbeat: false }));
    return (event) => {
      if (event.kind !== 'step') return null;
      const { server, state, input, effects, crashed } = event;
      const armed = timersOf(server);
      updateTimers(armed, input, effects);
      if (armed.election || armed.heartbeat || crashed) return null;
      const configuration = configurationAt(state, lastIndex(state), initial);
      const voters = votersOf(configuration, { puppets }).flat();
      if (voters.length === 1 || !voters.includes(server)) return null;
      const timer = state.role === 'leader' ? 'heartbeat' : 'election';
      return `${nameOf(server)} is ${state.role} in term ${state.currentTerm} and has no timer. It needs its ${timer} timer.`;
    };
  },
};

/** Follows one step: a timeout or a restart disarms timers, and then the effects arm or cancel them. */
function updateTimers(
  armed: Record<TimerName, boolean>,
  { type }: Input,
  effects: readonly Effect[],
): void {
  if (type === 'restart' || type === 'electionTimeout') armed.election = false;
  if (type === 'restart' || type === 'heartbeatTimeout') armed.heartbeat = false;
  for (const effect of effects) {
    if (effect.type === 'setTimer') armed[effect.timer] = true;
    else if (effect.type === 'cancelTimer') armed[effect.timer] = false;
  }
}
