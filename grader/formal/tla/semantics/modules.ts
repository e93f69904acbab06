/**
 * Finds the meaning of each top-level name of a module, which compiler writers call elaboration. The result is a
 * `Scope`, which maps each name to a `Binding`: an operator, a variable, a value, and so on.
 *
 * Two statements bring in the names of another module:
 *
 * - `EXTENDS M` adds all names of `M`, including its constants and variables.
 * - `INSTANCE M WITH c <- e` adds the definitions of `M`, in which its constant or variable `c` stands for `e`. With a
 *   name, as in `I == INSTANCE M`, they are used as `I!Op`.
 */
import type { Complaint, Place } from '../error.ts';
import { core } from '../standard/core.ts';
import { standardModules, unsupportedNames } from '../standard/index.ts';
import type { Definition, Expr, Instance, Module, Param, Unit } from '../syntax/ast.ts';
import type { Builtin } from './builtin.ts';
import { checkDefinition, checkExpression, checkNew, withDeclared } from './defined.ts';
import { bindingOf, isRecursive } from './resolve.ts';
import { type Binding, definedBy, operatorOf, Scope } from './scope.ts';

/** Finds a module by its name; `null` if there is none. */
export type Library = (name: string) => Module | null;

/** Binds declared constants and variables: to configured values in a model, to substitutions in an INSTANCE. */
export interface Declared {
  readonly constant: (param: Param, at: Place) => Binding;
  readonly variable: (name: string, at: Place) => Binding;
}

/** An ASSUME. */
export interface Assumption {
  readonly body: Expr;
  readonly scope: Scope;
}

/** The names that a module exports: all that are not LOCAL. */
type ModuleNames = Map<string, Binding>;

/** Nested modules, each with the scope of its enclosing module. */
type InnerModules = Map<string, { readonly module: Module; readonly around: Scope }>;

export interface ElaborationContext {
  readonly library: Library;
  readonly complaints: Complaint[];
  /** The outermost scope; see {@link baseScope}. */
  readonly base: Scope;
  /**
   * Also complains if EXTENDS brings in a name that already means something else, or if a named INSTANCE reuses a name.
   * TLC only warns of some of these.
   */
  readonly isStrict?: boolean;
}

/** Returns the outermost scope, with the operators that are available in every module. */
export function baseScope(more: readonly Builtin[] = []): Scope {
  const scope = new Scope(null);
  for (const builtin of [...core, ...more]) scope.bind(builtin.name, { kind: 'builtin', builtin });
  return scope;
}

/**
 * Binds the names of a module and of all modules that it extends. They share their declared constants and variables.
 */
export class Elaboration {
  readonly assumptions: Assumption[] = [];
  readonly #shared: ElaborationContext;
  readonly #declared: Declared;
  readonly #namesByModule = new Map<string, ModuleNames>();
  readonly #inner: InnerModules;

  constructor(shared: ElaborationContext, declared: Declared, inner: InnerModules = new Map()) {
    this.#shared = shared;
    this.#declared = declared;
    this.#inner = inner;
  }

