/**
 * Generates small models that combine instances, parameters, LET, primes, recursion and replacements. Each model prints
 * the values of its expressions in every state and step.
 *
 * A form is TLA+ with holes: `#n` is a number, `#s` a number without primes, `#b` a formula, and `#a` an action that
 * assigns both variables. In `#n{p;F(#n)}`, the hole can also use the forms in braces. `$` makes a name unique.
 */
import { Stream } from '../../../sim/random.ts';
import type { Job } from './models.ts';

const lines = (text: TemplateStringsArray): string[] => String.raw(text).trim().split(/\n\s*/);

const NUMBERS = lines`
  (#n + 2 * #n) % 7
  IF #b THEN #n ELSE #n
  LET l$ == #n IN #n{l$} + l$
  LET F$(p$) == #n{p$} IN F$(#n{F$(#n)})
  LET H$(G$(_)) == G$(#n{G$(#n)}) IN H$(LAMBDA p$ : #n{p$})
  LET f$[i$ \in 0..2] == IF i$ = 0 THEN #n ELSE f$[i$ - 1] + #n{i$} IN f$[#n % 3]
  LET RECURSIVE R$(_) R$(p$) == IF p$ = 0 THEN #n ELSE R$(p$ - 1) + p$ * #n IN R$(#s % 3)
  Cardinality({#n{i$} : i$ \in 0..2})
  Len(SelectSeq(<<1, #n>>, LAMBDA p$ : #b{p$}))
  [[i$ \in 0..1 |-> #n{i$}] EXCEPT ![1] = #n + @][1]`;

const PRIMED = lines`
  x'
  y'
  #s'
  LET l$ == #s IN l$' + 2 * l$
  LET F$(p$) == p$' + #n{p$;p$'} IN F$(#s)
  IF UNCHANGED #s THEN #n ELSE #n`;

const FORMULAS = lines`
  #n < #n
  #n % 2 = 0
  \E i$ \in 0..1 : #n{i$} % 3 = i$`;

const ENABLED = lines`
  IF ENABLED (#a /\ x' # y') THEN 1 ELSE 0
  LET l$ == #s IN IF ENABLED (x' = l$ /\ x' > 1) THEN l$ ELSE 5`;

/** No argument with a prime is read after a choice, because TLC may keep its value from the first choice. */
const ACTIONS = lines`
  x' = y /\ y' \in {0, x}
  x' = #s % 3 /\ UNCHANGED y
  x' \in 0..2 /\ y' = #s % 3 /\ #b = TRUE
  #a \/ #a
  \E i$ \in 0..1 : #a{i$}
  IF #s % 2 = 0 THEN #a ELSE #a
  LET l$ == #s IN #a{l$}
  LET l$ == #n IN #a /\ l$ % 2 = 0
  LET A$(p$) == #a{p$} IN A$(#s) \/ A$(#s)
  LET A$(p$, q$) == p$' = q$ % 3 IN A$(x, #s) /\ A$(y, x' + #s)
  LET A$(p$, q$) == p$ /\ q$ % 2 = 0 IN A$(#a, #s)`;

/** The forms that can fill a hole. */
interface Forms {
  readonly numbers: readonly string[];
  /** Numbers that may read the next state. */
  readonly primed: readonly string[];
  readonly actions: readonly string[];
}

class ModuleWriter {
  readonly #random: Stream;
  #names = 0;

  constructor(seed: number) {
    this.#random = new Stream(String(seed), 'modules');
  }

  /** Fills all holes of a form. */
  fill(form: string, forms: Forms, depth: number): string {
    this.#names += 1;
    const own = form.replaceAll('$', String(this.#names));
    return own.replace(/#([nsba])(?:\{(.*?)\})?/g, (_, kind: string, bound?: string) => {
      const inner = inside(forms, kind, bound?.split(';') ?? []);
      return `(${this.fill(this.#pick(kind, inner, depth), inner, depth - 1)})`;
    });
  }

  #pick(kind: string, { numbers, primed, actions }: Forms, depth: number): string {
    if (kind === 'b') return this.#random.pick(FORMULAS);
    const all = kind === 'a' ? actions : [...numbers, ...primed];
    return this.#random.pick(depth > 0 ? all : all.filter((form) => !/#\w/.test(form)));
  }
}

/** Returns the forms inside a hole. Bound names count three times, so that most of them are used. */
function inside(forms: Forms, kind: string, bound: readonly string[]): Forms {
  const names = [...bound, ...bound, ...bound];
  const primed = kind === 's' ? [] : forms.primed;
  return kind === 'a' || primed.length === 0
    ? { ...forms, primed, numbers: [...forms.numbers, ...names] }
    : { ...forms, primed: [...primed, ...names] };
}

