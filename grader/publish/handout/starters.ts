/**
 * The starters: the files with which a student begins an optional lab. A students' folder has a copy of them in one file.
 * So `skeleton/` needs them only once the student wants the lab, and `pack` can tell them from work.
 */

import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { optionalLabs } from '../../../labs/optional.ts';
import type { SkeletonLanguage } from '../../grade/course/course.ts';
import { GO_JOINT_FILE, GO_STEADY_FILE, goLayersOf } from '../../grade/go/layers.ts';
import { hasFeature, isServiceLab, type Lab, otherFilesOf, SERVICE_FILE } from '../../run/lab.ts';
import { formAmong } from '../../run/languages.ts';
import { isOldStarter } from './compat.ts';
import { type FileMap, jsonText, writeFiles } from './files.ts';

const STARTERS_FILE = 'grader/engine/starters.json.gz';

/** The first file of the layers of labs 2F and 2G. */
const LAYERS_FILE = 'extensions/index.ts';
/** The stubs of lab 2H. */
const DISK_FILE = 'disk/writes.ts';
/** The first file of lab 3 in Go. */
const GO_SERVICE_FILE = 'kv/kv.go';
const FIRST_FILES = [LAYERS_FILE, DISK_FILE, GO_STEADY_FILE, GO_JOINT_FILE, GO_SERVICE_FILE];

const TYPESCRIPT_CONTRACT = /^skeleton\/contract\/.*\.ts$/;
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

/** The first files of the starters that a lab needs, in the languages of a student's Raft and service. */
export function firstFilesOf(lab: Lab, raft: SkeletonLanguage, service = raft): readonly string[] {
  if (isServiceLab(lab)) return [service === 'go' ? GO_SERVICE_FILE : SERVICE_FILE];
  if (hasFeature(lab, 'disks')) return raft === 'go' ? [] : [DISK_FILE];
  if (!hasFeature(lab, 'steady')) return otherFilesOf([lab]);
  return raft === 'go' ? goLayersOf(lab) : [LAYERS_FILE];
}

/** For a starter such as `skeleton/service/map.ts`, returns the first file of its labs, such as `kv.ts`. */
export function starterOf(path: string): string | undefined {
  const name = /^skeleton\/([^/]+)/.exec(path)?.[1];
  if (name === 'service') return SERVICE_FILE;
  return [...FIRST_FILES, ...otherFilesOf(optionalLabs)].find((one) => one.split('/')[0] === name);
}

/** Returns the file with the copy of a skeleton. */
export function startersFile(skeleton: FileMap): FileMap {
  const texts = [...skeleton].map(([path, content]) => [path, Buffer.from(content).toString()]);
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
  const raft = lacks('skeleton/raft.ts') ? 'go' : 'typescript';
  const files = labs.flatMap((lab) => firstFilesOf(lab, raft, service));
  const wanted = files.filter((file) => lacks(`skeleton/${file}`));
  const needsContract = files.includes(GO_SERVICE_FILE) || files.includes(GO_JOINT_FILE);
  const isOld = (path: string, text: unknown): boolean =>
    lacks(path) || readFileSync(join(project, path), 'utf8').replaceAll('\r\n', '\n') !== text;
  const isWanted = (path: string): boolean =>
    wanted.includes(starterOf(path) ?? '') ||
    (TYPESCRIPT_CONTRACT.test(path) && files.some((file) => file.endsWith('.ts'))) ||
    (path === 'skeleton/assert.ts' && wanted.includes(SERVICE_FILE)) ||
    isOldStarter(path, labs);
  const added = [...(await readStarters(project))]
    .filter(([path, text]) =>
      GO_CONTRACT.test(path) ? needsContract && isOld(path, text) : isWanted(path) && lacks(path),
    )
    .filter(([path]) => staysIn(project, path));
  await writeFiles(project, new Map(added));
  return added.map(([path]) => path);
}

/** False for `..` or a link below `skeleton/`: an instructor may run a command in a folder that a student has handed in. */
function staysIn(project: string, path: string): boolean {
  if (path === 'skeleton' || path === 'labs') return true;
  if (!/^(skeleton|labs)(\/\w[\w.-]*)+$/.test(path)) return false;
  const found = lstatSync(join(project, path), { throwIfNoEntry: false });
  return !found?.isSymbolicLink() && staysIn(project, posix.dirname(path));
}
