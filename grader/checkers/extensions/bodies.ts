/**
 * Validates the `Custom` messages of labs 2F and 2G. `contract/extensions.ts` reserves five names for them, such as
 * `PreVoteRequest`, and defines a body for each.
 */

import type { Bodies, Named } from '../../../skeleton/contract/extensions.ts';
import type { Custom, Message } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { nameOf } from '../../trace/server-name.ts';
import { HARMLESS } from '../harmless.ts';
import type { Property } from '../property.ts';

/** A test for each type of field, by the words that a report uses for that type. */
const KINDS = {
  'an integer ≥ 0': (value: unknown) => Number.isSafeInteger(value) && Number(value) >= 0,
  'true or false': (value: unknown) => typeof value === 'boolean',
  'a server name': (value: unknown) => typeof value === 'string',
  'an array of server names': (value: unknown) =>
    Array.isArray(value) && value.every((id) => typeof id === 'string'),
};

/** The fields of the body for each reserved name; `null` if the body must be `null`. */
const FIELDS = new Map<string, Readonly<Record<string, keyof typeof KINDS>> | null>([
  ['PreVoteRequest', { lastLogIndex: 'an integer ≥ 0', lastLogTerm: 'an integer ≥ 0' }],
  ['PreVoteResponse', { granted: 'true or false' }],
  ['TimeoutNow', null],
  ['TransferLeadership', { to: 'a server name' }],
  ['Reconfigure', { voters: 'an array of server names', learners: 'an array of server names' }],
]);

/** True for a well-formed message with this name. */
export function hasName<N extends keyof Bodies>(message: Message, name: N): message is Named<N> {
  return message.type === 'Custom' && message.name === name && problemOf(message) === null;
}

export function isReserved({ name }: Custom): boolean {
  return FIELDS.has(name);
}

/** Judges the sender, so that no report blames the receiver. A body may have further fields. */
export const wellFormedBodies: Property = {
  id: 'well-formed-bodies',
  sentence: 'A Custom message with a reserved name has the body that the contract gives it.',
  paper: 'the handout of lab 2F',
  ...HARMLESS.misleads,
  watch: () => (event) => {
    if (event.kind !== 'step') return null;
    for (const effect of event.effects) {
      if (effect.type !== 'send' || effect.message.type !== 'Custom') continue;
      const problem = problemOf(effect.message);
      if (problem !== null)
        return `${nameOf(event.server)} sent an invalid ${effect.message.name}: ${problem}`;
    }
    return null;
  },
};

/** Says what is wrong with a body. Returns `null` for a correct one, and for a name that is not reserved. */
function problemOf({ name, body }: Custom): string | null {
  const fields = FIELDS.get(name);
  if (fields === undefined) return null;
  if (fields === null) return body === null ? null : mismatch('body', body, 'null');
  if (typeof body !== 'object' || body === null) {
    return mismatch('body', body, `an object with ${Object.keys(fields).join(' and ')}`);
  }
  for (const [field, kind] of Object.entries(fields)) {
    const value: unknown = Reflect.get(body, field);
    if (!KINDS[kind](value)) return mismatch(`body.${field}`, value, kind);
  }
  return null;
}

function mismatch(path: string, value: unknown, right: string): string {
  const text = JSON.stringify(value) ?? 'missing';
  return `${path} is ${shortened(text, 40, { kept: 40 })}; it must be ${right}`;
}
