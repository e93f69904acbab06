/**
 * Compiles `Raft.tla` so that a script can drive it, one move at a time. `Scripted.tla` defines the moves.
 *
 * The specification is compiled only once, but some operators can be exchanged in each step: for the wrong operator of
 * a weakening, for a student's rule, or for a function that records its arguments. Each call of such an operator goes
 * through a switch, which uses the replacement if there is one, and otherwise the definition of `Raft.tla`.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { NIL, serversValue } from '../conformance/messages.ts';
import { record } from '../conformance/values.ts';
import { type Complaint, SpecError } from '../tla/error.ts';
import type { Compiler } from '../tla/semantics/code.ts';
import { compilerFor } from '../tla/semantics/compile.ts';
import { Memory } from '../tla/semantics/memory.ts';
import { baseScope, Elaboration } from '../tla/semantics/modules.ts';
import { type Binding, type Operator, operatorOf, type Scope } from '../tla/semantics/scope.ts';
import type { Definition, Expr, Module } from '../tla/syntax/ast.ts';
import { NOWHERE } from '../tla/values/sets.ts';
import type { Value } from '../tla/values/value.ts';
import { SERVERS } from './moves.ts';

/** An operator as a function of its arguments. */
export type Callable = (args: readonly Value[]) => Value;

/** Functions that take the place of operators, by name. */
export type Replacements = Readonly<Record<string, Callable>>;

/** The values of all variables, in the order of {@link SpecStage.variables}. */
export type StageState = readonly Value[];

/** Compiles an operator to a function. */
export function callableOf(compiler: Compiler, { params, body, scope }: Operator): Callable {
  const { machine } = compiler;
  // Each parameter gets a register, a slot in the memory of the compiled code. A call puts its arguments there.
  const first = machine.free;
  const inner = params.reduce(
    (outer, { name }) => outer.with(name, { kind: 'register', register: machine.register() }),
    scope,
  );
  const run = compiler.run(compiler.value(body, { scope: inner, primed: false, settled: true }));
  return (args) => {
    args.forEach((value, place) => {
      machine.registers[first + place] = value;
    });
    return run() as Value;
  };
}

/**
 * Resolves the names of the module `root`, and returns its scope.
 *
 * @param variables - An empty list, which this function fills with the names of the variables.
 * @param servers - The value of the constant `Server`.
 */
export function scopeOf(
  modules: readonly Module[],
  root: string,
  variables: string[],
  servers = SERVERS,
): Scope {
  const library = (name: string) => modules.find((module) => module.name === name) ?? null;
  const module = library(root);
  if (module === null) throw new Error(`the specification has no module ${root}`);
  const complaints: Complaint[] = [];
  const scope = new Elaboration(
    { library, complaints, base: baseScope() },
    {
      constant: ({ name }) => constantNamed(name, servers),
      variable: (name) => {
        variables.push(name);
        return { kind: 'variable', index: variables.length - 1 };
      },
    },
  ).scopeOf(module);
  if (complaints.length > 0) throw new SpecError(complaints);
  return scope;
}

/** The constants that a student's module shares with the specification. */
export function constantNamed(name: string, servers: readonly ServerId[]): Binding {
  if (name === 'Server') return { kind: 'value', value: serversValue(servers) };
  if (name === 'Nil') return { kind: 'value', value: NIL };
  return { kind: 'missing', why: `${name} has no value: the only constants are Server and Nil` };
}

export function operatorNamed(scope: Scope, name: string): Operator {
  const binding = scope.find(name);
  if (binding?.kind !== 'operator') throw new Error(`the specification has no operator ${name}`);
  return binding;
}

/**
 * The places at which `Raft.tla` leaves a choice open. Each name X is replaced with `ScriptedX` of `Scripted.tla`,
 * which makes one choice. So a move has only one result.
 */
const SCRIPTED_CHOICES = [
  'InitialServers',
  'Remains',
  'Answers',
  'RetryIndexes',
  'ReplyIndexes',
  'RestartIndexes',
  'Installs',
  'MayDisregard',
  'FirstEntries',
  'Replications',
];

