/** Checks the result of a handler against the contract, and freezes it. */

import type {
  ClientEffect,
  ServiceEffect,
  ServiceState,
} from '../../../skeleton/contract/service.ts';
import { isRecord } from '../../base/objects.ts';
import { given, integer, json, type WrongShape, wrong } from '../../sim/field.ts';
import { freezeChanges } from '../../sim/freeze.ts';

export type NodeEffect = ServiceEffect | ClientEffect;
export type NodeKind = 'service' | 'client';

const EFFECT_TYPES: Readonly<Record<NodeKind, readonly string[]>> = {
  service: ['send', 'setTimer', 'note', 'propose', 'snapshot'],
  client: ['send', 'setTimer', 'note', 'return', 'giveUp'],
};

/**
 * Checks and freezes the state that a handler has returned. Parts that it shares with `before` are skipped.
 *
 * @throws `WrongShape`
 */
export function checkNodeState(kind: NodeKind, state: unknown, before: unknown): void {
  if (kind === 'service') {
    if (!isRecord(state)) wrong('state', state, 'an object with replicated and lastApplied');
    given('state.replicated', state['replicated']);
    integer('state.lastApplied', state['lastApplied']);
  }
  freezeChanges('state', state, before);
}

/** The node that returned an effect, and its checked state. */
interface EffectSource {
  readonly kind: NodeKind;
  readonly id: string;
  readonly state: unknown;
}

/**
 * Checks and freezes one effect.
 *
 * @throws `WrongShape`, with a path inside the effect.
 */
export function checkNodeEffect(effect: NodeEffect, { kind, id, state }: EffectSource): void {
  if (Array.isArray(effect)) wrong('', effect, 'one effect. To insert a list, write `...list`');
  if (typeof effect !== 'object' || effect === null) wrong('', effect, 'an effect');
  const types = EFFECT_TYPES[kind];
  if (!types.includes(effect.type)) wrong('type', effect.type, `one of ${types.join(', ')}`);
  switch (effect.type) {
    case 'send':
      checkPacket(effect.packet, id);
      break;
    case 'setTimer':
      if (!Number.isFinite(effect.ms) || effect.ms < 1) wrong('ms', effect.ms, 'a number ≥ 1');
      break;
    case 'note':
      if (typeof effect.text !== 'string') wrong('text', effect.text, 'a string');
      break;
    case 'propose':
      given('command', effect.command);
      break;
    case 'return':
      given('output', effect.output);
      break;
    case 'snapshot':
      integer('index', effect.index);
      given('data', effect.data);
      // The data is large, and usually the replicated state, which is checked already. Skip what the two share.
      freezeChanges('', effect, { data: (state as ServiceState).replicated });
      return;
    case 'giveUp':
      break;
  }
  json('', effect);
}

function checkPacket(packet: unknown, sender: string): void {
  if (!isRecord(packet)) wrong('packet', packet, 'an object with from, to and body');
  const { from, to, body } = packet;
  if (from !== sender) wrong('packet.from', from, `${JSON.stringify(sender)}, the sender`);
  if (typeof to !== 'string') wrong('packet.to', to, 'the id of a server or a client');
  given('packet.body', body);
}

/**
 * Describes an invalid result. The text completes the sentence "service.apply on s1 …".
 *
 * @param effectAt - The index of the invalid effect, or -1 if the state is invalid.
 */
export function problemOf(error: WrongShape, effectAt: number): string {
  if (effectAt < 0) return `returned an invalid state: ${error.message}`;
  return `returned an invalid effect: ${error.within(`effects[${effectAt}]`).message}`;
}
