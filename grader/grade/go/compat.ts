/**
 * Release 0.7.0 added names to the contract in Go, which can break code that was written for 0.6.0. If a build fails
 * with such an error, it is repeated without these additions.
 */
import { goLibrary } from './library.ts';

/** The compiler's errors for code that the additions of 0.7.0 can break: literals without names, and a dot import. */
export const BROKEN_BY_ADDITIONS =
  /too few values|cannot convert|already declared through|redeclared in this block\s+\S*contract/;

/** Returns the library without the field `Voters` and without lab 3, so with the declarations of 0.6.0. */
export function goLibraryWithoutAdditions(): Readonly<Record<string, string>> {
  const files = Object.entries(goLibrary())
    .filter(([path]) => !/(service|values)\.go$/.test(path))
    .map(([path, text]) => [path, text.replace(/^.*(\bVoters\b|case "voters").*\n/gm, '')]);
  return Object.fromEntries(files);
}
