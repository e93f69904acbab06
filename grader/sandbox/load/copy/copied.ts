/**
 * Marks the objects that the copier (`copy-out.ts`) has made. They are frozen and already checked, so the copier can
 * reuse them when a handler returns them again.
 *
 * The mark is a private field, so a submission can neither see nor forge it. A `WeakSet` would do the same, but adding
 * to it and collecting its garbage took a tenth of the time of a search.
 */

/** Its constructor returns the argument. So a subclass adds its fields to that object, instead of to a new one. */
class Existing {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: see above.
    return object;
  }
}

export class Copied extends Existing {
  readonly #mark = true;

  // The default constructor spreads its arguments, which is slow under SES.
  constructor(copy: object) {
    super(copy);
  }

  /** Marks an object that is not frozen yet. */
  static mark(copy: object): void {
    new Copied(copy);
  }

  static has(value: object): boolean {
    return #mark in value;
  }
}
