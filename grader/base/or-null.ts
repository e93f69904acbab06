/** For an attempt whose failure needs no explanation. */

/** Returns the result of a function, or `null` if it throws. */
export function orNull<Value>(attempt: () => Value): Value | null {
  try {
    return attempt();
  } catch {
    return null;
  }
}
