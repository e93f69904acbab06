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

/** The two operators of the standard module TLC that a formula may use. They only build functions. */
const OF_TLC = [':>', '@@'];

export class StudentFormula {
  /** The names of the parameters in the specification. */
  readonly params: readonly string[];
  /** The names, variables and fields that the formula mentions. */
  readonly words: ReadonlySet<string>;
  readonly #answers: Answers;
  /** Counts the steps of the formula, and stops it if it takes too many. */
  readonly #meter: Meter;
  readonly #compiler: Compiler;
  readonly #operator: Operator;
  readonly #run: Callable;

  /**
   * Compiles the definition with this name.
   *
   * @throws Refusal if it is missing or does not compile.
   */
  constructor(name: string, answers: Answers, evidence: Evidence, size: TrialSize = USUAL) {
    const { servers } = size;
    const raft = evidence.freshScope(servers);
    const ruleNames = Object.keys(rules);
    const isRule = ruleNames.includes(name);
    // A rule may use the earlier rules, and an invariant may use all. It gets their correct definitions and not the
    // student's, so that one mistake costs only one exercise.
    const givenRules = isRule ? ruleNames.slice(0, ruleNames.indexOf(name)) : ruleNames;
    const needs = needsOf(name, answers, givenRules);
    const { variables } = evidence.stage;
    this.params = isRule ? operatorNamed(raft, name).params.map((param) => param.name) : [];
    this.words = needs.words;
    this.#answers = answers;

    // The meter tracks the student's calls of the kit's operators, so that an error inside one points to its call.
    const callsGivenOperator = (call: ExprOf<'apply'>): boolean =>
      isOwnPlace(call.at, answers) && callsOneOf([...GIVEN.keys(), ...givenRules], call);
    this.#meter = new Meter(size === USUAL ? FORMULA_LIMITS : LARGE_LIMITS, callsGivenOperator);
    checkParameters(needs, this.params);

    // Resolve the names. This step and the next one add their errors to `complaints`.
    const complaints: Complaint[] = [];
    const base = standardScope();
    for (const rule of givenRules) base.bind(rule, operatorNamed(raft, rule));
    const elaboration = new Elaboration(
      { library: () => null, complaints, base },
      {
        constant: (param) => constantNamed(param.name, servers),
        variable: (variable) => variableNamed(variable, isRule ? null : variables),
      },
    );
    const scope = this.#refusingErrors(() => elaboration.scopeOf(moduleOf(needs)));
    refuseOnComplaint(complaints, answers, isRule);

    // Compile the definition.
    this.#operator = operatorNamed(scope, name);
    this.#compiler = compilerFor(new Memory(variables), complaints, this.#meter);
    this.#run = this.#refusingErrors(() => callableOf(this.#compiler, this.#operator));
    refuseOnComplaint(complaints, answers, isRule);
  }

  /** The value of a rule. @throws Refusal */
  readonly call: Callable = (args) => {
    this.#meter.begin();
    return this.#refusingErrors(() => this.#run(args));
  };

  /** The value of an invariant. @throws Refusal */
  valueIn(state: StageState): Value {
    this.#compiler.machine.set(state, []);
    return this.call([]);
  }

  /** The part of an invariant that is FALSE in a state, such as `i = j is false for i = s1, j = s2`. */
  reasonIn(state: StageState): string {
    const { body, scope } = this.#operator;
    this.valueIn(state); // Loads the state into the compiler's memory, where `reasonFor` reads it.
    const env = { scope, primed: false, settled: true };
    const isOwn = (at: Place): boolean => isOwnPlace(at, this.#answers);
    const reason = this.#refusingErrors(() => reasonFor(this.#compiler, body, env, isOwn));
    return reasonText(reason, [moduleOf({ units: [] }, this.#answers.text)]);
  }

  /** Turns every failure of the formula into a {@link Refusal}. */
  #refusingErrors<Returned>(work: () => Returned): Returned {
    try {
      return listingAtMost(FORMULA_LIMITS.elements, work);
    } catch (error) {
      if (error instanceof Refusal) throw error;
      if (!(error instanceof SpecError)) throw this.#refusalFor(evaluationError(error));
      const [first] = error.complaints;
      throw new Refusal('crashed', first?.at ?? null, first?.message ?? '');
    }
  }

  /**
   * Turns an evaluation error into a `Refusal` that points into the student's own lines. If the error is inside an
   * operator that the kit gives, it points to the student's call of that operator.
   */
  #refusalFor({ at, reason, limit }: ValueError): Refusal {
    // The depth at which the stack overflows depends on the machine. So a deep recursion and an endless one get the
    // same text, without a place.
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

/** Wraps units in a module. Only a caller that quotes the module needs to give its `text`. */
function moduleOf({ units }: Pick<Needs, 'units'>, text = ''): Module {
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

/**
 * Binds a variable that the student's module declares. `move` and `lastStep` belong to `Scripted.tla`, and are hidden.
 *
 * @param variables - The variables of the specification; `null` for a rule, which may use none.
 */
function variableNamed(name: string, variables: readonly string[] | null): Binding {
  if (variables === null) {
    return { kind: 'missing', why: `a rule may use its parameters, but not the variable ${name}` };
  }
  const index = name === 'move' || name === 'lastStep' ? -1 : variables.indexOf(name);
  return index < 0
    ? { kind: 'missing', why: `Raft has no variable ${name}` }
    : { kind: 'variable', index };
}

/** Refuses a definition unless it has as many parameters as in the specification, none of which is an operator. */
function checkParameters({ definition }: Needs, params: readonly string[]): void {
  const { name, at } = definition;
  const takesOnlyValues = definition.params.every(({ arity }) => arity === 0);
  if (definition.params.length === params.length && takesOnlyValues) return;
  const head = params.length === 0 ? name : `${name}(${params.join(', ')})`;
  throw new Refusal('crashed', at, `the definition must start with ${head} ==`);
}
