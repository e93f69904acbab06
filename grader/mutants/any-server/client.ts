/**
 * The client. Any server serves it, so it hears no "not the leader": after a silence, it asks the next server.
 *
 * @module
 */
import type { Environment, ServerId } from '../../../skeleton/contract/index.ts';
import type { Client, ClientStep, Operation } from '../../../skeleton/contract/service.ts';
import { type AnyRequest, type OutcomePacket, send } from './packets.ts';

/** The pause before a retry doubles from the first value to the second. */
const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 1000;

type ClientState = {
  readonly operation: Operation | null;
  readonly number: number;
  readonly session: number | null;
  /** The server to ask, as a position in `env.servers`. */
  readonly position: number;
  readonly pauseMs: number;
};

export const client: Client<ClientState> = {
  start(env) {
    const position = Math.floor(env.random() * env.servers.length);
    const state = { operation: null, number: 0, session: null, position, pauseMs: FIRST_PAUSE_MS };
    return { state, effects: [] };
  },

  call: (s, operation, env) => begin({ ...s, operation }, env),

  timeout(s, env) {
    if (s.operation === null) return { state: s, effects: [] };
    const position = (s.position + 1) % env.servers.length;
    return ask({ ...s, position, pauseMs: Math.min(2 * s.pauseMs, LONGEST_PAUSE_MS) }, env);
  },

  receive(before, packet, env) {
    const { number, outcome, leaderId } = packet.body as OutcomePacket;
    if (before.operation === null || number !== before.number)
      return { state: before, effects: [] };
    const s = { ...before, position: env.servers.indexOf(leaderId ?? packet.from) };
    switch (outcome.type) {
      case 'registered':
        return begin({ ...s, session: outcome.session }, env);
      case 'expired':
        return { state: { ...s, operation: null, session: null }, effects: [{ type: 'giveUp' }] };
      case 'done':
        return {
          state: { ...s, operation: null },
          effects: [{ type: 'return', output: outcome.output }],
        };
    }
  },
};

/** Sends a request with a new number. */
function begin(s: ClientState, env: Environment): ClientStep<ClientState> {
  return ask({ ...s, number: s.number + 1, pauseMs: FIRST_PAUSE_MS }, env);
}

function ask(s: ClientState, env: Environment): ClientStep<ClientState> {
  const server = env.servers[s.position] as ServerId;
  return {
    state: s,
    effects: [send(server, requestOf(s, env), env), { type: 'setTimer', ms: s.pauseMs }],
  };
}

function requestOf({ operation, number, session }: ClientState, env: Environment): AnyRequest {
  const name = { client: env.id, number };
  if (operation?.type === 'get') return { type: 'read', ...name, key: operation.key };
  if (operation === null || session === null) return { type: 'register', ...name };
  return { type: 'write', ...name, session, operation };
}
