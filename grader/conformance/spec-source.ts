/**
 * Reads the specification. The students' folder contains it as one pre-parsed file without comments, and needs no
 * parser.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { withParser } from '../tla/load.ts';
import { parseConfig } from '../tla/syntax/config.ts';
import { Specification, type SpecSource } from './spec-query.ts';

/** The pre-parsed file in the students' folder, next to the built commands. */
export const SPEC_FILE = 'specification.json.gz';

/** Parses the specification, or reads the pre-parsed file if it exists. */
export async function specSource(): Promise<SpecSource> {
  const built = pathOf(SPEC_FILE);
  if (existsSync(built)) return JSON.parse(gunzipSync(readFileSync(built)).toString());
  const modules = await withParser(process.env['RAFT_LAB_BUILT'], (parse) =>
    ['./Trace.tla', '../../spec/Raft.tla'].map((file) => {
      return { ...parse(textOf(file), basename(file)), text: '' };
    }),
  );
  return { modules, config: parseConfig(textOf('./Trace.cfg'), 'Trace.cfg') };
}

let readable: Promise<SpecSource | null> | null = null;

/** The cached result of {@link specSource}; `null` if the specification is missing or damaged. */
export function readableSpec(): Promise<SpecSource | null> {
  readable ??= specSource().catch(() => null);
  return readable;
}

export async function loadSpecification(): Promise<Specification> {
  return new Specification(await specSource());
}

function textOf(file: string): string {
  return readFileSync(pathOf(file), 'utf8');
}

function pathOf(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}
