/**
 * Makes the model solutions: the skeleton with the changes in `labs/solutions/`, lab by lab.
 *
 * A "track" is a sequence of labs in which each builds on those before it. The solution of a lab also solves the
 * earlier labs of its track, and reveals nothing of another track.
 */
import { join, posix } from 'node:path';
import { optionalLabs } from '../../../../labs/optional.ts';
import type { LabId } from '../../../../skeleton/contract/index.ts';
import type { SkeletonLanguage } from '../../../grade/course/course.ts';
import { inLanguage } from '../../../run/in-language.ts';
import { ROOT } from '../../../sandbox/root.ts';
import { filesOf } from '../files.ts';
import { kitText, skeletonIn } from '../kit-files.ts';
import { firstFilesOf, starterOf } from '../starters.ts';
import {
  bodyOf,
  declarationsIn,
  parseChapter,
  type SkeletonChapter,
  withChanges,
} from './chapter.ts';
import { LATE_LABS, referenceChapters } from './from-reference.ts';
import { goChapters, SOLUTIONS_FOLDER } from './go-stages.ts';
import { importsFor } from './imports.ts';

export const RAFT_TRACK: readonly LabId[] = ['2A', '2B', '2C', '2D', ...LATE_LABS];
/** Lab 2H does not combine with labs 2F and 2G. */
const DISK_TRACK = RAFT_TRACK.filter((lab) => lab !== '2F' && lab !== '2G');
const SERVICE_TRACK: readonly LabId[] = ['3A', '3B', '3C', '3D'];

/** The labs that have a model solution, in their order. */
export const solvedLabs: readonly LabId[] = [...RAFT_TRACK, ...SERVICE_TRACK];

/** Returns the track that contains a lab. */
export function trackOf(lab: LabId): readonly LabId[] {
  if (lab === '2H') return DISK_TRACK;
  return SERVICE_TRACK.includes(lab) ? SERVICE_TRACK : RAFT_TRACK;
}

/**
 * Returns the model solution of one of {@link solvedLabs}: the files of `skeleton/`, and a README.
 *
 * @param course - The labs of the course. Other optional labs have no files, unless they are solved.
 */
export async function solutionFiles(
  lab: LabId,
  language: SkeletonLanguage = 'typescript',
  course: readonly LabId[] = [],
): Promise<ReadonlyMap<string, string>> {
  const track = trackOf(lab);
  const solved = track.slice(0, track.indexOf(lab) + 1);
  const files = await (language === 'go' ? inGo(solved) : inTypeScript(solved));
  // Drop the files of the optional labs that are not wanted. A lab's first file stands for all its files
  // (`starters.ts`).
  const included = optionalLabs
    .filter(({ id }) => solved.includes(id) || course.includes(id))
    .flatMap((optional) => firstFilesOf(optional, language));
  for (const name of files.keys()) {
    const first = starterOf(`skeleton/${name}`);
    if (first !== undefined && !included.includes(first)) files.delete(name);
  }
  const readme = track === SERVICE_TRACK ? serviceReadme(lab, language) : raftReadme(lab, language);
  return files.set('README.md', readme);
}

async function inGo(solved: readonly LabId[]): Promise<Map<string, string>> {
  const skeleton = new Map<string, string>();
  for (const [path, text] of await skeletonIn('go')) {
    // A student copies their own kv/ into a solution of lab 2, where stubs would repeat its declarations.
    if (path.startsWith('skeleton/kv/') && !solved.includes('3A')) continue;
    skeleton.set(posix.relative('skeleton', path), String(text));
  }
  const solution = new Map<string, string>();
  for (const name of await filesOf(join(ROOT, SOLUTIONS_FOLDER))) {
    if (name.endsWith('.go')) solution.set(name, await kitText(SOLUTIONS_FOLDER + name));
  }
  return new Map([...skeleton, ...goChapters(skeleton, solution, solved)]);
}

async function inTypeScript(solved: readonly LabId[]): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  for (const name of await filesOf(join(ROOT, 'skeleton'))) {
    if (/\.(ts|tla)$/.test(name)) files.set(name, await kitText(`skeleton/${name}`));
  }
  if (solved.includes('2E')) return new Map([...files, ...(await referenceChapters(solved))]);
  const chapters = await solvedChapters(solved);
  // Two passes, because a file can import what a solution has added to another one: first all bodies, then the imports.
  for (const [name, chapter] of chapters) files.set(name, bodyOf(chapter, solved));
  for (const [name, chapter] of chapters) {
    const body = bodyOf(chapter, solved);
    files.set(name, `${chapter.header}${importsFor(body, modulesFor(name, files))}\n${body}`);
  }
  return files;
}

