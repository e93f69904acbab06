/** Finds the functions and the lines that a mistake changes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diffLines } from 'diff';
import { applyEdit, type Edit } from '../../sandbox/compile/bundle.ts';

/** A mistake in the code of a folder. */
export interface CodeChange {
  readonly folder: string;
  /** The edits of the same code without its mistake. */
  readonly right?: readonly Edit[];
  readonly wrong: readonly Edit[];
}

/** A method or a top-level declaration of a formatted file, in TypeScript or Go. A constant ends before the next line without an indent. */
const DECLARATION =
  /^(?:export )?(?:(?:func|function) [\s\S]*?^}$|const (\w+)[\s\S]*?;$(?!\n+ ))|^ {2}(?:\w+ )*\w+\(.*{$[\s\S]*?^ {2}}$/gm;

/** The lines of the changed declarations, such as `log.ts:17`. A changed constant includes its readers. */
export function changedDeclarations(change: CodeChange): readonly string[] {
  return changedFiles(change).flatMap(({ file, before, after }) => {
    const all = [...after.matchAll(DECLARATION)];
    const changed = all.filter(([code]) => !before.includes(code));
    return all
      .filter(
        (one) => changed.includes(one) || changed.some(([, name]) => name && one[0].includes(name)),
      )
      .flatMap(({ 0: code, index }) => {
        const first = after.slice(0, index).split('\n').length;
        return code.split('\n').map((_, at) => `${file}:${first + at}`);
      });
  });
}

const WORD = /\w/;

/** Each new or changed line with a word in it. A deletion has two lines: those before and after its place. */
export function changedPlaces(change: CodeChange): readonly (readonly string[])[] {
  return changedFiles(change).flatMap(({ file, before, after }) => {
    const places: number[][] = [];
    const parts = diffLines(before, after);
    let line = 1;
    for (const [at, { added, removed, value, count }] of parts.entries()) {
      const next = parts[at + 1];
      const isReplaced = next?.added && WORD.test(next.value);
      if (removed && !isReplaced) places.push([line - 1, line]);
      if (added)
        for (const [offset, text] of value.split('\n').entries())
          if (WORD.test(text)) places.push([line + offset]);
      if (!removed) line += count;
    }
    return places.map((lines) => lines.map((one) => `${file}:${one}`));
  });
}

export function changedFiles({
  folder,
  right = [],
  wrong,
}: CodeChange): readonly Record<'file' | 'before' | 'after', string>[] {
  return [...new Set(wrong.map(({ file }) => file))].map((file) => {
    const [before = '', after = ''] = [right, wrong].map((edits) =>
      edits
        .filter((edit) => edit.file === file)
        .reduce(applyEdit, readFileSync(join(folder, file), 'utf8')),
    );
    return { file, before, after };
  });
}
