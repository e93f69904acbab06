/** The error for invalid data from a submission. */

/** A handler returned something other than plain data. The message names the field: `state.log[3] is a proxy`. */
export class Refused extends Error {
  readonly #made = true;

  /** Works like `instanceof`, but never triggers a proxy trap. */
  static is(value: unknown): value is Refused {
    return typeof value === 'object' && value !== null && #made in value;
  }
}
