/**
 * One instance of a module, and the host's functions for it. It has a counter as its clock, random bytes from a seed,
 * and no files. Everything that it does is checked, because a module may be hostile.
 */
import { Abort, abortOf, breach, Exit } from './abort.ts';
import { type HostFunctions, type Instantiate, WASI, type WasmExports } from './module.ts';

/** The maximum length of a reply, and of the output of one call, in bytes. */
const BYTES_MAX = 16_000_000;
/** The length of the output of one call that is shown, in bytes. */
const SHOWN_MAX = 100_000;
/** WASI's error for a file descriptor that is not open. */
const BADF = 8;

export interface InstanceOptions {
  readonly instantiate: Instantiate;
  /** Decides the random bytes, from which languages take the order of their maps. */
  readonly seed: number;
}

export class WasmInstance {
  readonly #exports: WasmExports;
  #memory = Buffer.alloc(0);
  #line = '';
  #reply: string | null = null;
  #random: () => number = () => 0;
  #clock = 0n;
  #seed: number;
  #printedBytes = 0;
  /** The standard output and the standard error of the last call. */
  printed = '';

  /** @throws {@link Abort} */
  constructor({ instantiate, seed }: InstanceOptions) {
    this.#seed = seed;
    try {
      this.#exports = instantiate({ raft: this.#own(), [WASI]: this.#wasi() }, () => BADF);
      this.#exports._initialize?.();
    } catch (error) {
      throw this.#abortOf(error);
    }
  }

  /**
   * Sends a line, and returns the reply.
   *
   * @throws {@link Abort}. The instance is then broken.
   */
  ask(slot: number, line: string, random: () => number): string {
    this.#line = line;
    this.#random = random;
    this.#reply = null;
    this.#printedBytes = 0;
    this.printed = '';
    try {
      this.#exports.step(slot, Buffer.byteLength(line));
    } catch (error) {
      throw this.#abortOf(error);
    }
    if (this.#reply === null) throw breach('`step` returned without a call of `output`');
    return this.#reply;
  }

  #own(): HostFunctions {
    return {
      input: (to: number) => {
        this.#bytes(to, Buffer.byteLength(this.#line)).write(this.#line, to);
      },
      output: (from: number, length: number) => {
        if (length > BYTES_MAX) throw breach(`its reply has more than ${BYTES_MAX / 1e6} MB`);
        this.#reply = this.#bytes(from, length).toString('utf8', from, from + length);
      },
      random: () => this.#random(),
    };
  }

  #wasi(): HostFunctions {
    const none = (count: number, size: number): number => this.#put(count, 0) + this.#put(size, 0);
    return {
      args_sizes_get: none,
      environ_sizes_get: none,
      args_get: () => 0,
      environ_get: () => 0,
      sched_yield: () => 0,
      poll_oneoff: (_from: number, _to: number, _count: number, events: number) =>
        this.#put(events, 0),
      clock_time_get: (_clock: number, _precision: bigint, to: number) => {
        this.#clock += 1_000n;
        this.#bytes(to, 8).writeBigUInt64LE(this.#clock, to);
        return 0;
      },
      random_get: (to: number, length: number) => {
        const memory = this.#bytes(to, length);
        for (let at = to; at < to + length; at++) {
          this.#seed = (Math.imul(this.#seed, 1_664_525) + 1_013_904_223) | 0;
          memory[at] = this.#seed >>> 24;
        }
        return 0;
      },
      fd_write: (file: number, parts: number, count: number, written: number) =>
        file === 1 || file === 2 ? this.#put(written, this.#print(parts, count)) : BADF,
      proc_exit: (code: number) => {
        throw new Exit(`exits with code ${code}`);
      },
    };
  }

  /** Returns the number of bytes in the parts, which are pairs of a pointer and a length. */
  #print(parts: number, count: number): number {
    const before = this.#printedBytes;
    for (let at = parts; at < parts + count * 8; at += 8) {
      const memory = this.#bytes(at, 8);
      const [from, length] = [memory.readUInt32LE(at), memory.readUInt32LE(at + 4)];
      const shown = Math.max(Math.min(length, SHOWN_MAX - this.#printedBytes), 0);
      this.printed += this.#bytes(from, length).toString('utf8', from, from + shown);
      this.#printedBytes += length;
      if (this.#printedBytes > BYTES_MAX) {
        throw new Abort(
          'floods its output',
          `it prints more than ${BYTES_MAX / 1e6} MB in one call`,
        );
      }
    }
    return this.#printedBytes - before;
  }

  #put(at: number, value: number): 0 {
    this.#bytes(at, 4).writeUInt32LE(value, at);
    return 0;
  }

  /** Returns the whole memory, if it contains this range. */
  #bytes(at: number, length: number): Buffer {
    // A memory that grows leaves the old buffer empty. A start function runs before the exports are known.
    if (this.#memory.length === 0 && this.#exports)
      this.#memory = Buffer.from(this.#exports.memory.buffer);
    if (at >= 0 && length >= 0 && at + length <= this.#memory.length) return this.#memory;
    throw breach(`it names ${length} bytes at ${at}, outside its memory`);
  }

  #abortOf(error: unknown): Abort {
    if (error instanceof Abort) return error;
    const { printed } = this;
    // The stacks that follow have addresses, which depend on earlier calls.
    this.printed = printed.replace(/^(?:runtime|fatal error|panic): [\s\S]*/m, '');
    return abortOf(error, { printed, memoryBytes: this.#exports?.memory.buffer.byteLength ?? 0 });
  }
}
