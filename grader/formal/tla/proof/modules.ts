/** Reads the three TLA+ modules of the safety proof from `spec/`, and has helpers to look into their syntax trees. */
import { type Complaint, SpecError } from '../error.ts';
import { baseScope, Elaboration, type Library } from '../semantics/modules.ts';
import type { Binding } from '../semantics/scope.ts';
import { standardModules } from '../standard/index.ts';
import type { Definition, Expr, Module, Unit } from '../syntax/ast.ts';
import type { Parse } from '../syntax/parse.ts';
import { refuse, unsupported } from './symbolic.ts';

export interface ProofModules {
  /** Logs.tla: the basic sets, such as `Term` and `Log`, and the assumptions about them. It has no variables. */
  readonly logs: Module;
  /** Core.tla: an abstract Raft, with its variables, `Init` and `Next`. */
  readonly core: Module;
  /** Proof.tla: the lemmas about Core.tla, and a theorem for each. */
  readonly proof: Module;
}

/** Parses and checks the modules. It refuses a name with two meanings, and a definition that uses itself. */
export function readModules(parse: Parse, readModuleText: (file: string) => string): ProofModules {
  /** Reads a module that must extend `bases`. It may have only plain definitions, and units of the `allowed` types. */
  const read = (
    name: string,
    bases: readonly string[],
    allowed: readonly Unit['type'][],
  ): Module => {
    const module = readModule(name, parse, readModuleText);
    checkExtends(module, bases);
    for (const unit of module.units) {
      const isPlain = unit.type === 'definition' && !unit.local && !unit.isFunction;
      if (isPlain || allowed.includes(unit.type)) continue;
      const what = unit.type === 'definition' ? 'this form of definition' : unit.type.toUpperCase();
      unsupported(unit, `${what} in ${name}.tla`);
    }
    return module;
  };
  const logs = read('Logs', ['Naturals', 'Sequences'], ['constants', 'assume']);
  const core = read('Core', ['Logs'], ['variables']);
  const proof = read('Proof', ['Core'], ['theorem']);
  const library: Library = (name) => (name === 'Logs' ? logs : core);
  checkNames(proof, library);
  return { logs, core, proof };
}

/**
 * The operators of the standard modules, such as `Len`. The translation for the solver knows them by their names, so no
 * module may give one another meaning.
 */
export const STANDARD = ['Naturals', 'Sequences', 'FiniteSets'].flatMap(
  (name) => standardModules.get(name) ?? [],
);

/** The operators that are built into the parser. It would ignore a module's own definition of one. */
const SYNTAX = String.raw`= # /= \in \notin /\ \land \/ \lor ~ \lnot \neg => <=> \equiv \X \times ' [] UNCHANGED TRUE FALSE`;

/** Resolves the names of a module as the model checker does, and refuses each name with two meanings. */
export function checkNames(root: Module, library: Library): void {
  const complaints: Complaint[] = [];
  // Only the names matter here, so each constant and variable gets a dummy value.
  const declared = (): Binding => ({ kind: 'value', value: false });
  const reserved = baseScope(STANDARD);
  for (const name of SYNTAX.split(' ')) reserved.bind(name, declared());
  // The first pass finds the errors that the model checker would find. The second finds redefined reserved names.
  for (const base of [baseScope(), reserved]) {
    // The scope is not needed. Building it adds each error to `complaints`.
    new Elaboration(
      { library, complaints, base, isStrict: true },
      { constant: declared, variable: declared },
    ).scopeOf(root);
    if (complaints.length > 0) throw new SpecError(complaints);
  }
}

export function readModule(
  name: string,
  parse: Parse,
  readModuleText: (file: string) => string,
): Module {
  const module = parse(readModuleText(`${name}.tla`), `${name}.tla`);
  return module.name === name ? module : refuse(module, `this module must be named ${name}`);
}

/** Refuses a module unless it extends all of `bases`, and otherwise only standard modules. */
function checkExtends(module: Module, bases: readonly string[]): void {
  const missing = bases.find((base) => !module.extends.some(({ name }) => name === base));
  if (missing !== undefined) refuse(module, `this module must extend ${missing}`);
  const other = module.extends.find(
    ({ name }) => !bases.includes(name) && !standardModules.has(name),
  );
  if (other !== undefined) unsupported(other, `EXTENDS ${other.name} here`);
}

export function definitionsOf(module: Module): Definition[] {
  return module.units.filter((unit) => unit.type === 'definition');
}

/** Returns a definition that the module must have. */
export function required(module: Module, name: string): Definition {
  const found = definitionsOf(module).find((each) => each.name === name);
  if (found?.params.length !== 0) {
    refuse(found ?? module, `this module must define ${name}, without parameters`);
  }
  return found;
}

/** Splits `A /\ (B /\ C)` into A, B and C. */
export function conjuncts(expr: Expr): Expr[] {
  return expr.type === 'and' ? expr.items.flatMap(conjuncts) : [expr];
}

/** Returns the name that an expression consists of. Refuses any other expression. */
export function nameOf(expr: Expr): string {
  if (expr.type === 'apply' && expr.args.length === 0 && expr.prefix.length === 0) return expr.name;
  return unsupported(expr, 'anything but a name here');
}

/** Returns the arguments, if the expression applies this operator. Otherwise it returns none. */
export function operands(expr: Expr, operator: string): readonly Expr[] {
  return expr.type === 'apply' && expr.name === operator ? expr.args : [];
}
