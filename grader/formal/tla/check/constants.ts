/**
 * Applies the CONSTANT section of a model's configuration to the names of its module. An entry has one of two forms:
 *
 * - `Servers = {s1, s2}` gives a value to a constant, or puts a value in the place of a definition.
 * - `Nat <- SmallNat` replaces a constant or a definition with another definition.
 */
import type { Complaint } from '../error.ts';
import type { Binding, ReplacementOf, Scope } from '../semantics/scope.ts';
import { uses } from '../semantics/usage.ts';
import type { Assignment, Config, ConfigName, Setting } from '../syntax/config.ts';
import { NOWHERE, setOf } from '../values/sets.ts';
import { internText, modelValueOf } from '../values/table.ts';
import type { Value } from '../values/value.ts';

/**
 * Returns the binding of a declared constant, and complains if the configuration lacks it. For `Name <- Definition` it
 * returns a placeholder, which {@link applyReplacements} replaces when all definitions are known.
 */
export function constantOf(
  { name, at }: ConfigName,
  config: Config,
  complaints: Complaint[],
): Binding {
  const to = config.constants.findLast((assignment) => assignment.name === name)?.to;
  const why = `the constant ${name} has no value in the configuration`;
  if (to === undefined) complaints.push({ at, message: why });
  else if ('value' in to) return { kind: 'value', value: valueOfSetting(to.value) };
  return { kind: 'missing', why };
}

/** Applies `Name <- Definition`, and `Name = value` for a name that is not a constant. Returns the errors. */
export function applyReplacements(
  scope: Scope,
  { constants }: Config,
  { module, variables }: { readonly module: string; readonly variables: readonly string[] },
): Complaint[] {
  const replaced = constants.filter(({ to }) => 'definition' in to).map(({ name }) => name);
  const originals = new Map(constants.map(({ name }) => [name, scope.find(name)]));
  // The variables and constants, which an INSTANCE could substitute.
  const declaredNames = [...variables, ...originals.keys()].filter(
    (name) => !isDefinition(originals.get(name)),
  );
  // Values come first, because `A <- B  B = 1` gives A the value 1.
  const ordered = constants.toSorted((a, b) => Number('value' in b.to) - Number('value' in a.to));
  return ordered.flatMap(({ name, to, at }) => {
    const old = originals.get(name);
    if (old === undefined) {
      if (namesModelValue({ name, to, at })) return [];
      return { at, message: `${name} is not defined in ${module}` };
    }
    if ('definition' in to) {
      const by = scope.find(to.definition);
      if (by === undefined) return { at, message: `${to.definition} is not defined` };
      if (to.definition !== name && replaced.includes(to.definition)) {
        return {
          at,
          message: `${to.definition} cannot replace ${name}, because it is replaced itself`,
        };
      }
      const areOperators = old.kind === 'operator' && by.kind === 'operator';
      if (areOperators && old.params.length !== by.params.length) {
        const params = old.params.map((param) => param.name).join(', ') || 'none';
        const message = `${by.name} replaces ${name} in ${module}, so it needs the same parameters: ${params}`;
        return { at: by.at, message };
      }
      scope.replace(old, replacementChooser(old, by, declaredNames));
    } else if (isDefinition(old)) {
      // A declared constant needs no replacement: `constantOf` has already given it its value.
      scope.replace(old, { kind: 'value', value: valueOfSetting(to.value) });
    }
    return [];
  });
}

/** True for an entry such as `s1 = s1`. As in TLC, it may name a model value that only the configuration uses. */
export function namesModelValue({ name, to }: Assignment): boolean {
  return 'value' in to && to.value.type === 'model' && to.value.value === name;
}

/** True for an operator, whether a module defines it or it is built in. */
export function isDefinition(binding: Binding | undefined): boolean {
  return binding?.kind === 'operator' || binding?.kind === 'builtin';
}

/**
 * Returns a function that chooses the replacement of `old`. The function gets `own`, the binding that this definition
 * has where it is used, and normally returns `by`.
 *
 * One case is not supported. `own` may belong to an `INSTANCE M WITH x <- e`, while `by` reads `x`. TLC would then
 * substitute `e` in `by` as well, and this checker cannot. The function returns a `missing` binding, whose use is an
 * error.
 */
function replacementChooser(
  old: Binding,
  by: Binding,
  declaredNames: readonly string[],
): ReplacementOf {
  return (own) => {
    if (own === old || own.kind !== 'operator' || old.kind !== 'operator') return by;
    const changed = declaredNames.find((name) => {
      const outer = old.scope.find(name);
      const isSubstituted = own.scope.find(name) !== outer;
      return isSubstituted && uses(by, outer);
    });
    if (changed === undefined) return by;
    const why = `replacing ${old.name} is not supported here: its replacement reads ${changed}, which an INSTANCE substitutes`;
    return { kind: 'missing', why };
  };
}

function valueOfSetting(setting: Setting): Value {
  switch (setting.type) {
    case 'number':
    case 'boolean':
      return setting.value;
    case 'string':
      return internText(setting.value);
    case 'model':
      return modelValueOf(setting.value);
    case 'set':
      return setOf(setting.items.map(valueOfSetting), NOWHERE);
  }
}
