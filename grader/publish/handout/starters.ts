/**
 * The starters: the files with which a student begins an optional lab. A students' folder has a copy of them in one file.
 * So a folder in Go needs them in `skeleton/` only once the student wants the lab, and `pack` can tell them from work.
 */

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { optionalLabs } from '../../../labs/optional.ts';
import { fileOf, hasFeature, isRaftLab, type Lab, RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { type FileMap, jsonText, writeFiles } from './files.ts';

const STARTERS_FILE = 'grader/engine/starters.json.gz';

const SERVICE_STARTER = /^skeleton\/(kv|assert|(service|contract)\/.*)\.ts$/;

/** The first file of the layers of labs 2F and 2G. */
export const LAYERS_FILE = 'extensions/index.ts';
/** All of lab 2F in Go. */
export const GO_STEADY_FILE = 'steady_leader.go';

/** For a starter, returns the first file of its labs, such as `kv.ts`. */
export function starterOf(path: string): string | undefined {
  if (SERVICE_STARTER.test(path)) return SERVICE_FILE;
  if (path.startsWith('skeleton/extensions/')) return LAYERS_FILE;
  if (path === `skeleton/${GO_STEADY_FILE}`) return GO_STEADY_FILE;
  const lab = optionalLabs.find((one) =>
    [`skeleton/${fileOf(one)}`, `labs/${one.id}/lab.test.ts`].includes(path),
  );
  return lab === undefined || isRaftLab(lab) ? undefined : fileOf(lab);
}

/** Returns the file with the copy of all starters among these files. */
export function startersFile(files: FileMap): FileMap {
  const texts = [...files]
    .filter(([path]) => starterOf(path) !== undefined)
    .map(([path, content]) => [path, Buffer.from(content).toString()]);
  return new Map([[STARTERS_FILE, gzipSync(jsonText(Object.fromEntries(texts)))]]);
}

/** Returns the starters of a students' folder. Other folders have none. */
export async function readStarters(project: string): Promise<FileMap> {
  const file = join(project, STARTERS_FILE);
  if (!existsSync(file)) return new Map();
  return new Map(Object.entries<string>(JSON.parse(gunzipSync(await readFile(file)).toString())));
}

/** Writes the starters of the labs whose file a students' folder lacks, and returns their paths. It replaces nothing. */
export async function addStarters(
  project: string,
  labs: readonly Lab[],
): Promise<readonly string[]> {
  const lacks = (path: string): boolean => !existsSync(join(project, path));
  const layers = lacks(`skeleton/${RAFT_FILE}`) ? GO_STEADY_FILE : LAYERS_FILE;
  const wanted = labs
    .map((lab) => (hasFeature(lab, 'steady') ? layers : fileOf(lab)))
    .filter((file) => lacks(`skeleton/${file}`));
  const isWanted = (path: string): boolean =>
    wanted.includes(starterOf(path) ?? '') ||
    (wanted.includes(LAYERS_FILE) && path.startsWith('skeleton/contract/'));
  const added = [...(await readStarters(project))].filter(
    ([path]) => isWanted(path) && lacks(path),
  );
  await writeFiles(project, new Map(added));
  return added.map(([path]) => path);
}
