/**
 * Makes the model solution of each lab in Go, in the files of the skeleton. `labs/solutions/README.md` has the rules.
 *
 * - Up to lab 2F, the solutions come from one complete Raft, in `labs/solutions/go/`. A statement that a later lab adds
 *   has a mark: the comment `// lab 2C` at the end of its line. It is removed while that lab is not solved.
 * - Lab 2G and lab 3 have files with only the declarations that they change.
 */
import { posix } from 'node:path';
import type { LabId } from '../../../../skeleton/contract/index.ts';
import { GO_JOINT_FILE, GO_STEADY_FILE } from '../../../grade/go/layers.ts';
import { STANDARD_PACKAGES } from '../../../grade/go/rules.ts';
import { goTokens } from '../../../grade/go/tokens.ts';
import {
  bodyOf,
  type ChapterDeclaration,
  parseChapter,
  type SkeletonChapter,
  withChanges,
} from './chapter.ts';

export const SOLUTIONS_FOLDER = 'labs/solutions/';
/** The complete solution, in the kit. */
export const GO_SOLUTION_FOLDER = `${SOLUTIONS_FOLDER}go/`;

/** Texts by their file names. */
type ChapterTexts = ReadonlyMap<string, string>;

/** The mark of a statement that a later lab adds. */
const MARK = / +\/\/ lab (\w+)$/gm;
/** The body of a stub in the skeleton: `contract.NotWrittenYet("name", "2A")`. The group is the stub's lab. */
const STUB = /contract\.NotWrittenYet\("\w+", "(\w+)"\)/;
/** The files with functions of the labs: a name of only letters, such as `election.go`, but not `raft.go`. */
const CHAPTER = /^(?!raft\.go$)[a-z]+\.go$/;
/** The declaration of the type `Server`, which gets more fields in lab 2E. */
const SERVER = /^type Server struct .*?^}/ms;

/**
 * A call that checks for one majority. Lab 2G replaces it with `hasQuorum`, because a joint configuration needs two.
 * The group is the first argument, as `votes` in `isQuorum(votes, members)`.
 */
const ONE_QUORUM = /isQuorum\((.*), (?:s\.configuration\(\)|members)\)/g;

/**
 * Returns the skeleton's files that change if these labs are solved.
 *
 * @param solutions - The files of {@link SOLUTIONS_FOLDER}.
 */
export function goChapters(
  skeleton: ChapterTexts,
  solutions: ChapterTexts,
  solved: readonly LabId[],
): ChapterTexts {
  if (solved.includes('3A')) return serviceChapters(skeleton, solutions, solved);
  const files = raftChapters(skeleton, textsIn('go/', solutions), solved);
  if (!solved.includes('2G')) return files;
  for (const [name, text] of files) files.set(name, text.replace(ONE_QUORUM, 's.hasQuorum($1)'));
  const jointStubs = withoutBuildIgnore(skeleton.get(GO_JOINT_FILE));
  const before2G = new Map([...files, [GO_JOINT_FILE, jointStubs]]);
  const changedBy2G = applyChanges(before2G, [...textsIn('2G/', solutions)], solved);
  return new Map([...files, ...changedBy2G]);
}

/** Applies the changes of the solved parts of lab 3 to `kv/`. Lab 3D takes them from the complete service. */
function serviceChapters(
  skeleton: ChapterTexts,
  solutions: ChapterTexts,
  solved: readonly LabId[],
): ChapterTexts {
  const folders = solved.map((lab) => (lab === '3D' ? 'go/kv/' : `${lab}/kv/`));
  const changes = folders
    .flatMap((folder) => [...textsIn(folder, solutions)])
    .filter(([name]) => name !== 'kv.go');
  return applyChanges(
    skeleton,
    changes.map(([name, text]) => [`kv/${name}`, text]),
    solved,
  );
}

/** Returns the files of a folder, by their paths in it. */
export function textsIn(folder: string, files: ChapterTexts): ChapterTexts {
  const inside = [...files].filter(([path]) => path.startsWith(folder));
  return new Map(inside.map(([path, text]) => [path.slice(folder.length), text]));
}

/** Applies the declarations of each change to the given file of the same name, and returns the changed files. */
function applyChanges(
  given: ChapterTexts,
  changes: readonly (readonly [name: string, text: string])[],
  solved: readonly LabId[],
): ChapterTexts {
  const chapters = new Map<string, SkeletonChapter>();
  for (const [name, text] of changes) {
    const before = chapters.get(name) ?? parseChapter(given.get(name) ?? '');
    chapters.set(name, withChanges(before, parseChapter(text).declarations));
  }
  return new Map([...chapters].map(([name, chapter]) => [name, fileText(chapter, solved)]));
}