/** Returns the files that the labs change, by their names. */
async function solvedChapters(
  solved: readonly LabId[],
): Promise<ReadonlyMap<string, SkeletonChapter>> {
  const chapters = new Map<string, SkeletonChapter>();
  for (const lab of solved) {
    for (const name of await filesOf(join(ROOT, 'labs/solutions', lab))) {
      if (!name.endsWith('.ts')) continue;
      const before = chapters.get(name) ?? parseChapter(await kitText(`skeleton/${name}`));
      const changes = declarationsIn(await kitText(`labs/solutions/${lab}/${name}`));
      chapters.set(name, withChanges(before, changes));
    }
  }
  return chapters;
}

/** The files in `contract/`, except `service.ts`, `extensions.ts` and `disk.ts`. */
const RAFT_CONTRACT = /^contract\/(?!(service|extensions|disk)\.ts)/;

/** Returns the modules that a file can import, by their specifiers. Raft's part of the contract is one module. */
function modulesFor(file: string, files: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const folder = posix.dirname(file);
  const modules = new Map<string, string>();
  for (const [name, text] of files) {
    const path = RAFT_CONTRACT.test(name) ? 'contract/index.ts' : name;
    if (name === file || name.includes('.test') || !mayImport(folder, path)) continue;
    const relativePath = posix.relative(folder, path);
    const specifier = relativePath.startsWith('.') ? relativePath : `./${relativePath}`;
    modules.set(specifier, `${modules.get(specifier) ?? ''}${text}`);
  }
  return modules;
}

/** A Raft and a service have names in common, such as `apply`. So each sees only its own files. */
function mayImport(folder: string, path: string): boolean {
  if (path === 'contract/index.ts' || path === 'assert.ts') return true;
  if (path === 'contract/service.ts') return folder === 'service';
  return posix.dirname(path) === folder && path !== 'kv.ts';
}

function raftReadme(lab: LabId, language: SkeletonLanguage): string {
  const solved = lab === '2H' ? 'labs 2A to 2E and 2H' : `all labs up to ${lab}`;
  const text = `# A model solution up to lab ${lab}

This is the skeleton with ${solved} solved. The other labs are still yours to write. Compare it with your
own Raft, or build the next lab on it. Start reading at \`raft.ts\`.

To build on it, put this folder next to your labs' folder, as \`solution-${lab}\`. Then run these commands in your labs'
folder. The first one keeps all your work, in \`../my-${lab}\`:

    mv skeleton ../my-${lab}
    mv ../solution-${lab} skeleton
    npx raft-lab lab ${lab}

Copy your own tests, your \`Specify.tla\` of lab 2S, your ${language === 'go' ? 'files' : '`kv.ts` and `service/`'} of lab 3, and the line \`Hours:\` of
\`raft.ts\` back from there. Leave your old Raft outside the labs' folder, because a submission must have only one Raft.
`;
  if (language === 'go') return inLanguage(text, language);
  return `${text}\nIn the browser, first download your work under "My work". Then load a zip of this folder there.\n`;
}

function serviceReadme(lab: LabId, language: SkeletonLanguage): string {
  const [first, parts] = language === 'go' ? ['kv/kv.go', ['kv']] : ['kv.ts', ['kv.ts', 'service']];
  const moves = [
    ...parts.map((part) => `mv skeleton/${part} ../my-${lab}`),
    ...parts.map((part) => `mv ../solution-${lab}/${part} skeleton`),
  ];
  const text = `# A model solution up to lab ${lab}

This is the skeleton with lab 3 solved up to ${lab}. Its Raft is not written. Compare it with your own service, or build
the next lab on it. Start reading at \`${first}\`.

To build on it, put this folder next to your labs' folder, as \`solution-${lab}\`. Then run these commands in your labs'
folder. They leave your Raft where it is, and keep your service in \`../my-${lab}\`:

    mkdir ../my-${lab}
    ${moves.join('\n    ')}
    npx raft-lab lab ${lab}
`;
  if (language === 'go') return text;
  return `${text}\nIn the browser, first download your work under "My work". Replace \`kv.ts\` and \`service/\` in that zip, and load it.\n`;
}