/** The compiled specification. It keeps no state of a run, so all runs share it. */
export class SpecStage {
  readonly variables: readonly string[];
  readonly #scope: Scope;
  readonly #compiler: Compiler;
  readonly #right = new Map<string, Callable>();
  readonly #init: () => StageState | null;
  readonly #move: () => StageState | null;
  /** The replacements of the step that is being taken. */
  #replaced: Replacements = {};

  /** @param exchangeable - The names of the operators that a step may replace. */
  constructor(modules: readonly Module[], exchangeable: ReadonlySet<string>) {
    const variables: string[] = [];
    const complaints: Complaint[] = [];
    const scope = scopeOf(modules, 'Scripted', variables);
    this.variables = variables;
    this.#scope = scope;
    this.#compiler = compilerFor(new Memory(variables), complaints);
    // Leave only one choice wherever `Raft.tla` has several.
    for (const name of SCRIPTED_CHOICES) {
      const binding = scope.find(name);
      if (binding !== undefined) scope.replace(binding, operatorNamed(scope, `Scripted${name}`));
    }
    // Install all switches before compiling, so that the correct definitions also call each other through them.
    const operators = [...exchangeable].map((name) => operatorNamed(scope, name));
    for (const operator of operators) scope.replace(operator, this.#switchFor(operator));
    for (const operator of operators) {
      this.#right.set(operator.name, callableOf(this.#compiler, operator));
    }
    this.#init = this.#compileAction('Init', { primed: true });
    this.#move = this.#compileAction('Move', { primed: false });
    if (complaints.length > 0) throw new SpecError(complaints);
  }

  /** The definition of an exchangeable operator in `Raft.tla`. */
  right(name: string): Callable {
    const right = this.#right.get(name);
    if (right === undefined) throw new Error(`${name} cannot be exchanged`);
    return right;
  }

  /** Compiles a definition that uses the names of `Raft.tla`. */
  compile(definition: Definition): Callable {
    const isRecursive = false;
    return callableOf(this.#compiler, operatorOf(definition, this.#scope, isRecursive));
  }

  /** The initial state with this configuration. */
  start(servers: Value): StageState {
    const { next, versions } = this.#compiler.machine;
    next.fill(undefined);
    // `Init` is compiled to build the next state, and reads the configuration from `move` there.
    next[this.variables.indexOf('move')] = record({ input: servers });
    // Both states count as changed, so that no cached value is used.
    versions[0] += 1;
    versions[1] += 1;
    return this.#init() ?? [];
  }

  /** The state after a move; `null` if the move is impossible. */
  step(state: StageState, move: Value, replaced: Replacements): StageState | null {
    const { machine } = this.#compiler;
    machine.set(state.with(this.variables.indexOf('move'), move), []);
    machine.next.fill(undefined);
    this.#replaced = replaced;
    try {
      return this.#move();
    } finally {
      this.#replaced = {};
    }
  }

  /**
   * Makes the stand-in for an exchangeable operator. It calls the step's replacement, or else the correct definition.
   */
  #switchFor({ name, params }: Operator): Binding {
    const apply = (...args: Value[]): Value =>
      (this.#replaced[name] ?? this.right(name))(args.slice(0, params.length));
    return { kind: 'builtin', builtin: { name, arity: params.length, apply } };
  }

  /**
   * Compiles an action to a function that returns its first resulting state; `null` if the action is not enabled.
   *
   * @param options - `primed` is for `Init`, whose variables have no primes but must be assigned in the next state.
   */
  #compileAction(name: string, { primed }: { readonly primed: boolean }): () => StageState | null {
    const { program, machine } = this.#compiler;
    let reached: StageState | null = null;
    // The compiled action calls this with its result in `machine.next`. Returning true asks for no further result.
    const found = (): boolean => {
      reached = machine.next.map((value) => value ?? NIL);
      return true;
    };
    const call: Expr = { type: 'apply', prefix: [], name, args: [], at: NOWHERE };
    const env = { scope: this.#scope, primed, settled: false };
    const run = program.run(this.#compiler.action(call, env, `${program.constant(found)}()`));
    return () => (run() === true ? reached : null);
  }
}
