/**
 * A short constructor for each effect of a service or a client.
 *
 * @module
 */
import type { Environment, Json } from '../contract/index.ts';
import type { ClientEffect, CommonEffect, ServiceEffect } from '../contract/service.ts';
import type { Body } from './packets.ts';

/** Sends a packet to a server or a client. */
export function sendPacket(to: string, body: Body, env: Environment): CommonEffect {
  return { type: 'send', packet: { from: env.id, to, body } };
}

/** Arms the only timer, and replaces its earlier setting. */
export function armTimer(ms: number): CommonEffect {
  return { type: 'setTimer', ms };
}

/** Asks this server's Raft to append a command to the log. */
export function propose(command: Json): ServiceEffect {
  return { type: 'propose', command };
}

/** Gives Raft the replicated state at `index`, so that it can discard the log up to there. */
export function saveSnapshot(index: number, data: Json): ServiceEffect {
  return { type: 'snapshot', index, data };
}

/** Ends the client's open operation with its output. */
export function returnOutput(output: Json): ClientEffect {
  return { type: 'return', output };
}

/** Ends the client's open operation with an unknown outcome. */
export function giveUp(): ClientEffect {
  return { type: 'giveUp' };
}
