/** The way in which the kit compiles its own JSON schemas. */

/**
 * Options for Ajv that save a command up to a second. Tests check the published schemas against the standard, and
 * Ajv's strict mode still refuses an unknown keyword in any schema.
 */
export const OWN_SCHEMA = { validateSchema: false, code: { optimize: false } } as const;
