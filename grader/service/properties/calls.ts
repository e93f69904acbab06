/** The rules for the end of a call. A client ends its open call with the effect `return` or `giveUp`. */
import type { ClientEffect } from '../../../skeleton/contract/service.ts';
import { HARMLESS } from '../../checkers/harmless.ts';
import { type Fault, harmless } from '../../checkers/property.ts';
import { sameJson } from '../../trace/json.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { ServiceProperty } from './property.ts';

export const oneReturn: ServiceProperty = {
  id: 'one-return',
  sentence: 'Each call returns at most once.',
  paper: '§8',
  caps: true,
  reason: 'The caller gets two different results for one operation, or a result for none.',
  harmless: {
    id: 'ends-only-open-calls',
    sentence: 'A client neither repeats the output of a call that has ended, nor gives it up.',
    paper: '§8',
    ...HARMLESS.misleads,
  },
  watch() {
    const open = new Set<string>();
    /** For each client, the effect that ended its last call, and the number of that event. */
    const ends = new Map<string, { readonly effect: ClientEffect; readonly since: number }>();
    return {
      client({ n, node, input, effects }) {
        if (input.type === 'call') open.add(node);
        let harmlessFault: Fault | null = null;
        for (const effect of effects) {
          if (effect.type !== 'return' && effect.type !== 'giveUp') continue;
          const wasOpen = open.delete(node);
          if (wasOpen) {
            ends.set(node, { effect, since: n });
            continue;
          }
          const verb = effect.type === 'return' ? 'returns' : 'gives up';
          const text = `${nameOf(node)} ${verb}, but it has no open call`;
          const { effect: last, since = n } = ends.get(node) ?? {};
          // A new output is unsafe. To repeat the last one, or to give up, is harmless.
          const isNewOutput = effect.type === 'return' && !sameJson(effect, last);
          if (isNewOutput) return { text, since };
          harmlessFault ??= harmless(text);
        }
        return harmlessFault;
      },
    };
  },
};

export const givesUpOnlyIfEvicted: ServiceProperty = {
  id: 'gives-up-only-if-evicted',
  sentence: 'A client gives up only if its session was evicted to make room for another.',
  paper: 'dissertation §6.3',
  ...HARMLESS.stalls,
  watch({ limits }) {
    let clients = 0;
    return {
      client({ node, input, effects }) {
        if (input.type === 'start') clients++;
        const mayBeEvicted = clients > limits.sessions;
        if (mayBeEvicted || !effects.some(({ type }) => type === 'giveUp')) return null;
        return `${nameOf(node)} gives up, but env.limits.sessions has room for every client so far`;
      },
    };
  },
};
