/**
 * The operating system as a WebAssembly module sees it: the system calls of WASI preview 1, for one instance.
 *
 * Every run must be repeatable. So the clock is a counter, the random bytes come from a seed, and there are no files.
 * The numbers and the layouts are those of `wasi/api.h` in wasi-libc.
 */
import { Exit } from './abort.ts';
import type { WasmMemory } from './memory.ts';
import type { HostFunctions } from './module.ts';

const ERRNO = { badf: 8, inval: 28, nosys: 52, notsock: 57, notcapable: 76 } as const;
const RIGHT = { read: 1n << 1n, write: 1n << 6n, filestat: 1n << 21n, poll: 1n << 27n } as const;
const EVENT = { clock: 0, read: 1, write: 2 } as const;
/** A character device without the right to seek is a terminal. C flushes each line only to a terminal. */
const CHARACTER_DEVICE = 2n;
/** Real time, monotonic time, and the processor time of the process and of the thread. */
const CLOCKS = [0, 1, 2, 3];
/** The nanoseconds that pass whenever the module reads a clock. */
const TICK = 1_000n;
/** The sizes of the structures that `poll_oneoff` reads and writes. */
const [SUBSCRIPTION_BYTES, EVENT_BYTES] = [48, 32];
/** The offset of each field in a subscription. `id` is a descriptor or a clock; only a clock has the last two. */
const SUBSCRIPTION = { userdata: 0, type: 8, id: 16, timeout: 24, flags: 40 } as const;
/** The byte order of WebAssembly, as an argument for a `DataView`. */
const LITTLE_ENDIAN = true;

interface WasiEvent {
  readonly userdata: bigint;
  readonly type: number;
  readonly errno: number;
  readonly due: bigint;
}

