/**
 * A cache of parsed modules on disk, because parsing a specification takes longer than checking a small model of it.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '../../base/whole-file.ts';
import type { Module } from './syntax/ast.ts';
import type { Parse } from './syntax/parse.ts';

/**
 * Adds a cache to a parser. An entry is valid if its source text is unchanged.
 *
 * @param folder - An existing folder that only this version of the parser uses.
 */
export function keepingParse(folder: string, parse: Parse): Parse {
  return (text, file) => {
    const path = join(folder, `${file}.json`);
    const cached = readCached(path);
    if (cached?.text === text) return cached;
    const module = parse(text, file);
    writeCached(path, module);
    return module;
  };
}

/** Reads a cached module; `null` if there is none, or if the file is damaged. */
function readCached(path: string): Module | null {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return null;
  }
}

/** Writes a module to the cache. A failure is ignored: the module is parsed again the next time. */
function writeCached(path: string, module: Module): void {
  try {
    writeWhole(path, JSON.stringify(module));
  } catch {
    // The cache only saves time.
  }
}
