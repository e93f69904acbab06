/** The two WebAssembly files of the parser. A built kit has no packages, so it has both compressed beside its code. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import { openParser, type Parse } from './syntax/parse.ts';

export interface ParserFiles {
  readonly grammar: string;
  readonly runtime: string;
}

/** The files in their packages. */
export const PARSER_FILES: ParserFiles = {
  grammar: '@tlaplus/tree-sitter-tlaplus/tree-sitter-tlaplus.wasm',
  runtime: 'web-tree-sitter/web-tree-sitter.wasm',
};

/** The name of one of {@link PARSER_FILES} in a built kit. */
export function packedName(file: string): string {
  return `${basename(file)}.br`;
}

/** Returns the paths of the files. */
export function findParser(): ParserFiles {
  const pathOf = (file: string): string => {
    const packed = fileURLToPath(new URL(packedName(file), import.meta.url));
    return existsSync(packed) ? packed : createRequire(import.meta.url).resolve(file);
  };
  return { grammar: pathOf(PARSER_FILES.grammar), runtime: pathOf(PARSER_FILES.runtime) };
}

/** Loads the parser from the paths of {@link findParser}. */
export function loadParser({ grammar, runtime }: ParserFiles): Promise<Parse> {
  return openParser(bytesOf(grammar), bytesOf(runtime));
}

function bytesOf(path: string): Uint8Array {
  const bytes = readFileSync(path);
  return path.endsWith('.br') ? brotliDecompressSync(bytes) : bytes;
}
