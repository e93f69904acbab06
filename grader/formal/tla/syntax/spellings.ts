/** The operators and names of other languages that the grammar accepts, although the checker's standard modules lack them. */

const AND = 'write /\\ for "and"';
const COMMENT = 'write \\* before a comment';

const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ['true', 'write TRUE'],
  ['false', 'write FALSE'],
  ['not', 'write ~ for "not"'],
  ['&&', AND],
  ['&', AND],
  ['||', 'write \\/ for "or"'],
  ['|', 'write \\/ for "or", and : for "such that"'],
  ['/', 'write \\div to divide integers'],
  ['**', 'write ^ for a power'],
  ['??', 'write IF, THEN and ELSE'],
  [':=', 'write = to compare, and EXCEPT for a changed copy'],
  ['//', COMMENT],
  ['--', COMMENT],
]);

/** Says what to write in TLA+ instead of a name from another language. Returns `undefined` for any other name. */
export function spellingAdvice(name: string): string | undefined {
  return SPELLINGS.get(name.toLowerCase());
}
