/** Reads the `manifest.json` of any release as today's manifest. */
import { posix } from 'node:path';
import * as v from 'valibot';
import { isRecord } from '../../base/objects.ts';
import { type FileContent, JsonError, readJson } from '../../base/saved-json.ts';
import { ClassError } from '../class-error.ts';
import { MANIFEST_SHAPE, MANIFEST_VERSION, type Manifest } from '../manifest.ts';
import { type UpgradeChain, unchanged, upgrade } from './chain.ts';

interface OldManifest {
  readonly version: number;
  readonly kit?: unknown;
  readonly courseFile?: unknown;
}

const CHAIN: UpgradeChain<OldManifest> = [
  unchanged, // Version 2 adds `course` and `privateHash`.
  (manifest) => ({ courseFile: null, replaces: [], ...manifest }), // Version 3 adds the links within a term.
  withTerm,
];

/** Version 4 names the folder of `term.json`. Release 0.17.0 kept that beside a course file, and earlier ones had none. */
function withTerm(manifest: OldManifest): OldManifest {
  const { kit, courseFile } = manifest;
  const hasFacts = kit === '0.17.0' && typeof courseFile === 'string';
  const added = hasFacts ? { term: posix.dirname(courseFile) } : { term: null, isFinal: true };
  return { ...manifest, ...added };
}

/** @param file - The path for the error message. */
export function readManifest(content: FileContent, file: string): Manifest {
  const advice = 'name a folder that `raft-lab class grade` wrote';
  const refusal = new ClassError(`${file} is not the manifest of a grading; ${advice}`);
  let stored: unknown;
  try {
    stored = readJson(content);
  } catch (error) {
    throw error instanceof JsonError ? refusal : error;
  }
  if (!isRecord(stored)) throw refusal;
  const version = Number(stored['version']);
  const isKnown = version >= 1 && version <= MANIFEST_VERSION;
  const manifest = isKnown ? upgrade({ ...stored, version }, CHAIN) : null;
  if (!v.is(MANIFEST_SHAPE, manifest)) throw refusal;
  return manifest;
}