  /** Returns the scope of a module. */
  scopeOf(module: Module): Scope {
    const scope = new Scope(this.#shared.base);
    this.#namesByModule.set(module.name, this.#bindModule(module, scope));
    return scope;
  }

  /** Returns the names that a module exports. It may be a nested module, a standard module or a file. */
  namesOf(name: string, at: Place): ModuleNames {
    const known = this.#namesByModule.get(name);
    if (known !== undefined) return known;
    const inner = this.#inner.get(name);
    // As in TLC, a file with the name of a standard module does not replace its operators.
    const standard = standardModules.get(name);
    const module = standard === undefined ? this.#shared.library(name) : null;
    let names: ModuleNames = new Map();
    if (inner !== undefined) names = this.#bindModule(inner.module, new Scope(inner.around));
    else if (standard !== undefined) names = namesOfStandard(name, standard);
    else if (module !== null) names = this.#bindModule(module, new Scope(this.#shared.base));
    else
      this.#refuse({
        at,
        message: `there is no module ${name}; put ${name}.tla into the folder of this file`,
      });
    this.#namesByModule.set(name, names);
    return names;
  }

  readonly #refuse = (complaint: Complaint): void => {
    this.#shared.complaints.push(complaint);
  };

  /** Binds all names of a module in `scope`, and returns those that it exports. */
  #bindModule(module: Module, scope: Scope): ModuleNames {
    const names: ModuleNames = new Map();
    const bind = (name: string, binding: Binding, local = false) => {
      scope.bind(name, binding);
      if (!local) names.set(name, binding);
    };
    for (const { name, at } of module.extends) {
      for (const [each, binding] of this.namesOf(name, at)) {
        const old = names.get(each) ?? binding;
        // Standard modules share operators, such as the `+` of Naturals and Integers, but each has its own binding.
        const isSame = old === binding || (old.kind === 'builtin' && binding.kind === 'builtin');
        if (this.#shared.isStrict && !isSame)
          this.#refuse({ at, message: `${name} gives ${each} a second meaning; rename one` });
        bind(each, binding);
      }
    }
    const recursive = new Set<string>();
    for (const unit of module.units) this.#bindUnit(unit, { scope, bind, recursive });
    return names;
  }

  /** Binds the names of one top-level statement. */
  #bindUnit(unit: Unit, { scope, bind, recursive }: ModuleInProgress): void {
    switch (unit.type) {
      case 'constants':
        for (const param of unit.params) {
          checkNew(param.name, unit.at, scope, this.#refuse);
          bind(param.name, this.#declared.constant(param, unit.at));
        }
        return;
      case 'variables':
        for (const name of unit.names) {
          checkNew(name, unit.at, scope, this.#refuse);
          bind(name, this.#declared.variable(name, unit.at));
        }
        return;
      case 'recursive':
        for (const { name } of unit.params) recursive.add(name);
        return;
      case 'definition':
        this.#bindDefinition(unit, { scope, bind, recursive });
        return;
      case 'assume':
        checkExpression(unit.body, scope, this.#refuse);
        // As in TLC, an AXIOM is never evaluated.
        if (!unit.isAxiom) this.assumptions.push({ body: unit.body, scope });
        return;
      case 'module':
        this.#inner.set(unit.module.name, { module: unit.module, around: scope });
        return;
      case 'instance':
        this.#bindInstance(unit, { scope, bind, recursive });
    }
  }

  /** Checks a definition before its name is bound, because only a recursive one may use itself. */
  #bindDefinition(unit: Definition, { scope, bind, recursive }: ModuleInProgress): void {
    checkNew(unit.name, unit.at, scope, this.#refuse);
    const binding = definedBy(unit, operatorOf(unit, scope, isRecursive(unit, recursive)));
    if (binding.recursive) scope.bind(unit.name, binding);
    checkDefinition(unit, withDeclared(scope, recursive), this.#refuse);
    bind(unit.name, binding, unit.local);
  }

  /**
   * Binds an INSTANCE. Without a name, its definitions join the scope. With a name, as in `I(x) == INSTANCE M`, only
   * `I` is bound. Its function `open` returns the scope in which `I(a)!Op` finds `Op`.
   */
  #bindInstance(unit: Instance, { scope, bind }: ModuleInProgress): void {
    if (unit.name === null) {
      for (const [name, binding] of this.#instantiate(unit, scope)) bind(name, binding, unit.local);
      return;
    }
    if (this.#shared.isStrict) checkNew(unit.name, unit.at, scope, this.#refuse);
    const { params } = unit;
    // The scope for a use without arguments is always the same, and so is made only once.
    let withoutArgs: Scope | null = null;
    const open = (args: readonly Binding[]): Scope => {
      if (withoutArgs !== null && args.length === 0) return withoutArgs;
      let inner = scope;
      params.forEach((param, index) => {
        inner = inner.with(param.name, args[index] ?? { kind: 'missing', why: param.name });
      });
      const opened = new Scope(this.#shared.base);
      for (const [name, binding] of this.#instantiate(unit, inner)) opened.bind(name, binding);
      if (args.length === 0) withoutArgs = opened;
      return opened;
    };
    bind(unit.name, { kind: 'instance', params, open }, unit.local);
    // Opens the instance now, so that its errors are reported here rather than at its first use.
    open([]);
  }

  /**
   * Elaborates the module of an INSTANCE anew, and returns its definitions. Each of its constants and variables stands
   * for the expression after WITH, or else for the same name in `scope`.
   */
  #instantiate(unit: Instance, scope: Scope): ModuleNames {
    // The constants and variables that the module declares. `substituted` collects them during the elaboration.
    const parameters = new Set<string>();
    const substituted = (name: string): Binding => {
      parameters.add(name);
      const given = unit.substitutions.find((substitution) => substitution.name === name);
      if (given === undefined) {
        const why = `${unit.module} declares ${name}; define it here, or add WITH ${name} <- ... to the INSTANCE`;
        return scope.find(name) ?? { kind: 'missing', why };
      }
      const { value } = given;
      // In `WITH x <- y`, `x` gets the very binding of `y`, so a variable stays a variable.
      const isPlainName =
        value.type === 'apply' && value.args.length === 0 && value.prefix.length === 0;
      if (isPlainName) {
        const binding = scope.find(value.name);
        if (binding !== undefined) return binding;
      }
      return bindingOf(value, scope);
    };
    const declared: Declared = {
      constant: ({ name }) => substituted(name),
      variable: substituted,
    };
    const instance = new Elaboration(this.#shared, declared, new Map(this.#inner));
    const names = instance.namesOf(unit.module, unit.at);
    // A module that was not found has no names. `namesOf` has reported that, and one error is enough.
    for (const { name, value } of unit.substitutions) {
      if (parameters.has(name) || names.size === 0) continue;
      this.#refuse({ at: value.at, message: `${unit.module} has no constant or variable ${name}` });
    }
    return exportsOf(unit, names, parameters);
  }
}

/**
 * Returns the definitions of an instance, without its constants and variables (`parameters`).
 *
 * Some bindings are copied. A copy counts as a separate definition, so a configuration that replaces the original with
 * `Name <- Definition` leaves the copy alone. As in TLC, an instance exports copies if it has a name, if it is LOCAL,
 * or if the definition can see a substituted constant or variable.
 */
function exportsOf(
  unit: Instance,
  names: ModuleNames,
  parameters: ReadonlySet<string>,
): ModuleNames {
  const seesParameter = (binding: Binding): boolean =>
    binding.kind === 'operator' && [...parameters].some((name) => binding.scope.find(name));
  const needsCopy = (binding: Binding): boolean =>
    unit.name !== null || unit.local || seesParameter(binding);
  const defined = [...names].filter(([name]) => !parameters.has(name));
  return new Map(
    defined.map(([name, binding]) => [name, needsCopy(binding) ? { ...binding } : binding]),
  );
}

/** The module whose statements are being read. */
interface ModuleInProgress {
  readonly scope: Scope;
  /** Adds a name to the scope, and to the exports unless it is `local`. */
  readonly bind: (name: string, binding: Binding, local?: boolean) => void;
  /** The names that RECURSIVE has declared so far. */
  readonly recursive: Set<string>;
}

function namesOfStandard(module: string, builtins: readonly Builtin[]): ModuleNames {
  const names: ModuleNames = new Map(
    builtins.map((builtin) => [builtin.name, definedBy(builtin, { kind: 'builtin', builtin })]),
  );
  for (const name of unsupportedNames.get(module) ?? []) {
    names.set(name, { kind: 'missing', why: `${name} of the module ${module} is not supported` });
  }
  return names;
}
