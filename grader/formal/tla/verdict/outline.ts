/**
 * Reads what a model asks for: its properties, and all that narrows its search. Both checkers start here.
 *
 * This only resolves names, and compiles nothing. So it also works for a module that only TLC can evaluate.
 */
import { applyReplacements, isDefinition, namesModelValue } from '../check/constants.ts';
import { type Formula, partsOf } from '../check/formula.ts';
import { type Complaint, isStackOverflow, SpecError, specError } from '../error.ts';
import type { Compiler } from '../semantics/code.ts';
import { compilerFor } from '../semantics/compile.ts';
import { lookUp } from '../semantics/defined.ts';
import { Memory } from '../semantics/memory.ts';
import { baseScope, Elaboration, type Library } from '../semantics/modules.ts';
import type { Scope } from '../semantics/scope.ts';
import { containsMatch, type Test } from '../semantics/usage.ts';
import type { Expr, Module } from '../syntax/ast.ts';
import type { ConfigName, TlcConfig } from '../syntax/config.ts';

/** A formula under INVARIANT, PROPERTY or POSTCONDITION. */
export interface ListedProperty {
  readonly name: string;
  /**
   * The subjects of its conjuncts: the initial states, all states, all steps, whole behaviours (liveness), or the end of
   * the check.
   */
  readonly about: readonly ('initial' | 'invariant' | 'step' | 'liveness' | 'end')[];
}

/** An entry of the configuration that changes a definition. */
export interface ReplacedDefinition {
  readonly name: string;
  /** The new definition, unless the entry has a value or a form that only TLC reads. */
  readonly by?: string;
}

export interface ModelOutline {
  readonly properties: readonly ListedProperty[];
  /** The replacements that change the meaning of a property. */
  readonly replacements: readonly ReplacedDefinition[];
  /** False for a module without variables, which has only assumptions. */
  readonly hasStates: boolean;
  readonly hasAssumptions: boolean;
  /** True if a step evaluates `Assert`. */
  readonly hasAssertions: boolean;
  readonly checksDeadlock: boolean;
  /** The entries that leave out states, such as `CONSTRAINT Small`. */
  readonly restrictions: readonly string[];
  /** True if the states depend on random choices. */
  readonly isRandom: boolean;
  /** True if a formula can end TLC's run, with `TLCSet("exit", TRUE)`. */
  readonly canExit: boolean;
  /** True if the SPECIFICATION may rule out a behaviour that stutters forever. */
  readonly hasFairness: boolean;
  /** The modules with a PlusCal algorithm whose translation is not known to match it. */
  readonly translations: readonly Module[];
}

/** @throws SpecError with each entry of the configuration that has no effect. */
export function outlineOf(root: Module, config: TlcConfig, library: Library): ModelOutline {
  try {
    const names = resolveNames(root, config, library);
    const complaints = [...idleConstants(config, names), ...idleFormulas(config, names)];
    if (complaints.length > 0) throw new SpecError(complaints);
    return outlineIn(config, names);
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    const hint = 'look for a module that uses itself, or for Old <- New where New uses Old';
    throw specError(root.at, `the definitions are circular, or nested too deeply; ${hint}`);
  }
}

/** The names of a root module, with the configuration's replacements. */
interface ModelNames {
  readonly root: Module;
  readonly scope: Scope;
  readonly compiler: Compiler;
  /** All modules that were read from files. */
  readonly modules: readonly Module[];
  /** False if a module has no file. TLC may still find it, in its jar or further down in the root's file. */
  readonly hasAllModules: boolean;
  readonly variables: readonly string[];
  readonly replacements: readonly ReplacedDefinition[];
  readonly hasAssumptions: boolean;
}

