/**
 * `Raft.tla`, compiled once so that operators can be exchanged between runs: for a weakening, for a student's rule, or
 * to record their inputs.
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

/** Binds the names of a module. Each variable is appended to `variables`. */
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
      variable: (name) => ({ kind: 'variable', index: variables.push(name) - 1 }),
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

const SCRIPTED = [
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

export class SpecStage {
  readonly variables: readonly string[];
  readonly #scope: Scope;
  readonly #compiler: Compiler;
  readonly #right = new Map<string, Callable>();
  readonly #init: () => StageState | null;
  readonly #move: () => StageState | null;
  #replaced: Replacements = {};

  /** @param exchangeable - The names of the operators that a step may replace. */
  constructor(modules: readonly Module[], exchangeable: ReadonlySet<string>) {
    const variables: string[] = [];
    const complaints: Complaint[] = [];
    const scope = scopeOf(modules, 'Scripted', variables);
    this.variables = variables;
    this.#scope = scope;
    this.#compiler = compilerFor(new Memory(variables), complaints);
    for (const name of SCRIPTED) {
      const binding = scope.find(name);
      if (binding !== undefined) scope.replace(binding, operatorNamed(scope, `Scripted${name}`));
    }
    const operators = [...exchangeable].map((name) => operatorNamed(scope, name));
    for (const operator of operators) scope.replace(operator, this.#switchFor(operator));
    for (const operator of operators) {
      this.#right.set(operator.name, callableOf(this.#compiler, operator));
    }
    this.#init = this.#action('Init', true);
    this.#move = this.#action('Move', false);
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
    return callableOf(this.#compiler, operatorOf(definition, this.#scope, false));
  }

  /** The initial state with this configuration. */
  start(servers: Value): StageState {
    const { next, versions } = this.#compiler.machine;
    next.fill(undefined);
    next[this.variables.indexOf('move')] = record({ input: servers });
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

  #switchFor({ name, params }: Operator): Binding {
    const apply = (...args: Value[]): Value =>
      (this.#replaced[name] ?? this.right(name))(args.slice(0, params.length));
    return { kind: 'builtin', builtin: { name, arity: params.length, apply } };
  }

  #action(name: string, primed: boolean): () => StageState | null {
    const { program, machine } = this.#compiler;
    let reached: StageState | null = null;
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
