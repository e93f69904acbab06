/**
 * Runs one instance of a WebAssembly module, in Node.js or in a browser. The module may be hostile, so everything that
 * it does is checked.
 *
 * A call is one line of JSON. We call the module's `step`. The module fetches the line with the import `input`, and
 * hands over its reply with `output`. See `docs/look-up/wasm-protocol.md`.
 */
import { TERMINAL_ESCAPE } from '../../base/text/visible.ts';
import { Abort, abortOf, protocolViolation } from './abort.ts';
import { byteLength, WasmMemory } from './memory.ts';
import {
  type HostFunctions,
  type Instantiate,
  LAB_LIMITS,
  type ModuleLimits,
  type WasmExports,
} from './module.ts';
import { Wasi } from './wasi.ts';

/** The maximum length of the output of one call, in bytes. */
const BYTES_MAX = 16_000_000;
/** The length of the output of one call that is shown, in bytes. */
const SHOWN_MAX = 100_000;

export interface InstanceOptions {
  readonly instantiate: Instantiate;
  /** Decides the random bytes, from which languages take the order of their maps. */
  readonly seed: number;
  /** The limits with which the module was compiled. */
  readonly limits?: ModuleLimits;
}

export class WasmInstance {
  readonly #exports: WasmExports;
  readonly #limits: ModuleLimits;
  // A module can call an import while it is instantiated. `#exports` is not set at that time.
  readonly #memory = new WasmMemory(() => this.#exports?.memory.buffer ?? new ArrayBuffer(0));
  /** Keeps the first bytes of a character until the next write brings the rest. */
  readonly #printDecoder = new TextDecoder();
  // The following fields belong to the current call. `ask` sets them, and the module's imports use them.
  #line = '';
  #lineBytes = 0;
  #reply: string | null = null;
  #random: () => number = () => 0;
  #printedBytes = 0;
  /** The standard output and the standard error of the last call. */
  printed = '';

  /** @throws {@link Abort} */
  constructor({ instantiate, seed, limits = LAB_LIMITS }: InstanceOptions) {
    this.#limits = limits;
    const wasi = new Wasi(this.#memory, seed, (bytes) => this.#print(bytes));
    try {
      this.#exports = instantiate(this.#raftImports(), (name) => wasi.functionOf(name));
      this.#exports._initialize?.();
    } catch (error) {
      throw this.#abortOf(error);
    }
  }

  /**
   * Sends a line to one server of the instance, and returns the reply.
   *
   * @param slot - The number of that server in the module.
   * @param random - Gives the numbers that the module draws during the call.
   * @throws {@link Abort}. The instance is then broken.
   */
  ask(slot: number, line: string, random: () => number): string {
    this.#line = line;
    this.#lineBytes = byteLength(line);
    this.#random = random;
    this.#reply = null;
    this.#printedBytes = 0;
    this.printed = '';
    try {
      this.#exports.step(slot, this.#lineBytes);
    } catch (error) {
      throw this.#abortOf(error);
    }
    if (this.#reply === null) throw protocolViolation('`step` returned without a call of `output`');
    return this.#reply;
  }

  /** The functions that the module imports from `raft`. */
  #raftImports(): HostFunctions {
    return {
      input: (to: number) => {
        this.#memory.write(to, this.#lineBytes, this.#line);
      },
      output: (from: number, length: number) => {
        const { replyBytes } = this.#limits;
        if (length > replyBytes)
          throw protocolViolation(`its reply has more than ${replyBytes / 1e6} MB`);
        this.#reply = this.#memory.read(from, length);
      },
      random: () => this.#random(),
    };
  }

  #print(bytes: Uint8Array): void {
    if (this.#printedBytes < SHOWN_MAX) {
      const shown = bytes.subarray(0, SHOWN_MAX - this.#printedBytes);
      // After a cut, no further bytes can complete the last character.
      const isWhole = shown.length === bytes.length;
      this.printed += this.#printDecoder.decode(shown, { stream: isWhole });
    }
    this.#printedBytes += bytes.length;
    if (this.#printedBytes > BYTES_MAX) {
      throw new Abort('floods its output', `it prints more than ${BYTES_MAX / 1e6} MB in one call`);
    }
  }

  #abortOf(error: unknown): Abort {
    if (error instanceof Abort) return error;
    const printed = this.printed.replace(TERMINAL_ESCAPE, '');
    // Hide Go's stack traces from the output. They contain addresses, which depend on earlier calls.
    this.printed = printed.replace(/^(?:runtime|fatal error|panic): [\s\S]*/m, '');
    const memoryBytes = this.#exports?.memory.buffer.byteLength ?? 0;
    return abortOf(error, { printed, memoryBytes, memoryMb: this.#limits.memoryMb });
  }
}
