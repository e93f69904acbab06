/**
 * Recognizes the Go files in a student's folder that the grader leaves out of the build:
 *
 * - files that a build constraint excludes, such as `//go:build ignore`;
 * - stray copies, such as `log copy.go` beside `log.go`. Go would refuse them, because they declare the same names
 *   again.
 */
import { goTokens } from './tokens.ts';

/** The tags that are true in the grader's build, beside versions such as `go1.24`. */
const BUILD_TAGS = ['wasip1', 'wasm', 'gc'];
/** The maximum number of steps in which a constraint is evaluated. */
const OPERATORS_MAX = 50;

/**
 * True if a line such as `//go:build ignore` takes the file out of the grader's build. An invalid constraint excludes
 * nothing, so that Go can report it.
 */
export function isExcluded(source: string): boolean {
  if (!source.includes('//go:build')) return false;
  // A constraint counts only if it comes before all code.
  const first = goTokens(source).find(
    ({ kind, text }) => kind !== 'comment' || /^\/\/go:build\s/.test(text),
  );
  if (first?.kind !== 'comment') return false;
  // Replace each tag by 1 or 0, and simplify the text step by step: `wasm && !linux` becomes `1&&!0`, `1&&1` and `1`.
  let value = first.text
    .replace('//go:build', '')
    .replace(/[\w.]+/g, (tag) => (BUILD_TAGS.includes(tag) || tag.startsWith('go1.') ? '1' : '0'))
    .replace(/\s/g, '');
  for (let step = 0; step < OPERATORS_MAX; step++) {
    // `&&` binds more tightly than `||`, so an `||` waits while one of its digits stands beside an `&&`.
    value = value
      .replace(/\((\d)\)/, '$1')
      .replace(/!(\d)/g, (_, a) => `${1 - a}`)
      .replace(/(\d)&&(\d)/, (_, a, b) => `${a & b}`)
      .replace(/(?<!&)(\d)\|\|(\d)(?!&)/, (_, a, b) => `${a | b}`);
  }
  return value === '0';
}

/**
 * Matches what a copy adds to the name of its original, as in `log copy.go`, `Kopie von log.go`, `log (1).go`,
 * `log-LAPTOP.go` or `log_old.go`.
 */
const COPY_MARK = /[^\w-]|\d|^-[A-Z]|^[_-]?([Cc]opy|[Oo]ld|bak|[Bb]ackup|orig)[_-]?$/;
/** Go builds a file with this ending only for that system. */
export const FOR_OTHER_SYSTEM = /_(linux|darwin|windows|js|amd64|arm64)\.go$/;

/** True if Go itself may leave out a file, because of its name, or of a constraint in the old form `// +build`. */
export function mayBeIgnored(file: string, text: string): boolean {
  return FOR_OTHER_SYSTEM.test(file) || text.includes('+build');
}

/**
 * Finds the stray copies in a package. Returns the name of each copy's original, by the name of the copy.
 *
 * A file is a copy of another if its name is that file's name with a {@link COPY_MARK}, and if the other file also has
 * at least half of its declarations.
 *
 * @param files - The texts by their names.
 */
export function copiesIn(files: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const declared = new Map<string, ReadonlySet<string>>();
  const namesIn = (file: string): ReadonlySet<string> => {
    const names = declared.get(file) ?? declaredIn(files.get(file) ?? '');
    declared.set(file, names);
    return names;
  };
  const possibleOriginals = [...files]
    .filter(([file, text]) => !mayBeIgnored(file, text))
    .map(([file]) => file)
    .sort((one, other) => one.length - other.length);
  const copies = new Map<string, string>();
  for (const file of files.keys()) {
    const original = possibleOriginals.find((other) => {
      if (!isNamedLikeCopy(file, other)) return false;
      const shared = [...namesIn(file)].filter((name) => namesIn(other).has(name));
      return shared.length > 0 && 2 * shared.length >= namesIn(file).size;
    });
    if (original !== undefined) copies.set(file, original);
  }
  return copies;
}

function isNamedLikeCopy(file: string, original: string): boolean {
  const stem = file.slice(0, -'.go'.length);
  const originalStem = original.slice(0, -'.go'.length);
  return stem.includes(originalStem) && COPY_MARK.test(stem.replace(originalStem, ''));
}

/**
 * Matches a declaration in a text whose tokens are separated by spaces:
 *
 * - In ` func ( s * server ) vote (`, group 1 is the receiver's type `server`, and group 2 is the name `vote`.
 * - In ` func min (`, there is only group 2.
 * - In ` type entry ` or ` const ( a `, group 3 is the first name.
 *
 * `init` and `_` do not match, because a package can declare them many times.
 */
const DECLARATION =
  / func (?:\( (?:\w+ )?(?:\* )?(\w+) \) )?(?!(?:init|_|func|map|chan) )(\w+) [([]| (?:type|var|const) (?:\( )?(?!_ )(\w+)(?= )/g;

/**
 * Returns the names that a file declares outside all braces, such as `server.vote` for a method and `.min` otherwise.
 */
function declaredIn(source: string): ReadonlySet<string> {
  let topLevel = '';
  let depth = 0;
  for (const { kind, text } of goTokens(source)) {
    if (depth === 0 && kind !== 'comment' && kind !== 'text') topLevel += ` ${text}`;
    if (text === '{') depth++;
    if (text === '}') depth--;
  }
  const found = [...topLevel.matchAll(DECLARATION)];
  return new Set(
    found.map(
      ([, receiver = '', functionName, otherName]) => `${receiver}.${functionName ?? otherName}`,
    ),
  );
}