function resolveNames(root: Module, config: TlcConfig, library: Library): ModelNames {
  const modules = new Set([root]);
  let hasAllModules = true;
  const recording: Library = (name) => {
    const module = library(name);
    if (module === null) hasAllModules = false;
    else modules.add(module);
    return module;
  };
  // The checker that runs the model reports the errors in its modules.
  const ignored: Complaint[] = [];
  const variables: string[] = [];
  const elaboration = new Elaboration(
    { library: recording, complaints: ignored, base: baseScope() },
    {
      constant: () => ({ kind: 'missing', why: 'it is a constant' }),
      variable: (name) => ({ kind: 'variable', index: variables.push(name) - 1 }),
    },
  );
  const scope = elaboration.scopeOf(root);
  const replacements = config.constants
    .filter((entry) => isDefinition(scope.find(entry.name)) && !namesModelValue(entry))
    .map(({ name, to }) => ({ name, ...('definition' in to && { by: to.definition }) }));
  applyReplacements(scope, config, { module: root.name, variables });
  return {
    root,
    scope,
    compiler: compilerFor(new Memory(variables), ignored, null),
    modules: [...modules],
    hasAllModules,
    variables,
    replacements: [...replacements, ...config.qualified.map(({ name }) => ({ name }))],
    hasAssumptions: elaboration.assumptions.length > 0,
  };
}

/** Finds the entries of CONSTANT that change nothing, or that switch off a property. TLC accepts them silently. */
function idleConstants(config: TlcConfig, names: ModelNames): Complaint[] {
  const { root, scope, modules, variables, hasAllModules } = names;
  const isDefined = (name: string): boolean => scope.find(name) !== undefined;
  // Where the kit cannot resolve a name, it must at least occur in a module.
  const isMentioned = (name: string): boolean =>
    isDefined(name) || modules.some(({ text }) => new RegExp(`\\b${name}\\b`).test(text));
  const listed = [...config.invariants, ...config.properties].map(({ name }) => name);
  const plain = config.constants.flatMap((entry): Complaint[] => {
    const { name, to, at } = entry;
    const last = config.constants.findLast((other) => other.name === name) ?? entry;
    if (last !== entry && !(namesModelValue(entry) && namesModelValue(last))) {
      return [{ at, message: `${name} is set again in line ${last.at.line}; keep one entry` }];
    }
    if (variables.includes(name)) {
      return [{ at, message: `${name} is a variable; give it its value in the initial predicate` }];
    }
    // Both checkers refuse `Name <- Definition` for an unknown name themselves.
    if ('definition' in to) return [];
    if (listed.includes(name)) {
      return [{ at, message: `this entry replaces the property ${name} with a value; remove it` }];
    }
    const isKnown = namesModelValue(entry) || (hasAllModules ? isDefined(name) : isMentioned(name));
    return isKnown ? [] : [{ at, message: `${name} is not defined in ${root.name}` }];
  });
  const qualified = config.qualified
    .filter(({ name }) => !isMentioned(name))
    .map(({ name, at }) => ({ at, message: `${name} is not defined in any module` }));
  return [...plain, ...qualified];
}

/** Finds the formulas that no checker would evaluate, because the model has no states. */
function idleFormulas(config: TlcConfig, { root, variables }: ModelNames): Complaint[] {
  if (behaviourIn(config).length > 0) return [];
  if (variables.length > 0) {
    const message =
      'the configuration needs SPECIFICATION with Init /\\ [][Next]_v, or INIT and NEXT';
    return [{ at: root.at, message }];
  }
  const { invariants, properties, postconditions, symmetry, view } = config;
  const claims = [...invariants, ...properties, ...postconditions];
  const formulas = [...claims, ...constraintsIn(config), symmetry, view];
  return formulas
    .filter((named) => named !== null)
    .map(({ name, at }) => ({
      at,
      message: `${root.name} has no variables, so ${name} is never evaluated; to check it, write ASSUME ${name} in the module`,
    }));
}

