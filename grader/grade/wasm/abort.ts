/** The error of a call in which a module did not return a step. */
import { MEMORY_MB } from './module.ts';

/** Its name completes "the handler on S1 …", as in `panics` or `exits with code 2`. */
export class Abort extends Error {
  /** The place in the source, such as `log.go:17`. */
  readonly where: string | null;

  constructor(name: string, message: string, where: string | null = null) {
    super(message.slice(0, MESSAGE_MAX));
    this.name = name;
    this.where = where?.slice(0, MESSAGE_MAX) || null;
  }
}

const MESSAGE_MAX = 2_000;

export function breach(message: string): Abort {
  return new Abort('breaks the protocol', message);
}

/** Thrown through the module when it calls `proc_exit`. */
export class Exit extends Error {}

/** Many languages trap if the memory cannot grow. A trap with this much memory counts as that. */
const NEARLY_FULL = (MEMORY_MB - 64) * 2 ** 20;

/** Explains an exit or a trap, with the help of what the module printed in that call. */
export function abortOf(
  error: unknown,
  { printed, memoryBytes }: { readonly printed: string; readonly memoryBytes: number },
): Abort {
  const message = error instanceof Error ? error.message : 'an exception';
  if (message === 'Maximum call stack size exceeded') {
    return new Abort('overflows its stack', 'a recursion does not end');
  }
  // The runtime of Go prints a reason that no code can recover from, and then a stack.
  const [, reason, stack = ''] = /^(?:fatal error|panic): (.*)([\s\S]*)/m.exec(printed) ?? [];
  const [, where = null] = /^\traft\/(?!contract\/)(\S+:\d+)/m.exec(stack) ?? [];
  if (reason === 'out of memory' || memoryBytes > NEARLY_FULL) {
    return new Abort('fills its memory', `a module has ${MEMORY_MB} MB for all servers`, where);
  }
  if (reason !== undefined) return new Abort('panics', reason, where);
  const lastLine = printed.trimEnd().split('\n').at(-1);
  if (error instanceof Exit) return new Abort(error.message, lastLine || 'it printed no reason');
  return new Abort('traps', lastLine ? `${message}, after it printed: ${lastLine}` : message);
}
