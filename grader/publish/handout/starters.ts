/**
 * The starters: the files with which a student begins an optional lab. A students' folder has a copy of them in one file.
 * So a folder in Go needs them in `skeleton/` only once the student wants the lab, and `pack` can tell them from work.
 */

import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { optionalLabs } from '../../../labs/optional.ts';
import type { SkeletonLanguage } from '../../grade/course/course.ts';
import {
  fileOf,
  hasFeature,
  isRaftLab,
  isServiceLab,
  type Lab,
  RAFT_FILE,
  SERVICE_FILE,
} from '../../run/lab.ts';
import { formAmong } from '../../run/languages.ts';
import { type FileMap, jsonText, writeFiles } from './files.ts';

const STARTERS_FILE = 'grader/engine/starters.json.gz';

const SERVICE_STARTER = /^skeleton\/(kv|assert|(service|contract)\/.*)\.ts$/;

/** The first file of the layers of labs 2F and 2G. */
export const LAYERS_FILE = 'extensions/index.ts';
/** The stubs of lab 2H. */
export const DISK_FILE = 'disk/writes.ts';
/** All of lab 2F in Go. */
export const GO_STEADY_FILE = 'steady_leader.go';
/** The stubs of lab 2G in Go. Its name must sort after that of lab 2F, because the last `init` counts. */
export const GO_JOINT_FILE = 'with_joint.go';
/** The first file of lab 3 in Go. */
export const GO_SERVICE_FILE = 'kv/kv.go';

const GO_CONTRACT = /^skeleton\/contract\/.*\.go$/;

/**
 * The language of the service in a folder. Until there is one, it is that of the Raft.
 *
 * @param raft - The file of a Raft that the folder is about to get.
 */
export function serviceLanguageIn(folder: string, raft = ''): SkeletonLanguage {
  const has = (file: string): boolean => file === raft || existsSync(join(folder, file));
  return formAmong(SERVICE_FILE, has).language.id === 'go' ? 'go' : 'typescript';
}

/** The file that a lab judges, in the language of the student's service. */
export function firstFileOf(lab: Lab, service: SkeletonLanguage): string {
  return isServiceLab(lab) && service === 'go' ? GO_SERVICE_FILE : fileOf(lab);
}

/** For a starter, returns the first file of its labs, such as `kv.ts`. */
export function starterOf(path: string): string | undefined {
  if (SERVICE_STARTER.test(path)) return SERVICE_FILE;
  if (path.startsWith('skeleton/extensions/')) return LAYERS_FILE;
  if (path.startsWith('skeleton/kv/')) return GO_SERVICE_FILE;
  const layer = [DISK_FILE, GO_STEADY_FILE, GO_JOINT_FILE].find(
    (name) => path === `skeleton/${name}`,
  );
  if (layer !== undefined) return layer;
  const lab = optionalLabs.find((one) =>
    [`skeleton/${fileOf(one)}`, `labs/${one.id}/lab.test.ts`].includes(path),
  );
  return lab === undefined || isRaftLab(lab) ? undefined : fileOf(lab);
}

/** Returns the file with the copy of all starters among these files, and of the contract in Go. */
export function startersFile(files: FileMap): FileMap {
  const texts = [...files]
    .filter(([path]) => starterOf(path) !== undefined || GO_CONTRACT.test(path))
    .map(([path, content]) => [path, Buffer.from(content).toString()]);
  return new Map([[STARTERS_FILE, gzipSync(jsonText(Object.fromEntries(texts)))]]);
}

/** Returns the starters of a students' folder. Other folders have none. */
export async function readStarters(project: string): Promise<FileMap> {
  const file = join(project, STARTERS_FILE);
  if (!existsSync(file)) return new Map();
  return new Map(Object.entries<string>(JSON.parse(gunzipSync(await readFile(file)).toString())));
}

/**
 * Writes the starters of the labs whose file a students' folder lacks, and returns their paths. It replaces only a
 * contract in Go that differs: one from an older release lacks names that these labs need.
 */
export async function addStarters(
  project: string,
  labs: readonly Lab[],
): Promise<readonly string[]> {
  const lacks = (path: string): boolean => !existsSync(join(project, path));
  const service = serviceLanguageIn(join(project, 'skeleton'));
  const files = labs.flatMap((lab) => {
    if (hasFeature(lab, 'disks')) return lacks(`skeleton/${RAFT_FILE}`) ? [] : DISK_FILE;
    if (!hasFeature(lab, 'steady')) return firstFileOf(lab, service);
    if (!lacks(`skeleton/${RAFT_FILE}`)) return LAYERS_FILE;
    return hasFeature(lab, 'joint') ? [GO_STEADY_FILE, GO_JOINT_FILE] : GO_STEADY_FILE;
  });
  const wanted = files.filter((file) => lacks(`skeleton/${file}`));
  const needsContract = files.includes(GO_SERVICE_FILE) || files.includes(GO_JOINT_FILE);
  const isOld = (path: string, text: unknown): boolean =>
    lacks(path) || readFileSync(join(project, path), 'utf8').replaceAll('\r\n', '\n') !== text;
  const hasLayer = files.includes(DISK_FILE) || wanted.includes(LAYERS_FILE);
  const isWanted = (path: string): boolean =>
    wanted.includes(starterOf(path) ?? '') || (hasLayer && path.startsWith('skeleton/contract/'));
  const added = [...(await readStarters(project))].filter(([path, text]) =>
    GO_CONTRACT.test(path) ? needsContract && isOld(path, text) : isWanted(path) && lacks(path),
  );
  await writeFiles(project, new Map(added));
  return added.map(([path]) => path);
}
