/** The model solutions in Go. Each is the complete solution without the parts of later labs, in the skeleton's files. */
import { posix } from 'node:path';
import type { LabId } from '../../../../skeleton/contract/index.ts';
import { STANDARD_PACKAGES } from '../../../grade/go/rules.ts';
import { goTokens } from '../../../grade/go/tokens.ts';
import { GO_STEADY_FILE } from '../starters.ts';
import { bodyOf, type ChapterDeclaration, parseChapter, withChanges } from './chapter.ts';

/** The complete solution, in the kit. */
export const GO_SOLUTION_FOLDER = 'labs/solutions/go/';

/** Texts by their file names. */
type ChapterTexts = ReadonlyMap<string, string>;

/** The mark of a statement that a later lab adds. */
const MARK = / +\/\/ lab (\w+)$/gm;
const STUB = /contract\.NotWrittenYet\("\w+", "(\w+)"\)/;
/** The files with functions of the labs. */
const CHAPTER = /^(?!raft\.go$)[a-z]+\.go$/;
const SERVER = /^type Server struct .*?^}/ms;

/** Returns the skeleton's files that change if these labs are solved. `labs/solutions/README.md` has the rules. */
export function goChapters(
  skeleton: ChapterTexts,
  solution: ChapterTexts,
  solved: readonly LabId[],
): ChapterTexts {
  const chapters = [...solution]
    .filter(([name]) => CHAPTER.test(name))
    .map(([name, text]) => ({
      name,
      given: parseChapter(skeleton.get(name) ?? ''),
      written: parseChapter(upTo(solved, text)).declarations,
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
    const body = bodyOf(withChanges(given, changes), solved, slashComment);
    files.set(name, `${given.header}\n${importsFor(body)}${body}`);
  }
  if (solved.includes('2E')) {
    const [server = ''] = SERVER.exec(solution.get('raft.go') ?? '') ?? [];
    files.set('raft.go', (skeleton.get('raft.go') ?? '').replace(SERVER, server));
  }
  if (solved.includes('2F')) {
    files.set(
      GO_STEADY_FILE,
      (solution.get(GO_STEADY_FILE) ?? '').replace('//go:build ignore\n\n', ''),
    );
  }
  return files;
}

/** Removes all marks, and each statement of an unsolved lab with its block and the comment above it. */
function upTo(solved: readonly LabId[], text: string): string {
  const statement = new RegExp(
    `^(?:\\t+//.*\\n)*(\\t+)\\S.* // lab (?!(?:${solved.join('|')})$)\\w+\\n(?:\\1[\\t}].*\\n)*`,
    'gm',
  );
  return text.replace(statement, '').replace(MARK, '');
}

/** Returns the names of the solved labs' stubs, and of all helpers that their solutions use. */
function neededNames(
  given: readonly ChapterDeclaration[],
  written: readonly ChapterDeclaration[],
  solved: readonly LabId[],
): ReadonlySet<string> {
  const stubs = given.filter(({ code }) => solved.includes(STUB.exec(code)?.[1] ?? ''));
  const helpers = written.filter(({ name }) => !given.some((one) => one.name === name));
  const needed = new Set(stubs.map(({ name }) => name));
  if (solved.includes('2E')) needed.add('configuration');
  for (const name of needed) {
    const words = wordsIn(written.find((one) => one.name === name)?.code ?? '');
    for (const helper of helpers) if (words.includes(helper.name)) needed.add(helper.name);
  }
  return needed;
}

/** Returns the imports for some code, as goimports groups them. */
function importsFor(code: string): string {
  const words = wordsIn(code);
  const isUsed = (path: string): boolean =>
    words.some((word, at) => word === posix.basename(path) && words[at + 1] === '.');
  const groups = [STANDARD_PACKAGES, ['raft/contract']]
    .map((paths) => paths.filter(isUsed).map((path) => `"${path}"`))
    .filter((paths) => paths.length > 0);
  if (groups.flat().length <= 1) return groups.map(([path]) => `import ${path}\n\n`).join('');
  return `import (\n${groups.map((paths) => `\t${paths.join('\n\t')}\n`).join('\n')})\n\n`;
}

function wordsIn(code: string): readonly string[] {
  return goTokens(code).map(({ text }) => text);
}

function slashComment(text: string): string {
  return text === '' ? '' : `${text.replace(/^(?=.)/gm, ' ').replace(/^/gm, '//')}\n`;
}
