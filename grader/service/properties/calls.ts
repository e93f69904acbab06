/** The rules for the end of a call. */
import { HARMLESS } from '../../checkers/harmless.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { ServiceProperty } from './property.ts';

export const oneReturn: ServiceProperty = {
  id: 'one-return',
  sentence: 'Each call returns at most once.',
  paper: '§8',
  caps: true,
  watch() {
    const open = new Set<string>();
    const endedAt = new Map<string, number>();
    return {
      client({ n, node, input, effects }) {
        if (input.type === 'call') open.add(node);
        for (const { type } of effects) {
          if (type !== 'return' && type !== 'giveUp') continue;
          if (!open.delete(node)) {
            const verb = type === 'return' ? 'returns' : 'gives up';
            const text = `${nameOf(node)} ${verb}, but it has no open call`;
            return { text, since: endedAt.get(node) ?? n };
          }
          endedAt.set(node, n);
        }
        return null;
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
        if (clients > limits.sessions || !effects.some(({ type }) => type === 'giveUp'))
          return null;
        return `${nameOf(node)} gives up, but env.limits.sessions has room for every client so far`;
      },
    };
  },
};