/** The declarations and definitions of each module. */
const COMMON = `EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS K, Op(_)
VARIABLES x, y`;
const DEFINITIONS = `Val == #s
Fun(p) == #s{p;Val}
High(G(_), p) == G(#s{p;G(#n)})
RECURSIVE Even(_), Odd(_)
Even(p) == IF p = 0 THEN #s ELSE Odd(p - 1) + p * #s
Odd(p) == IF p = 0 THEN 1 ELSE Even(p - 1)
table[i \\in 0..2] == IF i = 0 THEN #s ELSE table[i - 1] + #s{i}
Diff(p) == p' + #n{p;p'}
Act(p) == #a{p}`;
const UNNAMED = 'INSTANCE Inner WITH x <- y, y <- x, z <- #s';
const USES = lines`
  Val
  Fun(#s)
  High(LAMBDA p$ : #s{p$}, #s)
  Even(#s % 3)
  Odd(#s % 3)
  table[#n % 3]`;

/**
 * Returns the forms of a module that can use {@link DEFINITIONS} with these prefixes.
 *
 * @param acting - Prefixes that substitute variables for `x` and `y`, so that their actions can assign them.
 */
function formsWith(acting: readonly string[], others: readonly string[]): Forms {
  const all = [...acting, ...others];
  const uses = all.flatMap((prefix) => USES.map((use) => prefix + use));
  return {
    numbers: ['1', 'x', 'y', 'K', 'Op(#n)', ...NUMBERS, ...uses],
    primed: [...PRIMED, ...all.map((prefix) => `${prefix}Diff(#s)`)],
    actions: [...ACTIONS, ...acting.map((prefix) => `${prefix}Act(#s)`)],
  };
}

function instancesOf(module: string, operator: string): string {
  return `Own(p) == (p + K) % 4
Swap == INSTANCE ${module} WITH x <- y, y <- x, z <- #s, K <- K + 1
Par(a) == INSTANCE ${module} WITH z <- a, Op <- Own
Map(a, b) == INSTANCE ${module} WITH x <- #s{b}, y <- b, z <- a, Op <- ${operator}`;
}

/** The number of expressions of each kind in a model: about a state, about a step, and actions. */
const EXPRESSIONS = 12;

function checks(): string {
  const each = (form: string, separator: string): string =>
    Array.from({ length: EXPRESSIONS }, (_, at) => form.replaceAll('?', `${at}`)).join(separator);
  return String.raw`${each('S? == #s\nT? == #n\nA? == #a', '\n')}
Init == x \in 0..1 /\ y = Own(x) % 3
Next == ${each(`(A? /\\ PrintT(<<"A?", x, y, x', y'>>))`, ' \\/ ')}
States == ${each('PrintT(<<"S?", x, y, S?>>)', ' /\\ ')}
Steps == [][${each(`PrintT(<<"T?", x, y, x', y', T?>>)`, ' /\\ ')}]_<<x, y>>
Doubtful == x < 2 \/ (S0 + y) % 2 = 0`;
}

/** Returns the model of a seed. Every eighth has an invariant that may be false. */
export function generatedJob(seed: number): Job {
  const writer = new ModuleWriter(seed);
  const fill = (text: string, forms: Forms, more: readonly string[], depth = 1): string =>
    writer.fill(text, { ...forms, numbers: [...forms.numbers, ...more] }, depth);
  const plain = formsWith([], []);
  const direct = formsWith(['Swap!', 'Par(#s)!'], ['Map(#s, #s)!']);
  const nested = formsWith(['', 'Par(#s)!', 'Swap!Par(#s)!'], ['Map(#s, #s)!Swap!']);
  const operator = seed % 5 === 0 ? 'LAMBDA p : p + K' : 'Op';
  const bodies = {
    Inner: ['VARIABLE z', fill(DEFINITIONS, plain, ['z', 'z'], 2)],
    Middle: [
      'VARIABLE z',
      fill(instancesOf('Inner', 'Op'), plain, ['z']),
      fill(DEFINITIONS, direct, ['z']),
    ],
    Outer: [
      'Two == 2\nTriple(p) == (3 * p) % 5',
      fill(`OtherVal == #s\nOtherFun(p) == #s{p}\n${instancesOf('Middle', operator)}`, plain, []),
      fill(seed % 4 === 1 ? UNNAMED : DEFINITIONS, direct, []),
      fill(checks(), nested, [...NUMBERS, ...ENABLED, ...ENABLED], 3),
    ],
  };
  const modules = Object.entries(bodies).map(([name, parts]) => [
    `${name}.tla`,
    [`---- MODULE ${name} ----`, COMMON, ...parts, '====\n'].join('\n'),
  ]);
  const replaced = ['K = 1', 'K <- Two Val <- OtherVal', 'K = 0 Val = 3 Fun <- OtherFun'][seed % 3];
  const config = `INIT Init\nNEXT Next\nCONSTANTS Op <- Triple ${replaced}
INVARIANT States ${seed % 8 === 0 ? 'Doubtful' : ''}\nPROPERTY Steps\n`;
  return { name: `seed-${seed}`, root: 'Outer', config, modules: Object.fromEntries(modules) };
}
