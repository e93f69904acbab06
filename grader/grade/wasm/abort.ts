/** The error of a call in which a module did not return a step. */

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
