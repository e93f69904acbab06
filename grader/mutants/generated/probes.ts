/**
 * Finds the runs in which a mutant of a state field changes a value. All its other runs equal those of its host, the
 * correct code, so it need not play them.
 *
 * The host plays each run once, with a probe for each mutant. A probe wraps the expression that the mutant would
 * change. It computes the mutant's wrong value, and notes a "hit" if that differs from the correct one. It always
 * returns the correct value, so the run stays the same.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { fixBuiltIns } from '../../sandbox/load/built-ins.ts';
import type { GeneratedMutant } from './generate.ts';

/**
 * The edits that put the probes of these mutants into their host. Each replaces a whole file. A probe's number is the
 * index of its mutant in the list.
 */
export function probeEdits(mutants: readonly GeneratedMutant[]): readonly Edit[] {
  const texts = new Map(mutants.map(({ edit, source }) => [edit.file, source]));
  return [...texts].map(([file, find]) => {
    // The text to insert before each position of the file.
    const inserted = new Map<number, string>();
    const fields = mutants.flatMap(({ edit, field }, id) =>
      field && edit.file === file ? [{ ...field, id }] : [],
    );
    // Longer expressions come first, so that their probes enclose those that begin at the same place.
    fields.sort((one, other) => other.end - one.end);
    for (const { id, operator, code, start, end, lead } of fields) {
      // If a mutant uses another field, compare by identity. Two equal arrays differ later if the host changes one.
      const byIdentity = operator === 'sibling';
      // The original expression becomes the last argument of this call.
      const probe = `Array.probe(${id}, ${byIdentity}, ($) => (${code}), `;
      inserted.set(start, (inserted.get(start) ?? lead) + probe);
      inserted.set(end, `)${inserted.get(end) ?? ''}`);
    }
    const replace = find.split('').map((letter, at) => (inserted.get(at) ?? '') + letter);
    return { file, find, replace: replace.join('') };
  });
}

/**
 * Defines the function that probes call, and returns the set of the probes with a hit. The function is a member of
 * `Array`, because bundled code sees only built-in names.
 */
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
      // The mutant would throw here too, and so change the run.
      hits.add(id);
    }
    return value;
  }
  // The first call of `fixBuiltIns` removes unknown members, so it must come before `probe` is added.
  fixBuiltIns();
  Object.assign(Array, { probe });
  return hits;
}
