/** A small class for tests, and functions that read its results. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { zipSync } from 'fflate';
import { labs } from '../../labs/index.ts';
import type { Results } from '../grade/formats/results.ts';
import { mutants } from '../mutants/mutants.ts';
import type { Lab } from '../run/lab.ts';
import type { StoredSubmission } from './directory.ts';
import type { ClassGrading } from './grade-class.ts';

export const folderOf = (name: string): string =>
  fileURLToPath(new URL(`../../${name}/`, import.meta.url));

export function newFolder(): string {
  return mkdtempSync(join(tmpdir(), 'raft-class-'));
}

/** Writes a correct Raft, two wrong ones, the skeleton with a changed contract, and one that does not compile. */
export function writeClass(): string {
  const folder = join(newFolder(), 'submissions');
  cpSync(folderOf('reference'), join(folder, 'ada'), { recursive: true });
  writeMutant(folder, { id: 'bob', mutant: 'votes-for-everybody' });
  writeMutant(folder, { id: 'cleo', mutant: 'votes-for-everybody' });
  cpSync(folderOf('skeleton'), join(folder, 'dan'), { recursive: true });
  writeFiles(folder, {
    'dan/contract/data.ts': 'export {};',
    'eve/raft.ts': 'export const raft = {',
  });
  return folder;
}

/** Writes two submissions that do not compile, so that grading them takes no time. */
export function writeBroken(): string {
  const folder = join(newFolder(), 'submissions');
  writeFiles(folder, { 'one/raft.ts': 'export const raft = {', 'two/raft.ts': '}' });
  return folder;
}

/** Writes the reference with one bug. */
export function writeMutant(folder: string, { id, mutant }: { id: string; mutant: string }): void {
  cpSync(folderOf('reference'), join(folder, id), { recursive: true });
  for (const { file, find, replace } of mutants.find((one) => one.id === mutant)?.edits ?? []) {
    const path = join(folder, id, file);
    writeFileSync(
      path,
      readFileSync(path, 'utf8').replace(find, () => replace),
    );
  }
}

/** Adds submissions that cannot be graded, and two zip files. */
export function addUnreadable(folder: string): void {
  mkdirSync(join(folder, 'nothing'));
  mkdirSync(join(folder, 'main-is-a-folder/raft.ts'), { recursive: true });
  writeFiles(folder, {
    'two-folders/one/raft.ts': 'export {};',
    'two-folders/other/raft.ts': 'export { };',
    'no-text/raft.ts': Buffer.from([0x2f, 0x2f, 0xe9, 0x00]),
    'no-text-beside/raft.ts': "import './other.ts';",
    'no-text-beside/other.ts': Buffer.from([0xff, 0x00]),
    'too-large/raft.ts': Buffer.alloc(4_000_001, 0x20),
    'readme.txt': 'This is no submission.',
    '.DS_Store': '',
  });
  const reference = readdirSync(folderOf('reference'), {
    recursive: true,
    encoding: 'utf8',
  }).filter((name) => name.endsWith('.ts'));
  const files = reference.map((name) => [name, readFileSync(join(folderOf('reference'), name))]);
  writeFileSync(join(folder, 'packed.zip'), zipSync({ ada: Object.fromEntries(files) }));
  writeFileSync(join(folder, 'packed-badly.zip'), zipSync({ '../raft.ts': new Uint8Array(9) }));
  for (const id of ['link-out', 'link-to-nothing', 'link-to-itself']) mkdirSync(join(folder, id));
  symlinkSync('../ada/raft.ts', join(folder, 'link-out/raft.ts'));
  symlinkSync('no-such-file', join(folder, 'link-to-nothing/raft.ts'));
  symlinkSync('raft.ts', join(folder, 'link-to-itself/raft.ts'));
  symlinkSync('ada', join(folder, 'link-to-another'));
}

function writeFiles(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

/** Two short scenarios. The wrong Rafts fail the second. */
export const SCENARIOS = ['2A.1', '2A.11'];

function shortLabs(): readonly Lab[] {
  return labs
    .map((lab) => ({ ...lab, scenarios: lab.scenarios.filter(({ id }) => SCENARIOS.includes(id)) }))
    .filter(({ scenarios }) => scenarios.length > 0);
}

/** Returns the settings of a short grading, with some changes. */
export function gradingOf(
  change: Pick<ClassGrading, 'folder' | 'out' | 'programs'> & Partial<ClassGrading>,
): ClassGrading {
  return {
    resume: false,
    shard: null,
    kit: { version: '1', hash: 'k', node: 'v1' },
    labs: shortLabs(),
    seedChoice: { firstSeed: 1, seeds: 1 },
    sandbox: 'none',
    skeleton: folderOf('skeleton'),
    // The reference would be similar to most of the class.
    reference: [],
    earlier: null,
    earlierClasses: [],
    list: null,
    attempt: 'last',
    jobs: 2,
    traces: 2,
    now: () => 0,
    print: () => {},
    ...change,
  };
}

/** A stored submission that was named by hand. */
export function stored(id: string, results: Results): StoredSubmission {
  const record = {
    hash: '',
    people: [],
    submitted: null,
    isLate: null,
    listed: [],
    earlier: [],
    later: [],
    unreadable: null,
    fromReference: 0,
    hasUnusedFiles: false,
  };
  return { ...record, id, fingerprints: Uint32Array.of(), results };
}

/** Returns all files of a results folder by their paths, except timings.csv. */
export function filesOf(folder: string): Readonly<Record<string, string>> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    paths
      .map((path) => [path.slice(folder.length + 1), readFileSync(path, 'latin1')] as const)
      .filter(([name]) => name !== 'timings.csv')
      .sort(([one], [other]) => (one < other ? -1 : 1)),
  );
}
