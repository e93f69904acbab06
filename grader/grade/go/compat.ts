/**
 * Release 0.7.0 added names to the contract in Go, which can break code that was written for 0.6.0. If a build fails
 * with such an error, it is repeated without these additions.
 */
import { goLibrary } from './library.ts';

/** The compiler's errors for code that the additions of 0.7.0 can break: literals without names, and a dot import. */
export const BROKEN_BY_ADDITIONS =
  /too few values|cannot convert|already declared through|redeclared in this block\s+\S*contract/;

/** Matches the files of the contract that only lab 3 needs. */
const FILE_OF_LAB_3 = /(service|values)\.go$/;
/** Matches each whole line that has `Voters` or `case "voters"`. */
const LINE_ABOUT_VOTERS = /^.*(\bVoters\b|case "voters").*\n/gm;

/** Returns the library without the field `Voters` and without lab 3, so with the declarations of 0.6.0. */
export function goLibraryWithoutAdditions(): Readonly<Record<string, string>> {
  const files = Object.entries(goLibrary())
    .filter(([path]) => !FILE_OF_LAB_3.test(path))
    .map(([path, text]) => [path, text.replace(LINE_ABOUT_VOTERS, '')]);
  return Object.fromEntries(files);
}
