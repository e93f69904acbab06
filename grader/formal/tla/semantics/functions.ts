/**
 * Compiles functions and records to JavaScript: their literals, `f[x]`, `r.name` and EXCEPT. The result is a `Code`:
 * the JavaScript text, and facts about what it depends on. `combine` adds up these facts from the parts.
 *
 * The text calls the functions of `library.ts`, such as `applied` and `funcWith`. A register is a slot `r[n]` that
 * holds the value of a bound name while the code runs.
 */
import type { Place } from '../error.ts';
import type { Expr, ExprOf, Update } from '../syntax/ast.ts';
import { recordSet } from '../values/lazy-sets.ts';
import { inOrder } from '../values/order.ts';
import { NOWHERE, setOf } from '../values/sets.ts';
import { internText } from '../values/table.ts';
import type { Result } from '../values/value.ts';
import { type Code, type Compiler, combine, type Env, hideOwnRegisters } from './code.ts';
import type { FieldAccess } from './library.ts';
import { compileLoops, type Loops, writeLoops } from './loops.ts';

/** `[x \in S |-> e]` */
export function lambdaFunction(
  compiler: Compiler,
  { bounds, body, at }: ExprOf<'map' | 'function'>,
  env: Env,
): Code {
  const loops = compileLoops(compiler, bounds, env);
  const value = compiler.value(body, loops.inner);
  const text = tabulate(compiler, loops, { value: value.text, at });
  return combine(compiler, [...loops.sets, hideOwnRegisters(value, loops.first)], text);
}

/**
 * Returns JavaScript that builds a function by evaluating `value` for each element of its domain. With one bound name,
 * the domain is its set. With several, as in `[x \in S, y \in T |-> e]`, the keys are tuples.
 */
export function tabulate(
  compiler: Compiler,
  { loops }: Loops,
  { value, at }: { readonly value: string; readonly at: Place },
): string {
  const { program } = compiler;
  const place = program.constant(at);
  const result = program.name();
  const [only] = loops;
  if (only !== undefined && loops.length === 1) {
    const domain = program.name();
    const loopText = writeLoops(
      compiler,
      [{ ...only, set: domain, isSet: true }],
      () => `${result}.push(${value});`,
    );
    return program.define(
      `const ${domain} = finiteSet(${only.set}, ${place}); const ${result} = []; ${loopText} ` +
        `return funcInOrder(${domain}, ${result});`,
    );
  }
  const loopText = writeLoops(
    compiler,
    loops,
    (elements) => `${result}.set(tupleOf([${elements.join(', ')}]), ${value});`,
  );
  return program.define(
    `const ${result} = new Map(); ${loopText} return functionOf(${result}, ${place});`,
  );
}

/** `f[x]` and `f[x, y]` */
export function application(compiler: Compiler, { of, args, at }: ExprOf<'call'>, env: Env): Code {
  const target = compiler.code(of, env);
  const argument = argumentOf(compiler, args, { env, at });
  const text = `applied(${target.text}, ${argument.text}, ${compiler.program.constant(at)})`;
  return combine(compiler, [target, argument], text);
}

/** Compiles the argument of a function. Several arguments form a tuple. */
function argumentOf(
  compiler: Compiler,
  args: readonly Expr[],
  { env, at }: { env: Env; at: Place },
): Code {
  const [only] = args;
  if (only !== undefined && args.length === 1) return compiler.value(only, env);
  return compiler.value({ type: 'tuple', items: args, at }, env);
}

/** `[S -> T]` */
export function functions(
  compiler: Compiler,
  { from, to, at }: ExprOf<'functions'>,
  env: Env,
): Code {
  const [domain, range] = [compiler.code(from, env), compiler.code(to, env)];
  const text = `functionSet(${domain.text}, ${range.text}, ${compiler.program.constant(at)})`;
  return combine(compiler, [domain, range], text, { lazy: true });
}

