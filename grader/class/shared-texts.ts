/** Saves memory in a large class, whose results repeat the same names, titles and rules thousands of times. */

/** Replaces each text in parsed JSON with an equal one from `known`, and adds the new ones. */
export function shareTexts(value: object, known: Map<string, string>): void {
  for (const key in value) {
    const part: unknown = Reflect.get(value, key);
    if (typeof part === 'object' && part !== null) shareTexts(part, known);
    if (typeof part !== 'string') continue;
    const same = known.get(part);
    if (same === undefined) known.set(part, part);
    else Reflect.set(value, key, same);
  }
}
