/**
 * Compiles one definition of a student's module, with the definitions that it needs and no others. It sees the
 * standard modules and the correct definitions of earlier rules, and nothing else of the specification.
 */
import { evaluationError } from '../tla/check/outcome.ts';
import { reasonFor, reasonText } from '../tla/check/reason.ts';
import { type Complaint, SpecError } from '../tla/error.ts';
import type { Compiler } from '../tla/semantics/code.ts';
import { compilerFor } from '../tla/semantics/compile.ts';
import { Memory } from '../tla/semantics/memory.ts';
import { baseScope, Elaboration } from '../tla/semantics/modules.ts';
import type { Binding, Operator, Scope } from '../tla/semantics/scope.ts';
import { standardModules } from '../tla/standard/index.ts';
import type { Module } from '../tla/syntax/ast.ts';
import { listingAtMost, NOWHERE } from '../tla/values/sets.ts';
import type { Value } from '../tla/values/value.ts';
import type { Answers } from './answers.ts';
import type { Evidence } from './evidence.ts';
import { FORMULA_LIMITS, LARGE_LIMITS, Meter } from './meter.ts';
import { type Needs, needsOf } from './needs.ts';
import { Refusal } from './refusal.ts';
import { rules } from './rules.ts';
import { type TrialSize, USUAL } from './sizes.ts';
import { MODULE_FILE } from './slips.ts';
import {
  type Callable,
  callableOf,
  constantNamed,
  operatorNamed,
  type StageState,
} from './stage.ts';

const STANDARD = ['Naturals', 'Integers', 'Sequences', 'FiniteSets'];
/** The operators of the module TLC that have no effects. */
const OF_TLC = [':>', '@@'];

