/** A compiled file of private scenarios, and the error for a mistake in one. See `grade/private/`. */

/** An instructor's file of scenarios as plain data, which can be sent to another process. */
export interface PrivateScript {
  /** The id of the lab that gets the scenarios. */
  readonly lab: string;
  /** The path of the file, for messages. */
  readonly file: string;
  /** The bundled code with its loop guard. It has no comments and no paths. */
  readonly code: string;
  /** The source map of the code before the loop guard was put in. */
  readonly sourceMap: string;
  /** The texts that the loop guard inserted, see `sandbox/compile/insertions.ts`. */
  readonly insertions: readonly (readonly [number, number, number, string?])[];
}

/** A mistake in a private scenario. It is the instructor's, and never a verdict. The message starts with the place. */
export class PrivateScenarioError extends Error {
  override readonly name = 'PrivateScenarioError';
}