/** `[a |-> e]` */
export function record(
  compiler: Compiler,
  { fields, at }: ExprOf<'record' | 'records'>,
  env: Env,
): Code {
  const domain = setOf(
    fields.map(({ name }) => internText(name)),
    NOWHERE,
  );
  if (domain.size !== fields.length)
    return compiler.refuse({ at, message: 'a record cannot have two fields with the same name' });
  // `funcInOrder` takes the values in the order of the sorted field names.
  const codes = inOrder(domain).map((key) => {
    const field = fields.find(({ name }) => internText(name) === key);
    return field === undefined
      ? compiler.refuse({ at, message: 'a field has no value' })
      : compiler.value(field.value, env);
  });
  const values = codes.map(({ text }) => text).join(', ');
  return combine(compiler, codes, `funcInOrder(${compiler.program.constant(domain)}, [${values}])`);
}

/** `[a : S]` */
export function records(
  compiler: Compiler,
  { fields, at }: ExprOf<'record' | 'records'>,
  env: Env,
): Code {
  const { program } = compiler;
  const sets = fields.map(({ value }) => compiler.code(value, env));
  const make = program.constant((...values: readonly Result[]) =>
    recordSet(new Map(fields.map(({ name }, index) => [name, values[index] ?? false])), at),
  );
  return combine(compiler, sets, `${make}(${sets.map(({ text }) => text).join(', ')})`, {
    lazy: true,
  });
}

/** `r.name` */
export function fieldOf(compiler: Compiler, { of, name, at }: ExprOf<'field'>, env: Env): Code {
  const { program } = compiler;
  const target = compiler.code(of, env);
  // Each `r.name` has its own cache for the index of the field. It starts empty.
  const field: FieldAccess = { key: internText(name), seen: null, place: -1 };
  const text = `field(${target.text}, ${program.constant(field)}, ${program.constant(at)})`;
  return combine(compiler, [target], text);
}

/** `[f EXCEPT ![a].b = e]` */
export function except(compiler: Compiler, expr: ExprOf<'except'>, env: Env): Code {
  const target = compiler.value(expr.of, env);
  const updates = expr.updates.map((update) => updateOf(compiler, update, env));
  const text = updates.reduce((old, { change }) => change(old, 0), target.text);
  return combine(compiler, [target, ...updates.flatMap(({ parts }) => parts)], text);
}

/** One `![a].b = e` of an EXCEPT. `parts` has the code of its keys and of `e`. */
interface CompiledUpdate {
  readonly parts: readonly Code[];
  /**
   * Takes JavaScript for the old value, and returns JavaScript for the updated copy. `depth` is the number of keys of
   * the path that were already followed; callers pass 0.
   */
  readonly change: (value: string, depth: number) => string;
}

/** Compiles one update of EXCEPT. `@` denotes the old value. */
function updateOf(compiler: Compiler, { path, value, at }: Update, env: Env): CompiledUpdate {
  const { machine, program } = compiler;
  const keys = path.map((step) => compiler.value(step, env));
  const register = machine.register();
  const scope = env.scope.with('@', { kind: 'register', register });
  const fresh = compiler.value(value, { ...env, scope });
  const noteIdle = (): void => {
    machine.idleExcept ??= at;
  };
  const change = (old: string, depth: number): string => {
    const key = keys[depth];
    // At the end of the path, `@` gets the old value, and the new one is evaluated.
    if (key === undefined) return `(r[${register}] = ${old}, ${fresh.text})`;
    // Otherwise, find the index of the key, and replace the value there. A key outside the domain changes nothing.
    const [func, place] = [`r[${machine.register()}]`, `r[${machine.register()}]`];
    const changed = change(`${func}.values[${place}]`, depth + 1);
    // A string key is a field name, and `placeOfField` throws if the record lacks it.
    const find = path[depth]?.type === 'string' ? 'placeOfField' : 'placeOf';
    return (
      `(${func} = func(${old}, ${program.constant(at)}), ` +
      `${place} = ${find}(${func}, ${key.text}, ${program.constant(path[depth]?.at)}), ` +
      `${place} < 0 ? (${program.constant(noteIdle)}(), ${func}) : funcWith(${func}, ${place}, ${changed}))`
    );
  };
  return { parts: [...keys, hideOwnRegisters(fresh, register)], change };
}
