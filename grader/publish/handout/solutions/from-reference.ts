/**
 * Makes the model solutions of labs 2E to 2H in TypeScript. It copies the files of the reference that the solved labs
 * need. Then it edits them, so that they contain nothing of an unsolved lab.
 */
import { join } from 'node:path';
import type { LabId } from '../../../../skeleton/contract/index.ts';
import { ROOT } from '../../../sandbox/root.ts';
import { filesOf } from '../files.ts';
import { kitText } from '../kit-files.ts';

/** The files that each lab takes from the reference. */
const CHAPTERS: Readonly<Record<LabId, RegExp>> = {
  // All files directly in `reference/`, except `raft.ts`, `kv.ts` and tests.
  '2E': /^(?!raft\.|kv\.)\w+\.ts$/,
  '2F': /^extensions\/(index|pre-vote|check-quorum|transfer)\.ts$/,
  '2G': /^extensions\/(learners|joint)\.ts$/,
  '2H': /^disk\/\w+\.ts$/,
};

export const LATE_LABS: readonly LabId[] = Object.keys(CHAPTERS);

/** Replaces the end of `configuration.ts` before lab 2G, which brings joint configurations with two majorities. */
const PLAIN_MAJORITIES = `/** True if the supporters are a majority of the cluster. */
export function hasQuorum(supporters: readonly ServerId[], s: Log, env: Environment): boolean {
  return isQuorum(supporters, configuration(s, env));
}

/** The highest index that a majority of the cluster has reached. */
export function indexOfQuorum(reached: (id: ServerId) => number, s: Log, env: Environment): number {
  return indexOfMajority(configuration(s, env).map(reached));
}
`;

/** The consecutive import statements of a file. */
const IMPORTS = /(^import [^;]*;\n)+/m;
const END_OF_FILE = /$/;

/** Replaces the match of `find` in one of the files. In `replacement`, `$&` stands for the matched text. */
type EditFile = (name: string, find: RegExp, replacement: string) => void;

/** Returns the files that replace those of the skeleton. */
export async function referenceChapters(solved: readonly LabId[]): Promise<Map<string, string>> {
  const files = new Map([['raft.ts', await kitText('skeleton/raft.ts')]]);
  for (const name of await filesOf(join(ROOT, 'reference'))) {
    if (!solved.some((lab) => CHAPTERS[lab]?.test(name))) continue;
    const text = await kitText(`reference/${name}`);
    // The file moves into the skeleton, so the path to the contract changes.
    const isInSubfolder = name.includes('/');
    const moved = text.replaceAll('../skeleton/', isInSubfolder ? '' : './');
    files.set(name, moved.replace(IMPORTS, tidied));
  }
  const edit: EditFile = (name, find, replacement) => {
    const text = files.get(name) ?? '';
    if (!find.test(text)) throw new Error(`${name} no longer has ${find}`);
    files.set(name, text.replace(find, replacement));
  };
  if (solved.includes('2H')) addSlowDiskExport(edit);
  else removeSlowDisk(edit);
  if (solved.includes('2F')) addExtendedExport(edit);
  if (solved.includes('2G')) return files;
  removeJointMajorities(edit);
  if (solved.includes('2F')) removeLayersOf2G(edit);
  return files;
}

function addSlowDiskExport(edit: EditFile): void {
  // The new import goes before the first one that has several lines.
  edit('raft.ts', /^import \{\n/m, "import { withSlowDisk } from './disk/writes.ts';\n$&");
  edit(
    'raft.ts',
    END_OF_FILE,
    '\n/** Lab 2H runs this. */\nexport const onSlowDisk = withSlowDisk(raft);\n',
  );
}

/** Without a slow disk, the leader counts its whole log as stored. */
function removeSlowDisk(edit: EditFile): void {
  // The type `Counting` adds the stored part of the log to the state. Remove it with its comment, and its use.
  edit('commit.ts', /\n.*\ntype Counting .*\n/, '');
  edit('commit.ts', /s: Counting/, 's: ServerState');
  // The constant `own` is the last stored index. Use the last index of the log in its place.
  edit('commit.ts', /^ {2}const own = .*\n/m, '');
  edit('commit.ts', /\? own :/, '? lastIndex(s) :');
}

function addExtendedExport(edit: EditFile): void {
  edit(
    'raft.ts',
    /^import \{ changeServers/m,
    "import { extend } from './extensions/index.ts';\n$&",
  );
  edit(
    'raft.ts',
    END_OF_FILE,
    '\n/** Labs 2F and 2G run this. */\nexport const extended = extend(raft);\n',
  );
}

function removeJointMajorities(edit: EditFile): void {
  edit('configuration.ts', /^import type \{ Configuration \}.*\n/m, '');
  // Replaces everything from the comment of `hasQuorum` to the end of the file.
  edit('configuration.ts', /^.*\nexport function hasQuorum[\s\S]*/m, PLAIN_MAJORITIES);
}

/** Removes each line with `withJoint` or `withLearners`. Then `extend` returns only the layers of lab 2F. */
function removeLayersOf2G(edit: EditFile): void {
  edit('extensions/index.ts', /^.*with(Joint|Learners).*\n/gm, '');
  edit('extensions/index.ts', /const steady =/, 'return');
}

/** Sorts and wraps imports as Biome does, after their paths have changed. */
function tidied(imports: string): string {
  const pathOf = (statement: string): string => statement.slice(statement.indexOf("'"));
  // Splits after each `;` that ends a line. A statement gets one line if it fits.
  const all = imports.split(/(?<=;\n)/).map((statement) => {
    const line = statement.trim().replace(/\s+/g, ' ').replace(', }', ' }');
    return line.length <= 100 ? `${line}\n` : statement;
  });
  return all.sort((a, b) => (pathOf(a) < pathOf(b) ? -1 : 1)).join('');
}
