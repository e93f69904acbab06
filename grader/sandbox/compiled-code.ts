/** A compiled submission as plain data, which can be sent to a worker: a bundle of JavaScript, or a WebAssembly module. */
import type { Bundle } from './compile/bundle.ts';

/** A Raft or a service as a WebAssembly module. */
export interface WasmBundle {
  /** The name of the folder. */
  readonly name: string;
  /** The module, in base 64. */
  readonly wasm: string;
  /** Only if the kit has built the module from Go. The module then has probes, which record the blocks that run. */
  readonly source?: GoSource;
}

export type CompiledCode = Bundle | WasmBundle;

export function isWasm(code: CompiledCode): code is WasmBundle {
  return 'wasm' in code;
}

/** Consecutive statements of Go that always run together. Each block has one probe. */
export interface GoBlock {
  readonly file: string;
  readonly line: number;
  /** The text of the block, without comments and strings. */
  readonly code: string;
  readonly statements: number;
}

/** The source of a module, for reports. */
export interface GoSource {
  /** The text of each file by its name, without comments and strings. */
  readonly files: Readonly<Record<string, string>>;
  /** The same files as the student wrote them. */
  readonly texts: GoSource['files'];
  /** The index of a block is the number of its probe. */
  readonly blocks: readonly GoBlock[];
}
