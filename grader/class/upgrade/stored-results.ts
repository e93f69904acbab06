/** The shape of a results file of the versions 1 to 8, as a type and as a schema. Both say how it differs from today's. */
import type { Rule } from '../../checkers/property.ts';
import type { Grade, LabBase, LabGrade, ScenarioGrade, StoredNote } from '../../run/points.ts';
import schema from '../../run/report/results.schema.json' with { type: 'json' };
import type { RunVerdict } from '../../run/verdict.ts';

export interface OldResults extends Omit<Grade, 'version' | 'node' | 'labs'> {
  readonly version: number;
  /** Absent in version 1. It is `null` if a later kit has rescored such results. */
  readonly node?: string | null;
  readonly labs: readonly OldLab[];
}

export interface OldLab extends Omit<LabGrade, 'cap' | 'base' | 'scenarios'> {
  /** Release 0.1.0 has `forfeit` in its place. */
  readonly cap?: LabGrade['cap'];
  /** The points of all safety scenarios, which release 0.1.0 took away for a broken rule. */
  readonly forfeit?: {
    readonly points: number;
    readonly scenario: string;
    readonly rule: Rule;
  } | null;
  /** The original points by scenario, if a release from 0.4.0 to 0.7.0 has rescored results of version 1. */
  readonly basePoints?: LabBase['points'];
  /** Since version 5. Its `harmlessCost` came with version 6. */
  readonly base?: Pick<LabBase, 'points' | 'safetyCap' | 'basis'> & Partial<LabBase>;
  readonly scenarios: readonly OldScenario[];
}

/** `as070` is the failure of a service in Go that earned its points with the conversions of release 0.7.0. */
export interface OldScenario extends ScenarioGrade {
  readonly as070?: StoredNote;
  readonly failure: OldRun | null;
  readonly violation: OldRun | null;
  readonly ownFailure?: OldRun;
}

export interface OldRun extends RunVerdict {
  readonly as070?: StoredNote;
}

/** Returns the schema of {@link OldResults} of one version. */
export function oldResultsSchema(version: number): object {
  // Versions 8 and 9 only add optional fields.
  if (version >= 7) return changed(schema, { version: { const: version } });
  const { lab, base, scenario, run } = schema.$defs;
  const as070 = { $ref: '#/$defs/note' };
  const forfeit = {
    type: ['object', 'null'],
    properties: { points: { type: 'number' }, scenario: { type: 'string' } },
    required: ['points', 'scenario'],
  };
  return {
    ...changed(schema, { version: { type: 'integer' } }, ['node']),
    $defs: {
      ...schema.$defs,
      lab: changed(lab, { forfeit, basePoints: { $ref: '#/$defs/points' } }, ['cap', 'base']),
      base: changed(base, {}, ['harmlessCost']),
      scenario: changed(scenario, { as070 }),
      run: changed(run, { as070 }),
    },
  };
}

/** Returns the schema of an object with further properties, in which some are no longer required. */
function changed(
  object: { readonly properties: object; readonly required: readonly string[] },
  further: object,
  optional: readonly string[] = [],
): object {
  const required = object.required.filter((name) => !optional.includes(name));
  return { ...object, properties: { ...object.properties, ...further }, required };
}
