/** Explains why a call into a WebAssembly module has failed: it panicked, trapped, exited, or broke the protocol. */

/** A failed call. Its name completes "the handler on S1 …", as in `panics` or `exits with code 2`. */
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

export function protocolViolation(message: string): Abort {
  return new Abort('breaks the protocol', message);
}

/** Thrown through the module when it calls `proc_exit`. */
export class Exit extends Error {}

/** Many languages trap if the memory cannot grow. A trap with less than this many megabytes left counts as that. */
const LAST_MB = 64;

/** The messages that each language's runtime prints when it panics. The groups are the reason and its place. */
const PANICS = [
  // Go: `panic: <reason>` or `fatal error: <reason>`, and then a stack. The place is its first line that names a file
  // of the student, such as `raft/log.go:17`, and not one of `raft/contract/`.
  /^(?:fatal error|panic): (?<reason>.*)(?:[\s\S]*?^\traft\/(?!contract\/)(?<file>\S+):(?<line>\d+))?/m,
  // Rust before 1.73: `panicked at '<reason>', src/log.rs:17:5`
  / panicked at '(?<reason>[\s\S]*?)', (?<file>[^'\n]+):(?<line>\d+):\d+$/m,
  // Rust since 1.73: `panicked at src/log.rs:17:5:`, and the reason on the next lines.
  / panicked at (?<file>.+):(?<line>\d+):\d+:\n(?<reason>[\s\S]*?)\n?(?:\nnote: run with|\nstack backtrace:|$)/,
  // `assert` in C and C++: `Assertion failed: index > 0 (log.c: term_at: 17)`
  /(?<reason>Assertion failed: .*) \((?<file>[^(\n]+?): \S+: (?<line>\d+)\)$/m,
];

/** Explains an exit or a trap, with the help of what the module printed in that call. */
export function abortOf(
  error: unknown,
  {
    printed,
    memoryBytes,
    memoryMb,
  }: { readonly printed: string; readonly memoryBytes: number; readonly memoryMb: number },
): Abort {
  const message = error instanceof Error ? error.message : 'an exception';
  // V8 has the first of these messages, and Firefox the second.
  const isStackOverflow = /^(Maximum call stack size exceeded|too much recursion)/.test(message);
  if (isStackOverflow) {
    return new Abort('overflows its stack', 'a recursion does not end');
  }
  const panic = PANICS.map((pattern) => pattern.exec(printed)).find((found) => found !== null);
  const { reason, file, line } = panic?.groups ?? {};
  const where = file === undefined ? null : `${file}:${line}`;
  if (reason === 'out of memory' || memoryBytes > (memoryMb - LAST_MB) * 2 ** 20) {
    return new Abort('fills its memory', `a module has ${memoryMb} MB for all servers`, where);
  }
  if (reason !== undefined) return new Abort('panics', reason, where);
  const lastLine = printed.trimEnd().split('\n').at(-1);
  if (error instanceof Exit) return new Abort(error.message, lastLine || 'it printed no reason');
  return new Abort('traps', lastLine ? `${message}, after it printed: ${lastLine}` : message);
}
