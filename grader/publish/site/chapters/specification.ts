/** Finds the part of the specification that belongs to a rule of the reference. */
import type { Definitions, DefinitionText } from '../../../viewer/spec/definitions.ts';

/**
 * Returns the definitions that belong to a rule: first those that its comment names, then their helpers. A helper that
 * other definitions also use is left out.
 *
 * @param names - The text after `Spec` in the comment: `StoreEntries(s, m), FollowerCommit(s, m)`.
 */
export function definitionsFor(names: string, all: Definitions): readonly DefinitionText[] {
  // Each name that stands before a `(`.
  const shown = new Set([...names.matchAll(/\w+(?=\()/g)].map(([name]) => name));
  const isOnlyUsedHere = (name: string): boolean =>
    [...all].every(([user, { text }]) => shown.has(user) || user === name || !uses(text, name));
  // The loop also visits the names that it adds.
  for (const user of shown) {
    const text = all.get(user)?.text ?? '';
    for (const name of all.keys()) if (uses(text, name) && isOnlyUsedHere(name)) shown.add(name);
  }
  return [...shown].flatMap((name) => all.get(name) ?? []);
}

function uses(text: string, name: string): boolean {
  return new RegExp(String.raw`\b${name}\b`).test(text);
}
