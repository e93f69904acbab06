/** Finds where mutants change the reference. */

import type { Mutant } from '../../../mutants/mutant.ts';
import type { Edit } from '../../../sandbox/compile/bundle.ts';

/** A range of character offsets in a file. The end is exclusive. */
export interface Stretch {
  readonly start: number;
  readonly end: number;
}

/** A mutant's edit, expanded to whole lines. */
export interface MutantChange {
  readonly file: string;
  /** The text that differs. */
  readonly at: Stretch;
  /** The lines of the reference. */
  readonly before: string;
  /** The lines that replace them in the mutant. */
  readonly after: string;
}

/** Everything up to the last import of a file. */
const IMPORTS = /^[\s\S]*\bfrom '.*';\n/;

/**
 * Returns the changes that a mutant makes in the reference. Changed imports are left out.
 *
 * @param files - The source code of the reference, by file name.
 */
export function changesOf(
  { edits }: Mutant,
  files: ReadonlyMap<string, string>,
): readonly MutantChange[] {
  return edits.flatMap((edit) => {
    const text = files.get(edit.file) ?? '';
    const importsEnd = IMPORTS.exec(text)?.[0].length ?? 0;
    const start = text.indexOf(edit.find);
    // An edit can also change text that an earlier one has inserted. Then `start` is -1.
    if (start < importsEnd) return [];
    return [{ file: edit.file, at: differing(edit, start), ...linesOf(text, edit, start) }];
  });
}

/** Returns the text that an edit changes. For an insertion, this is the last visible character before it. */
function differing({ find, replace }: Edit, start: number): Stretch {
  const shorter = Math.min(find.length, replace.length);
  // The lengths of the prefix and of the suffix that both texts share. The two do not overlap.
  let prefix = 0;
  while (prefix < shorter && find[prefix] === replace[prefix]) prefix += 1;
  let suffix = 0;
  while (suffix < shorter - prefix && find.at(-1 - suffix) === replace.at(-1 - suffix)) suffix += 1;
  const end = find.length - suffix;
  const isInsertion = find.slice(prefix, end).trim() === '';
  if (!isInsertion) {
    const leadingSpaces = find.slice(prefix).search(/\S/);
    return { start: start + prefix + leadingSpaces, end: start + end };
  }
  const textBefore = find.slice(0, prefix).trimEnd();
  const last = start + Math.max(0, textBefore.length - 1);
  return { start: last, end: last + 1 };
}

/** Returns the whole lines that an edit at `start` touches, before and after the edit. */
function linesOf(text: string, { find, replace }: Edit, start: number) {
  // A newline at the end of `find` does not bring in the next line.
  const end = start + find.length - (find.endsWith('\n') ? 1 : 0);
  const from = text.lastIndexOf('\n', start - 1) + 1;
  const to = text.indexOf('\n', end);
  const after = `${text.slice(from, start)}${replace}${text.slice(start + find.length, to)}`;
  return { before: text.slice(from, to), after: after.trimEnd() };
}
