/**
 * The starters: the files with which a student begins an optional lab, such as `kv.ts` and `service/` for lab 3.
 *
 * A students' folder has a copy of them in one compressed file. So `skeleton/` needs them only once the student wants
 * the lab, and `raft-lab pack` can tell untouched starters from the student's work.
 *
 * The starters come in groups, and each group is identified by its "first file". For example, `kv.ts` stands for itself
 * and all of `service/`. If the first file exists, the student has that group.
 */

import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { optionalLabs } from '../../../labs/optional.ts';
import type { SkeletonLanguage } from '../../grade/course/course.ts';
import { GO_JOINT_FILE, GO_STEADY_FILE, goLayersOf } from '../../grade/go/layers.ts';
import { type FileMap, writeFiles } from '../../output/folder.ts';
import { hasFeature, isServiceLab, type Lab, otherFilesOf, SERVICE_FILE } from '../../run/lab.ts';
import { formAmong } from '../../run/languages.ts';
import { jsonText } from './files.ts';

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
 * Returns the language of the service in a folder. Until there is a service, it is the language of the Raft.
 *
 * @param raft - The name of a file, such as `raft.go`, that counts as present because it is about to be written.
 */
export function serviceLanguageIn(folder: string, raft = ''): SkeletonLanguage {
  const has = (file: string): boolean => file === raft || existsSync(join(folder, file));
  return formAmong(SERVICE_FILE, has).language.id === 'go' ? 'go' : 'typescript';
}

/** The first files of the starters that a lab needs, in the languages of a student's Raft and service. */
export function firstFilesOf(lab: Lab, raft: SkeletonLanguage, service = raft): readonly string[] {
  if (isServiceLab(lab)) return [service === 'go' ? GO_SERVICE_FILE : SERVICE_FILE];
  // Lab 2H does not work in Go.
  if (hasFeature(lab, 'disks')) return raft === 'go' ? [] : [DISK_FILE];
  // Labs 2F and 2G.
  if (hasFeature(lab, 'steady')) return raft === 'go' ? goLayersOf(lab) : [LAYERS_FILE];
  return otherFilesOf([lab]);
}

/**
 * Returns the first file of a starter's group: `kv.ts` for `skeleton/service/map.ts`. Returns `undefined` if the path
 * is not a starter.
 */
export function starterOf(path: string): string | undefined {
  // The file or folder directly in `skeleton/`.
  const name = /^skeleton\/([^/]+)/.exec(path)?.[1];
  if (name === 'service') return SERVICE_FILE;
  const firstFiles = [...FIRST_FILES, ...otherFilesOf(optionalLabs)];
  return firstFiles.find((file) => file.split('/')[0] === name);
}

/** Packs a skeleton into the compressed file from which {@link readStarters} reads. */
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
 * Writes the starters of these labs that a students' folder lacks, and returns their paths.
 *
 * It overwrites nothing, with one exception: a contract in Go that differs from the kit's. A contract from an older
 * release lacks names that these labs need.
 */
export async function addStarters(
  project: string,
  labs: readonly Lab[],
): Promise<readonly string[]> {
  const lacks = (path: string): boolean => !existsSync(join(project, path));
  const service = serviceLanguageIn(join(project, 'skeleton'));
  const raft = lacks('skeleton/raft.ts') ? 'go' : 'typescript';
  const firstFiles = labs.flatMap((lab) => firstFilesOf(lab, raft, service));
  const missingGroups = firstFiles.filter((file) => lacks(`skeleton/${file}`));
  const needsGoContract =
    firstFiles.includes(GO_SERVICE_FILE) || firstFiles.includes(GO_JOINT_FILE);
  const needsTypeScriptContract = firstFiles.some((file) => file.endsWith('.ts'));
  const isOutdated = (path: string, text: unknown): boolean =>
    lacks(path) || readFileSync(join(project, path), 'utf8').replaceAll('\r\n', '\n') !== text;
  const isWanted = (path: string): boolean =>
    missingGroups.includes(starterOf(path) ?? '') ||
    (TYPESCRIPT_CONTRACT.test(path) && needsTypeScriptContract) ||
    (path === 'skeleton/assert.ts' && missingGroups.includes(SERVICE_FILE));
  const mustWrite = (path: string, text: unknown): boolean => {
    if (GO_CONTRACT.test(path)) return needsGoContract && isOutdated(path, text);
    return isWanted(path) && lacks(path);
  };
  const added = [...(await readStarters(project))]
    .filter(([path, text]) => mustWrite(path, text))
    .filter(([path]) => staysIn(project, path));
  // A first file comes after its group, so that the next command adds what is missing after a kill.
  const isFirst = ([path]: readonly [string, unknown]): number =>
    Number(path === `skeleton/${starterOf(path)}`);
  await writeFiles(project, new Map(added.toSorted((a, b) => isFirst(a) - isFirst(b))));
  return added.map(([path]) => path);
}

/**
 * True if writing to a path cannot leave `skeleton/` or `labs/`, through `..` or a symbolic link. An instructor may run
 * a command in a folder that a student has handed in, so its list of starters is not trusted.
 */
function staysIn(project: string, path: string): boolean {
  if (path === 'skeleton' || path === 'labs') return true;
  // Each part of the path must begin with a letter, a digit or `_`, which rules out `..`.
  const isPlainPath = /^(skeleton|labs)(\/\w[\w.-]*)+$/.test(path);
  if (!isPlainPath) return false;
  const found = lstatSync(join(project, path), { throwIfNoEntry: false });
  return !found?.isSymbolicLink() && staysIn(project, posix.dirname(path));
}
