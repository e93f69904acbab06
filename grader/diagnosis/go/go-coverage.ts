/** The code in Go that has not run. */
import type { CodeCoverage, UnrunCode } from '../coverage.ts';
import { isGivenFile } from '../given-files.ts';
import { functionOf, type GoCode } from './go-code.ts';

/** @param ran - The numbers of the blocks that have run. */
export function goCoverage(code: GoCode, ran: ReadonlySet<number>): CodeCoverage {
  const blocks = code.blocks
    .flatMap(({ file, lines, statements }, at) => {
      const [first, last] = [lines[0], lines.at(-1)];
      if (!first || !last || isGivenFile(file)) return [];
      return [{ first, last, statements, owner: `${file} ${first.within}`, hasRun: ran.has(at) }];
    })
    .sort(
      ({ first: a }, { first: b }) =>
        Number(a.file > b.file) - Number(a.file < b.file) || a.line - b.line,
    );
  const covered = blocks.filter(({ hasRun }) => hasRun);
  const called = new Set(covered.map(({ owner }) => owner));
  const unrun: UnrunCode[] = [];
  for (const [at, { first, last, owner, hasRun }] of blocks.entries()) {
    if (hasRun) continue;
    const before = blocks[at - 1];
    // Neighbouring blocks of one function become one entry, so this block replaces the entry of the one before.
    const continuesGroup = before?.owner === owner && !before.hasRun;
    const group = continuesGroup ? unrun.pop() : undefined;
    unrun.push({
      place: group?.place ?? { file: first.file, line: first.line, column: 0 },
      lastLine: last.line,
      uncalled: called.has(owner) ? null : functionOf(first),
    });
  }
  const count = (some: typeof blocks): number =>
    some.reduce((sum, { statements }) => sum + statements, 0);
  return { all: count(blocks), ran: count(covered), summary: 'statements ran.', unrun };
}
