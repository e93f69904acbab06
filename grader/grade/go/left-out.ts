/** Recognizes the files of Go that are no part of a Raft: those that a build constraint excludes, and stray copies. */
import { goTokens } from './tokens.ts';

const BUILD_TAGS = ['wasip1', 'wasm', 'gc'];
/** The most operators of a constraint that are evaluated. */
const OPERATORS_MAX = 50;

/** True if a line such as `//go:build ignore` takes the file out of the grader's build. Go reports an invalid one. */
export function isExcluded(source: string): boolean {
  if (!source.includes('//go:build')) return false;
  const first = goTokens(source).find(
    ({ kind, text }) => kind !== 'comment' || /^\/\/go:build\s/.test(text),
  );
  if (first?.kind !== 'comment') return false;
  let value = first.text
    .replace('//go:build', '')
    .replace(/[\w.]+/g, (tag) => (BUILD_TAGS.includes(tag) || tag.startsWith('go1.') ? '1' : '0'))
    .replace(/\s/g, '');
  for (let step = 0; step < OPERATORS_MAX; step++) {
    value = value
      .replace(/\((\d)\)/, '$1')
      .replace(/!(\d)/g, (_, a) => `${1 - a}`)
      .replace(/(\d)&&(\d)/, (_, a, b) => `${a & b}`)
      .replace(/(?<!&)(\d)\|\|(\d)(?!&)/, (_, a, b) => `${a | b}`);
  }
  return value === '0';
}

/** The addition to a name in `log copy.go`, `Kopie von log.go`, `log (1).go`, `log-LAPTOP.go` or `log_old.go`. */
const COPY_MARK = /[^\w-]|\d|^-[A-Z]|^[_-]?([Cc]opy|[Oo]ld|bak|[Bb]ackup|orig)[_-]?$/;
/** Go builds a file with this ending only for that system. */
export const FOR_OTHER_SYSTEM = /_(linux|darwin|windows|js|amd64|arm64)\.go$/;

/** True if Go itself may leave out a file, for its name or for a constraint in the old form. */
export function mayBeIgnored(file: string, text: string): boolean {
  return FOR_OTHER_SYSTEM.test(file) || text.includes('+build');
}

/**
 * Returns the name of the original for each copy in a package. At least half the names of a copy are those of its original, so the two
 * would not compile together.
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
  const built = [...files]
    .filter(([file, text]) => !mayBeIgnored(file, text))
    .map(([file]) => file)
    .sort((one, other) => one.length - other.length);
  const copies = new Map<string, string>();
  for (const file of files.keys()) {
    const original = built.find((other) => {
      const [stem, inner] = [file.slice(0, -3), other.slice(0, -3)];
      if (!stem.includes(inner) || !COPY_MARK.test(stem.replace(inner, ''))) return false;
      const shared = [...namesIn(file)].filter((name) => namesIn(other).has(name));
      return shared.length > 0 && 2 * shared.length >= namesIn(file).size;
    });
    if (original !== undefined) copies.set(file, original);
  }
  return copies;
}

/** A function, a method with its type, or the first name of another declaration. Spaces separate the tokens. */
const DECLARATION =
  / func (?:\( (?:\w+ )?(?:\* )?(\w+) \) )?(?!(?:init|_|func|map|chan) )(\w+) [([]| (?:type|var|const) (?:\( )?(?!_ )(\w+)(?= )/g;

function declaredIn(source: string): ReadonlySet<string> {
  let [outer, depth] = ['', 0];
  for (const { kind, text } of goTokens(source)) {
    if (depth === 0 && kind !== 'comment' && kind !== 'text') outer += ` ${text}`;
    depth += Number(text === '{') - Number(text === '}');
  }
  const found = [...outer.matchAll(DECLARATION)];
  return new Set(found.map(([, type = '', name, other]) => `${type}.${name ?? other}`));
}
