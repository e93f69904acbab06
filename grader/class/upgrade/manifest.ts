/** Reads the `manifest.json` of any release as today's manifest. */
import * as v from 'valibot';
import { isRecord } from '../../base/objects.ts';
import { type FileContent, JsonError, readJson } from '../../base/saved-json.ts';
import { ClassError } from '../class-error.ts';
import { MANIFEST_SHAPE, MANIFEST_VERSION, type Manifest } from '../manifest.ts';
import { type UpgradeChain, unchanged, upgrade } from './chain.ts';

const CHAIN: UpgradeChain<{ readonly version: number }> = [
  unchanged, // Version 2 adds `course` and `privateHash`.
  (manifest) => ({ courseFile: null, replaces: [], ...manifest }), // Version 3 adds the links within a term.
];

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
