/**
 * Compiles one definition of a student's module, with the definitions that it needs and no others. It sees the
 * standard modules and the correct definitions of earlier rules, and nothing else of the specification.
 */
import { evaluationError } from '../tla/check/outcome.ts';
import { reasonFor, reasonText } from '../tla/check/reason.ts';
import { type Complaint, type Place, SpecError, type ValueError } from '../tla/error.ts';
import type { Compiler } from '../tla/semantics/code.ts';
import { compilerFor } from '../tla/semantics/compile.ts';
import { Memory } from '../tla/semantics/memory.ts';
import { baseScope, Elaboration } from '../tla/semantics/modules.ts';
import type { Binding, Operator, Scope } from '../tla/semantics/scope.ts';
import { standardModules } from '../tla/standard/index.ts';
import type { ExprOf, Module } from '../tla/syntax/ast.ts';
import { listingAtMost, NOWHERE } from '../tla/values/sets.ts';
import type { Value } from '../tla/values/value.ts';
import type { Answers } from './answers.ts';
import { refuseOnComplaint, STANDARD } from './complaints.ts';
import type { Evidence } from './evidence.ts';
import { GIVEN, isOwnPlace } from './given.ts';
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

/** The operators of the module TLC that have no effects. */
const OF_TLC = [':>', '@@'];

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
    this.#meter = new Meter(
      size === USUAL ? FORMULA_LIMITS : LARGE_LIMITS,
      (call) => isOwnPlace(call.at, answers) && callsOneOf([...GIVEN.keys(), ...given], call),
    );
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
    const scope = this.#guarded(() => elaboration.scopeOf(moduleOf(needs, '')));
    refuseOnComplaint(complaints, answers, isRule);
    this.#operator = operatorNamed(scope, name);
    this.#compiler = compilerFor(new Memory(variables), complaints, this.#meter);
    this.#run = this.#guarded(() => callableOf(this.#compiler, this.#operator));
    refuseOnComplaint(complaints, answers, isRule);
  }

  /** The value of a rule. @throws Refusal */
  readonly call: Callable = (args) => {
    this.#meter.begin();
    return this.#guarded(() => this.#run(args));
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
    const isOwn = (at: Place): boolean => isOwnPlace(at, this.#answers);
    const reason = this.#guarded(() => reasonFor(this.#compiler, body, env, isOwn));
    return reasonText(reason, [moduleOf({ units: [] }, this.#answers.text)]);
  }

  /** Turns every failure of the formula into a {@link Refusal}. */
  #guarded<Returned>(work: () => Returned): Returned {
    try {
      return listingAtMost(FORMULA_LIMITS.elements, work);
    } catch (error) {
      if (error instanceof Refusal) throw error;
      if (!(error instanceof SpecError)) throw this.#refusalFor(evaluationError(error));
      const [first] = error.complaints;
      throw new Refusal('crashed', first?.at ?? null, first?.message ?? '');
    }
  }

  /** Places an error in the student's own lines. If it is inside another definition, they have the call that led there. */
  #refusalFor({ at, reason, limit }: ValueError): Refusal {
    // The depth at which the stack overflows depends on the machine, so both ends of a recursion read the same.
    if (limit === 'recursion') {
      return new Refusal(
        'out of budget',
        null,
        'it is nested too deeply, or its recursion never ends',
      );
    }
    const verdict = limit === 'size' ? 'out of budget' : 'crashed';
    if (isOwnPlace(at, this.#answers)) return new Refusal(verdict, at, reason);
    const isInModule = at.file === MODULE_FILE;
    const call = this.#meter.failedCall;
    if (call === undefined) return new Refusal(verdict, isInModule ? at : null, reason);
    const where = isInModule ? `in line ${at.line}` : 'in the specification';
    const failure = `this call of ${call.name} fails ${where}: ${reason}`;
    const needs = GIVEN.get(call.name);
    const advice = needs === undefined ? '' : `. ${call.name} needs ${needs}`;
    return new Refusal(verdict, call.at, failure + advice);
  }
}

/** True if a call is of one of these operators, or passes one to another, as in `SelectSeq(log, IsNew)`. */
function callsOneOf(names: readonly string[], call: ExprOf<'apply'>): boolean {
  return [call, ...call.args].some((expr) => expr.type === 'apply' && names.includes(expr.name));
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