/** Names from other languages that the grammar accepts, and their TLA+. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ['true', 'TRUE'],
  ['false', 'FALSE'],
  ['null', 'Nil'],
  ['&&', '/\\'],
  ['||', '\\/'],
  ['/', '\\div'],
  ['//', '\\* before a comment'],
]);

export class StudentFormula {
  /** The names of the parameters in the specification. */
  readonly params: readonly string[];
  /** The names, variables and fields that the formula mentions. */
  readonly words: ReadonlySet<string>;
  readonly #answers: Answers;
  readonly #meter: Meter;
  readonly #compiler: Compiler;
  readonly #operator: Operator;
  readonly #run: Callable;

  /** @throws Refusal */
  constructor(name: string, answers: Answers, evidence: Evidence, size: TrialSize = USUAL) {
    const { servers } = size;
    const raft = evidence.freshScope(servers);
    const all = Object.keys(rules);
    const isRule = all.includes(name);
    const given = isRule ? all.slice(0, all.indexOf(name)) : all;
    const needs = needsOf(name, answers, given);
    const { variables } = evidence.stage;
    const complaints: Complaint[] = [];
    this.params = isRule ? operatorNamed(raft, name).params.map((param) => param.name) : [];
    this.words = needs.words;
    this.#answers = answers;
    this.#meter = new Meter(size === USUAL ? FORMULA_LIMITS : LARGE_LIMITS);
    checkHead(needs, this.params);
    const base = standardScope();
    for (const rule of given) base.bind(rule, operatorNamed(raft, rule));
    const elaboration = new Elaboration(
      { library: () => null, complaints, base },
      {
        constant: (param) => constantNamed(param.name, servers),
        variable: (variable) => variableNamed(variable, isRule ? null : variables),
      },
    );
    const scope = guarded(() => elaboration.scopeOf(moduleOf(needs, '')));
    this.#check(complaints);
    this.#operator = operatorNamed(scope, name);
    this.#compiler = compilerFor(new Memory(variables), complaints, this.#meter);
    this.#run = guarded(() => callableOf(this.#compiler, this.#operator));
    this.#check(complaints);
  }

  /** The value of a rule. @throws Refusal */
  readonly call: Callable = (args) => {
    this.#meter.begin();
    return guarded(() => this.#run(args));
  };

  /** The value of an invariant. @throws Refusal */
  valueIn(state: StageState): Value {
    this.#compiler.machine.set(state, []);
    return this.call([]);
  }

  /** The part of an invariant that is FALSE in a state, such as `i = j is false for i = s1, j = s2`. */
  reasonIn(state: StageState): string {
    const { body, scope } = this.#operator;
    this.valueIn(state);
    const env = { scope, primed: false, settled: true };
    const reason = guarded(() => reasonFor(this.#compiler, body, env));
    return reasonText(reason, [moduleOf({ units: [] }, this.#answers.text)]);
  }

  /** Throws the first complaint. A name is often undefined for a reason elsewhere in the module. */
  #check([first]: readonly Complaint[]): void {
    if (first === undefined) return;
    const { at, message, kind, name } = first;
    const { unreadable, imports, units } = this.#answers;
    if (kind === 'arity' && (name === 'Min' || name === 'Max'))
      throw new Refusal('crashed', at, `${message}; write ${name}({a, b})`);
    if (kind !== 'undefined' || name === undefined) throw new Refusal('crashed', at, message);
    const broken = unreadable.find(({ names }) => names.length === 0 || names.includes(name));
    if (broken !== undefined) throw new Refusal('crashed', broken.at, broken.message);
    const foreign = imports.find((module) => !STANDARD.includes(module));
    if (foreign !== undefined) {
      const why = `of ${foreign} or any other module than Integers, Sequences and FiniteSets`;
      throw new Refusal('forbidden', at, `${message}, and the lab has no operators ${why}`);
    }
    const isVariable = units.some((unit) => unit.type === 'variables' && unit.names.includes(name));
    const isLater = units.some((unit) => unit.type === 'definition' && unit.name === name);
    const spelling = SPELLINGS.get(name.toLowerCase());
    let advice = '';
    if (isVariable && this.params.length > 0) advice = `; write s.${name} for the field of s`;
    else if (isLater) advice = '; define it above its first use, or declare it with RECURSIVE';
    else if (spelling !== undefined) advice = `; write ${spelling}`;
    throw new Refusal('crashed', at, message + advice);
  }
}

function moduleOf({ units }: Pick<Needs, 'units'>, text: string): Module {
  return { name: 'Specify', at: { ...NOWHERE, file: MODULE_FILE }, text, extends: [], units };
}

function standardScope(): Scope {
  const scope = baseScope();
  const pure = (standardModules.get('TLC') ?? []).filter(({ name }) => OF_TLC.includes(name));
  for (const builtin of [...STANDARD.flatMap((name) => standardModules.get(name) ?? []), ...pure]) {
    scope.bind(builtin.name, { kind: 'builtin', builtin });
  }
  return scope;
}

/** @param variables - `null` for a rule. */
function variableNamed(name: string, variables: readonly string[] | null): Binding {
  if (variables === null) {
    return { kind: 'missing', why: `a rule may use its parameters, but not the variable ${name}` };
  }
  const index = name === 'move' || name === 'lastStep' ? -1 : variables.indexOf(name);
  return index < 0
    ? { kind: 'missing', why: `Raft has no variable ${name}` }
    : { kind: 'variable', index };
}

function checkHead({ definition }: Needs, params: readonly string[]): void {
  const { name, at } = definition;
  if (
    definition.params.length === params.length &&
    definition.params.every(({ arity }) => arity === 0)
  )
    return;
  const head = params.length === 0 ? name : `${name}(${params.join(', ')})`;
  throw new Refusal('crashed', at, `the definition must start with ${head} ==`);
}

/** Turns every failure of a student's formula into a {@link Refusal}. */
function guarded<Returned>(work: () => Returned): Returned {
  try {
    return listingAtMost(FORMULA_LIMITS.elements, work);
  } catch (error) {
    if (error instanceof Refusal) throw error;
    if (error instanceof SpecError)
      throw new Refusal(
        'crashed',
        error.complaints[0]?.at ?? null,
        error.complaints[0]?.message ?? '',
      );
    const { at, reason, limit } = evaluationError(error);
    // The depth at which the stack overflows depends on the machine, so both ends of a recursion read the same.
    if (limit === 'recursion') {
      throw new Refusal(
        'out of budget',
        null,
        'it is nested too deeply, or its recursion never ends',
      );
    }
    const verdict = limit === 'size' ? 'out of budget' : 'crashed';
    if (at.file === MODULE_FILE) throw new Refusal(verdict, at, reason);
    throw new Refusal(
      verdict,
      null,
      `it gives an earlier rule arguments that do not fit: ${reason}`,
    );
  }
}