function outlineIn(config: TlcConfig, names: ModelNames): ModelOutline {
  const { scope, compiler, hasAssumptions } = names;
  const formulaOf = ({ name, at }: ConfigName): Formula => ({
    expr: { type: 'apply', prefix: [], name, args: [], at },
    scope,
  });
  const anyHas = (formulas: readonly ConfigName[], test: Test): boolean =>
    formulas.some((named) => containsMatch(formulaOf(named).expr, scope, test));
  const { invariants, properties, postconditions, view, symmetry } = config;
  const behaviour = behaviourIn(config);
  const entries = (keyword: string, formulas: readonly (ConfigName | null)[]): string[] =>
    formulas.flatMap((named) => (named === null ? [] : `${keyword} ${named.name}`));
  const listed = ({ name }: ConfigName, about: ListedProperty['about']) => ({ name, about });
  const claims = [...invariants, ...properties, ...postconditions];
  const isUsedByClaim = ({ name }: ReplacedDefinition): boolean =>
    anyHas(claims, (expr) => expr.type === 'apply' && expr.name === name);
  const specification = config.specification && formulaOf(config.specification);
  return {
    properties: [
      ...invariants.map((named) => listed(named, ['invariant'])),
      ...properties.map((named) => listed(named, subjectsOf(compiler, formulaOf(named)))),
      ...postconditions.map((named) => listed(named, ['end'])),
    ],
    replacements: names.replacements.filter(isUsedByClaim),
    hasStates: behaviour.length > 0,
    hasAssumptions,
    hasAssertions: anyHas(behaviour, isAssertion),
    checksDeadlock: config.checkDeadlock,
    restrictions: [
      ...entries('CONSTRAINT', config.constraints),
      ...entries('ACTION_CONSTRAINT', config.actionConstraints),
      ...entries('VIEW', [view]),
      ...entries('SYMMETRY', [symmetry]),
    ],
    isRandom: anyHas([...behaviour, ...constraintsIn(config)], isRandomChoice),
    canExit: anyHas([...behaviour, ...constraintsIn(config), ...invariants, ...properties], isExit),
    hasFairness: specification !== null && subjectsOf(compiler, specification).includes('liveness'),
    translations: names.modules.filter(({ text }) => HAS_TRANSLATION.test(text)),
  };
}

const HAS_TRANSLATION = /^(?=.*--(fair\s+)?algorithm\b).*\bBEGIN TRANSLATION\b/s;

function behaviourIn({ specification, init, next }: TlcConfig): ConfigName[] {
  return [specification, init, next].filter((named) => named !== null);
}

function constraintsIn({ constraints, actionConstraints }: TlcConfig): ConfigName[] {
  return [...constraints, ...actionConstraints];
}

/** Returns what the conjuncts of a PROPERTY are about. */
function subjectsOf(compiler: Compiler, formula: Formula): ListedProperty['about'] {
  return partsOf(compiler, formula).flatMap(({ kind, expr, scope }): ListedProperty['about'] => {
    if (kind === 'fairness' || kind === 'temporal') return ['liveness'];
    // The kit cannot look into `Spec!1`, or into a name that it does not know. That may be a formula of any kind.
    const isUnknown = expr.type === 'apply' && lookUp(expr, scope) === null;
    const isOpaque = isUnknown || containsMatch(expr, scope, isUnsupported);
    return kind === 'initial' && isOpaque ? ['initial', 'liveness'] : [kind];
  });
}

function isUnsupported({ type }: Expr): boolean {
  return type === 'unsupported';
}

/** The assertion in `ModelGoals.tla` only says that a model has reached its goals. It claims nothing about a state. */
function isAssertion(expr: Expr): boolean {
  return expr.type === 'apply' && expr.name === 'Assert' && expr.at.file !== 'ModelGoals.tla';
}

/** The operators of the standard modules TLC and Randomization that draw at random. */
const RANDOM = ['RandomElement', 'RandomSubset', 'RandomSetOfSubsets'];

function isRandomChoice(expr: Expr): boolean {
  return expr.type === 'apply' && RANDOM.includes(expr.name);
}

function isExit(expr: Expr): boolean {
  if (expr.type !== 'apply' || expr.name !== 'TLCSet') return false;
  const [key] = expr.args;
  return key?.type === 'string' && key.value === 'exit';
}