export class Wasi {
  readonly #memory: WasmMemory;
  readonly #print: (bytes: Uint8Array) => void;
  /** The rights of the open descriptors: an empty input, the output and the error. */
  readonly #rights = new Map(
    [RIGHT.read, RIGHT.write, RIGHT.write].map((access, fd) => [
      fd,
      access | RIGHT.filestat | RIGHT.poll,
    ]),
  );
  #now = 0n;
  #seed: number;

  constructor(memory: WasmMemory, seed: number, print: (bytes: Uint8Array) => void) {
    this.#memory = memory;
    this.#seed = seed;
    this.#print = print;
  }

  /** Returns the function for an import. A system call that is not implemented here returns a fitting error number. */
  functionOf(name: string): HostFunctions[string] {
    const known = Object.hasOwn(this.#functions, name) ? this.#functions[name] : undefined;
    if (known !== undefined) return known;
    const takesDescriptor = /^(fd|path|sock)_/.test(name);
    if (!takesDescriptor) return () => ERRNO.nosys;
    const errno = name.startsWith('sock_') ? ERRNO.notsock : ERRNO.notcapable;
    return (fd: number) => this.#denial(fd) || errno;
  }

  /**
   * The system calls. Each returns 0 or an error number, and writes its results to addresses in the module's memory.
   * The helpers also return 0 on success, so `a() || b()` stops at the first error.
   */
  readonly #functions: HostFunctions = {
    args_sizes_get: (count: number, size: number) => this.#put(count, 0) || this.#put(size, 0),
    environ_sizes_get: (count: number, size: number) => this.#put(count, 0) || this.#put(size, 0),
    args_get: () => 0,
    environ_get: () => 0,
    sched_yield: () => 0,
    proc_exit: (code: number) => {
      throw new Exit(`exits with code ${code}`);
    },
    clock_res_get: (clock: number, to: number) =>
      CLOCKS.includes(clock) ? this.#putWords(to, TICK) : ERRNO.inval,
    clock_time_get: (clock: number, _precision: bigint, to: number) => {
      if (!CLOCKS.includes(clock)) return ERRNO.inval;
      this.#now += TICK;
      this.#memory.view(to, 8).setBigUint64(to, this.#now, LITTLE_ENDIAN);
      return 0;
    },
    poll_oneoff: (from: number, to: number, count: number, stored: number) =>
      count === 0 ? ERRNO.inval : this.#put(stored, this.#poll(from, to, count)),
    random_get: (to: number, length: number) => {
      const bytes = this.#memory.bytes(to, length);
      for (let at = 0; at < length; at++) {
        // A linear congruential generator.
        this.#seed = (Math.imul(this.#seed, 1_664_525) + 1_013_904_223) | 0;
        bytes[at] = this.#seed >>> 24;
      }
      return 0;
    },
    fd_read: (fd: number, _parts: number, _count: number, read: number) =>
      this.#denial(fd, RIGHT.read) || this.#put(read, 0),
    fd_write: (fd: number, parts: number, count: number, written: number) =>
      this.#denial(fd, RIGHT.write) || this.#put(written, this.#write(parts, count)),
    // The words are the type of the file, its rights, and the rights that it passes on.
    fd_fdstat_get: (fd: number, to: number) =>
      this.#denial(fd) || this.#putWords(to, CHARACTER_DEVICE, this.#rights.get(fd) ?? 0n, 0n),
    fd_fdstat_set_rights: (fd: number, rights: bigint, inherited: bigint) =>
      this.#denial(fd, rights) || (inherited === 0n ? this.#open(fd, rights) : ERRNO.notcapable),
    // The words are the device, the inode, the type, the number of links, the size, and three times.
    fd_filestat_get: (fd: number, to: number) =>
      this.#denial(fd, RIGHT.filestat) ||
      this.#putWords(to, 0n, 0n, CHARACTER_DEVICE, 1n, 0n, 0n, 0n, 0n),
    fd_close: (fd: number) => this.#close(fd),
    fd_renumber: (fd: number, to: number) => {
      const rights = this.#rights.get(fd) ?? 0n;
      return this.#denial(to) || this.#close(fd) || this.#open(to, rights);
    },
    fd_prestat_get: () => ERRNO.badf,
    fd_prestat_dir_name: () => ERRNO.badf,
    path_symlink: (_target: number, _length: number, fd: number) =>
      this.#denial(fd) || ERRNO.notcapable,
  };

  /** Returns 0 if the descriptor is open and has these rights, and otherwise the error number. */
  #denial(fd: number, needed = 0n): number {
    const rights = this.#rights.get(fd);
    if (rights === undefined) return ERRNO.badf;
    return (rights & needed) === needed ? 0 : ERRNO.notcapable;
  }

  #open(fd: number, rights: bigint): 0 {
    this.#rights.set(fd, rights);
    return 0;
  }

  #close(fd: number): number {
    return this.#rights.delete(fd) ? 0 : ERRNO.badf;
  }

  /** Prints the parts, which are pairs of a pointer and a length. Returns the number of bytes. */
  #write(parts: number, count: number): number {
    const view = this.#memory.view(parts, count * 8);
    let total = 0;
    for (let at = parts; at < parts + count * 8; at += 8) {
      const pointer = view.getUint32(at, LITTLE_ENDIAN);
      const length = view.getUint32(at + 4, LITTLE_ENDIAN);
      const bytes = this.#memory.bytes(pointer, length);
      this.#print(bytes);
      total += bytes.length;
    }
    return total;
  }

  /**
   * Implements `poll_oneoff`, with which a module sleeps. Each "subscription" at `from` is something to wait for. The
   * clock jumps to the earliest one. Writes the events that are due then to `to`, and returns their number.
   */
  #poll(from: number, to: number, count: number): number {
    let earliest = this.#eventOf(from).due;
    for (let at = 1; at < count; at++) {
      const { due } = this.#eventOf(from + at * SUBSCRIPTION_BYTES);
      if (due < earliest) earliest = due;
    }
    let stored = 0;
    for (let at = 0; at < count; at++) {
      const { userdata, errno, type, due } = this.#eventOf(from + at * SUBSCRIPTION_BYTES);
      if (due > earliest) continue;
      // An event's second word has the error number in its lowest 16 bits, and then the type.
      const errnoAndType = BigInt(errno | (type << 16));
      this.#putWords(to + stored * EVENT_BYTES, userdata, errnoAndType, 0n, 0n);
      stored++;
    }
    this.#now = earliest;
    return stored;
  }

  /** The event for the subscription at this address. A descriptor is always ready. */
  #eventOf(at: number): WasiEvent {
    const view = this.#memory.view(at, SUBSCRIPTION_BYTES);
    const type = view.getUint8(at + SUBSCRIPTION.type);
    const id = view.getUint32(at + SUBSCRIPTION.id, LITTLE_ENDIAN);
    const userdata = view.getBigUint64(at + SUBSCRIPTION.userdata, LITTLE_ENDIAN);
    const event = { userdata, type, errno: 0, due: this.#now };
    if (type === EVENT.read) return { ...event, errno: this.#denial(id, RIGHT.poll | RIGHT.read) };
    if (type === EVENT.write)
      return { ...event, errno: this.#denial(id, RIGHT.poll | RIGHT.write) };
    if (type !== EVENT.clock || !CLOCKS.includes(id)) return { ...event, errno: ERRNO.inval };
    // The lowest flag says that the timeout is a point in time, and not a duration.
    const isAbsolute = view.getUint8(at + SUBSCRIPTION.flags) % 2 === 1;
    const timeout = view.getBigUint64(at + SUBSCRIPTION.timeout, LITTLE_ENDIAN);
    const due = isAbsolute ? timeout : this.#now + timeout;
    return due > this.#now ? { ...event, due } : event;
  }

  /** Writes a number of 32 bits. */
  #put(at: number, value: number): 0 {
    this.#memory.view(at, 4).setUint32(at, value, LITTLE_ENDIAN);
    return 0;
  }

  /** Writes a structure as words of 64 bits. */
  #putWords(at: number, ...words: readonly bigint[]): 0 {
    const view = this.#memory.view(at, words.length * 8);
    for (const [index, word] of words.entries())
      view.setBigUint64(at + index * 8, word, LITTLE_ENDIAN);
    return 0;
  }
}
