/**
 * Finds the runs in which a mutant of a state field changes a value. All its other runs equal those of its host, so it
 * need not play them. The host plays each run once, with a probe for each mutant.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { fixBuiltIns } from '../../sandbox/load/built-ins.ts';
import type { GeneratedMutant } from './generate.ts';

/** The edits that put the probes of these mutants into their host. A probe's number is its mutant's place. */
export function probeEdits(mutants: readonly GeneratedMutant[]): readonly Edit[] {
  const texts = new Map(mutants.map(({ edit, source }) => [edit.file, source]));
  return [...texts].map(([file, find]) => {
    const inserted = new Map<number, string>();
    const fields = mutants.flatMap(({ edit, field }, id) =>
      field && edit.file === file ? [{ ...field, id }] : [],
    );
    for (const { id, operator, code, start, end, lead } of fields.sort((a, b) => b.end - a.end)) {
      // A sibling's equal array is still another one, if the host changes arrays in place.
      const probe = `Array.probe(${id}, ${operator === 'sibling'}, ($) => (${code}), `;
      inserted.set(start, (inserted.get(start) ?? lead) + probe);
      inserted.set(end, `)${inserted.get(end) ?? ''}`);
    }
    const replace = find.split('').map((letter, at) => (inserted.get(at) ?? '') + letter);
    return { file, find, replace: replace.join('') };
  });
}

/** Lets probes report to the returned set. They use `Array`, because bundled code sees only built-in names. */
export function installProbes(): Set<number> {
  const hits = new Set<number>();
  function probe<Value>(
    id: number,
    byIdentity: boolean,
    wrong: (value: Value) => unknown,
    value: Value,
  ): Value {
    try {
      const isSame = byIdentity ? Object.is : isDeepStrictEqual;
      if (!hits.has(id) && !isSame(wrong(value), value)) hits.add(id);
    } catch {
      hits.add(id);
    }
    return value;
  }
  fixBuiltIns(); // It removes unknown members, once.
  Object.assign(Array, { probe });
  return hits;
}
