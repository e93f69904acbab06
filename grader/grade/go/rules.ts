/** The rules for a file of Go: the packages that it may import, the directives that it may have, and no goroutines. */
import { SubmissionError } from '../../run/submission-error.ts';
import { type GoToken, goTokens, lineAt } from './tokens.ts';
import { GRADERS_MODULE } from './versions.ts';

/**
 * The packages of the standard library that a submission may import. `built-ins.md` has the same list. Each
 * grading compiles or checks all of them, so the list leaves out large packages.
 */
export const STANDARD_PACKAGES: readonly string[] = [
  ...['bufio', 'bytes', 'cmp', 'container/heap', 'container/list', 'container/ring'],
  ...['encoding/base64', 'encoding/binary', 'encoding/hex', 'encoding/json', 'errors', 'fmt'],
  ...['hash/fnv', 'io', 'iter', 'log', 'maps', 'math', 'math/bits', 'reflect', 'slices', 'sort'],
  ...['strconv', 'strings', 'unicode', 'unicode/utf16', 'unicode/utf8'],
];

const NO_THREADS = 'The grader calls one handler at a time, and a handler never waits.';
/** The advice for a forbidden import. The first pattern that matches its path counts. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/^C$/, 'The build has no cgo.'],
  [/^net(\/|$)/, 'A server has no network. Send messages as effects.'],
  [
    /^(time|context)$/,
    'A server has no clock. Arm its timers with effects. A timer takes milliseconds as a plain number: 50, not `50 * time.Millisecond`.',
  ],
  [/(^|\/)contract$/, `${GRADERS_MODULE} Import "raft/contract".`],
  [/\/rand(\/|$)/, 'Use `env.Random()`, so that a run can be replayed.'],
  [/^sync(\/|$)/, `You need no locks. ${NO_THREADS}`],
  [
    /^encoding\/gob$/,
    'Its bytes depend on the order of maps, and on the types that other servers have encoded. Effects take your values as they are. For JSON, use `contract.Encode` and `contract.Decode`.',
  ],
  [/^(hash|crypto)(\/|$)/, 'For a hash, use "hash/fnv".'],
  [/^os$/, 'A server has no files. To print, use `fmt.Println`.'],
  // A path that begins with a domain, such as `github.com/…`.
  [
    /^[^/]*\./,
    'The build has no network, and downloads no module. Import your own folders as "raft/<folder>". To test a library, build raft.wasm yourself, in a folder without raft.go.',
  ],
  // Every other path.
  [
    /^/,
    `Import only "raft/contract", your own folders as "raft/<folder>", and ${STANDARD_PACKAGES.join(', ')}.`,
  ],
];

/** A package in a folder of the submission, such as `raft/util/log`. The group is the folder. */
const OWN_PACKAGE = /^raft\/(\w[\w-]*(?:\/\w[\w-]*)*)$/;
/**
 * Matches the start of a comment that the compiler obeys, such as `//go:embed` or `//line other.go:7`. These comments
 * could embed files, export functions, or name other lines.
 */
const DIRECTIVE = /^\/\/go:\w*|^\/[/*]line(?= .*:\d+(\*\/|\s*$))/s;
/**
 * The harmless directives. `//go:build go1.21` is not among them, because it changes the file's version of the
 * language.
 */
const ALLOWED_DIRECTIVE = /^\/\/go:(generate|noinline|fix|build(?!.*go1))(\s|$)/s;

/**
 * Checks a file against all rules. Returns the folders of the submission that it imports, which must be read too.
 *
 * @throws {@link SubmissionError} with the verdict "forbidden" if the file breaks a rule.
 */
export function checkedImports(file: string, source: string): readonly string[] {
  const refuse = ({ at }: GoToken, what: string, reason: string): never => {
    const where = `${file}:${lineAt(source, at)}`;
    throw new SubmissionError(`${what} is not allowed in a server. ${reason}`, where, 'forbidden');
  };
  const folders: string[] = [];
  // Where the token is: right after the keyword `import`, inside `import ( … )`, or elsewhere.
  let within: 'import' | 'list' | null = null;
  for (const token of goTokens(source)) {
    const { kind, text } = token;
    const mayBeForbidden = kind === 'comment' && !ALLOWED_DIRECTIVE.test(text);
    const directive = mayBeForbidden ? DIRECTIVE.exec(text)?.[0] : undefined;
    if (directive) refuse(token, `the directive \`${directive}\``, 'Remove it.');
    else if (text === 'go') refuse(token, 'a goroutine', NO_THREADS);
    else if (text === 'import') within = 'import';
    else if (text === '(' && within === 'import') within = 'list';
    else if (text === ')') within = null;
    else if (kind === 'text' && within !== null) {
      if (within === 'import') within = null;
      const path = text.slice(1, -1);
      const [, folder] = OWN_PACKAGE.exec(path) ?? [];
      const [, reason = ''] = REASONS.find(([pattern]) => pattern.test(path)) ?? [];
      if (folder !== undefined) folders.push(folder);
      else if (!STANDARD_PACKAGES.includes(path)) refuse(token, `the package "${path}"`, reason);
    }
  }
  // The build takes the contract from the kit, and not from the submission.
  return folders.filter((folder) => !/^contract(\/|$)/i.test(folder));
}
