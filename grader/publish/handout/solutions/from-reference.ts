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

/** Returns the files that replace those of the skeleton. */
export async function referenceChapters(solved: readonly LabId[]): Promise<Map<string, string>> {
  const files = new Map([['raft.ts', await kitText('skeleton/raft.ts')]]);
  for (const name of await filesOf(join(ROOT, 'reference'))) {
    if (!solved.some((lab) => CHAPTERS[lab]?.test(name))) continue;
    const text = await kitText(`reference/${name}`);
    // The file moves into the skeleton, so the path to the contract changes.
    const moved = text.replaceAll('../skeleton/', name.includes('/') ? '' : './');
    files.set(name, moved.replace(/(^import [^;]*;\n)+/m, tidied));
  }
  const edit = (name: string, find: RegExp, replacement: string): void => {
    const text = files.get(name) ?? '';
    if (!find.test(text)) throw new Error(`${name} no longer has ${find}`);
    files.set(name, text.replace(find, replacement));
  };
  if (solved.includes('2H')) {
    edit('raft.ts', /^import \{\n/m, "import { withSlowDisk } from './disk/writes.ts';\n$&");
    edit(
      'raft.ts',
      /$/,
      '\n/** Lab 2H runs this. */\nexport const onSlowDisk = withSlowDisk(raft);\n',
    );
  } else {
    // Without a slow disk, the leader counts its whole log as stored.
    edit('commit.ts', /\n.*\ntype Counting .*\n/, '');
    edit('commit.ts', /s: Counting/, 's: ServerState');
    edit('commit.ts', /^ {2}const own = .*\n/m, '');
    edit('commit.ts', /\? own :/, '? lastIndex(s) :');
  }
  if (solved.includes('2F')) {
    edit(
      'raft.ts',
      /^import \{ changeServers/m,
      "import { extend } from './extensions/index.ts';\n$&",
    );
    edit(
      'raft.ts',
      /$/,
      '\n/** Labs 2F and 2G run this. */\nexport const extended = extend(raft);\n',
    );
  }
  if (solved.includes('2G')) return files;
  // Lab 2G is not solved, so remove joint configurations and learners.
  edit('configuration.ts', /^import type \{ Configuration \}.*\n/m, '');
  edit('configuration.ts', /^.*\nexport function hasQuorum[\s\S]*/m, PLAIN_MAJORITIES);
  if (solved.includes('2F')) {
    edit('extensions/index.ts', /^.*with(Joint|Learners).*\n/gm, '');
    edit('extensions/index.ts', /const steady =/, 'return');
  }
  return files;
}

/** Sorts and wraps imports as Biome does, after their paths have changed. */
function tidied(imports: string): string {
  const pathOf = (one: string): string => one.slice(one.indexOf("'"));
  const all = imports.split(/(?<=;\n)/).map((one) => {
    const line = one.trim().replace(/\s+/g, ' ').replace(', }', ' }');
    return line.length <= 100 ? `${line}\n` : one;
  });
  return all.sort((a, b) => (pathOf(a) < pathOf(b) ? -1 : 1)).join('');
}