function fileText(chapter: SkeletonChapter, solved: readonly LabId[]): string {
  const body = bodyOf(chapter, solved, slashComment);
  return `${chapter.header}\n${importsFor(body)}${body}`;
}

/** Removes the line that makes Go ignore the file of an optional lab, and the comment about that line. */
function withoutBuildIgnore(text = ''): string {
  return text.replace('//go:build ignore\n\n', '').replace(/^\/\/\n\/\/ Go ignores this.*\n/m, '');
}

/**
 * Replaces the stubs of the solved labs with the functions of the complete Raft, and adds the helpers that those use.
 */
function raftChapters(
  skeleton: ChapterTexts,
  solution: ChapterTexts,
  solved: readonly LabId[],
): Map<string, string> {
  const chapters = [...solution]
    .filter(([name]) => CHAPTER.test(name))
    .map(([name, text]) => ({
      name,
      given: parseChapter(skeleton.get(name) ?? ''),
      written: parseChapter(withoutUnsolved(solved, text)).declarations,
    }));
  const needed = neededNames(
    chapters.flatMap(({ given }) => given.declarations),
    chapters.flatMap(({ written }) => written),
    solved,
  );
  const files = new Map<string, string>();
  for (const { name, given, written } of chapters) {
    const changes = written.filter((declaration) => needed.has(declaration.name));
    if (changes.length === 0) continue;
    files.set(name, fileText(withChanges(given, changes), solved));
  }
  if (solved.includes('2E')) {
    const [server = ''] = SERVER.exec(solution.get('raft.go') ?? '') ?? [];
    files.set('raft.go', (skeleton.get('raft.go') ?? '').replace(SERVER, server));
  }
  if (solved.includes('2F'))
    files.set(GO_STEADY_FILE, withoutBuildIgnore(solution.get(GO_STEADY_FILE)));
  return files;
}

/** Removes all marks, and each statement of an unsolved lab with its block and the comment above it. */
function withoutUnsolved(solved: readonly LabId[], text: string): string {
  const commentLines = String.raw`(?:\t+//.*\n)*`;
  const unsolvedLab = String.raw`(?!(?:${solved.join('|')})$)\w+`;
  // Group 1 is the indentation of the marked line.
  const markedLine = String.raw`(\t+)\S.* // lab ${unsolvedLab}\n`;
  // The lines that are indented further, or that have the same indentation and begin with `}`.
  const block = String.raw`(?:\1[\t}].*\n)*`;
  const statement = new RegExp(`^${commentLines}${markedLine}${block}`, 'gm');
  return text.replace(statement, '').replace(MARK, '');
}

/** Returns the names of the solved labs' stubs, and of all helpers that their solutions use. */
function neededNames(
  given: readonly ChapterDeclaration[],
  written: readonly ChapterDeclaration[],
  solved: readonly LabId[],
): ReadonlySet<string> {
  const stubs = given.filter(({ code }) => {
    const lab = STUB.exec(code)?.[1];
    return lab !== undefined && solved.includes(lab);
  });
  const helpers = written.filter(
    ({ name }) => !given.some((declaration) => declaration.name === name),
  );
  const needed = new Set(stubs.map(({ name }) => name));
  // The skeleton's `configuration` is no stub, but lab 2E replaces it.
  if (solved.includes('2E')) needed.add('configuration');
  // The loop also visits the names that it adds.
  for (const name of needed) {
    const words = wordsIn(written.find((declaration) => declaration.name === name)?.code ?? '');
    for (const helper of helpers) if (words.includes(helper.name)) needed.add(helper.name);
  }
  return needed;
}

/** Returns the imports for some code, as goimports groups them. */
function importsFor(code: string): string {
  const words = wordsIn(code);
  // A package is used if its name stands before a dot, as in `slices.Clone`.
  const isUsed = (path: string): boolean =>
    words.some((word, at) => word === posix.basename(path) && words[at + 1] === '.');
  const groups = [STANDARD_PACKAGES, ['raft/contract']]
    .map((paths) => paths.filter(isUsed).map((path) => `"${path}"`))
    .filter((paths) => paths.length > 0);
  // A single import has no parentheses, and no import gives an empty text.
  if (groups.flat().length <= 1) return groups.map(([path]) => `import ${path}\n\n`).join('');
  return `import (\n${groups.map((paths) => `\t${paths.join('\n\t')}\n`).join('\n')})\n\n`;
}

function wordsIn(code: string): readonly string[] {
  return goTokens(code).map(({ text }) => text);
}

/** Formats a text as a comment of Go. Each line gets `//`, and a space after it unless the line is empty. */
function slashComment(text: string): string {
  return text === '' ? '' : `${text.replace(/^(?=.)/gm, ' ').replace(/^/gm, '//')}\n`;
}
