/** Selects the part of a student's module that one exercise needs. Mistakes in other parts cost it nothing. */
import type { Definition, Expr, Unit } from '../tla/syntax/ast.ts';
import type { Answers } from './answers.ts';
import { Refusal } from './refusal.ts';
import { MODULE_FILE } from './slips.ts';

/** The part of a module that one exercise needs. */
export interface Needs {
  /** The exercise's own definition. */
  readonly definition: Definition;
  /** All declarations, and the needed definitions, in the order of the module. */
  readonly units: readonly Unit[];
  /** The names and fields in the needed definitions. */
  readonly words: ReadonlySet<string>;
}

const STUB = 'NotWrittenYet';
const NESTING_MAX = 100;
/** The kinds of expressions that speak about more than one state, such as `x'`. The lab forbids them. */
const ABOUT_STEPS: ReadonlySet<string> = new Set<Expr['type']>([
  'prime',
  'unchanged',
  'enabled',
  'box',
  'always',
  'temporal',
  'fairness',
]);

/**
 * Collects the definition with this name, and all definitions that it uses, directly or through others.
 *
 * @param given - The rules whose correct definitions take the place of the student's. They are not collected.
 * @throws Refusal if one of them is missing, is still a stub, or uses a forbidden operator.
 */
export function needsOf(name: string, answers: Answers, given: readonly string[]): Needs {
  const { units } = answers;
  const definitions = units.filter((unit) => unit.type === 'definition');
  const recursive = units.flatMap((unit) => (unit.type === 'recursive' ? unit.params : []));
  const needed = new Set(definitions.filter((one) => one.name === name));
  const [definition, second] = needed;
  const broken = answers.unreadable.find(({ names }) => names[0] === name);
  if (definition === undefined || broken !== undefined) throw missing(name, answers);
  if (second !== undefined) {
    throw new Refusal(
      'crashed',
      second.at,
      `${name} is also defined in line ${definition.at.line}; keep one of them`,
    );
  }
  const words = new Set<string>();
  // The set grows during the loop, which also visits the added definitions.
  for (const user of needed) {
    const used = new Set<string>();
    for (const expr of expressionsIn(user.body, 0)) {
      if (ABOUT_STEPS.has(expr.type)) {
        const message =
          'a formula of this lab is about one state: it has no prime, UNCHANGED, ENABLED or temporal operator';
        throw new Refusal('forbidden', expr.at, message);
      }
      if (expr.type === 'apply') used.add(expr.name);
      if (expr.type === 'apply' || expr.type === 'field') words.add(expr.name);
      if (expr.type === 'string') words.add(expr.value);
    }
    if (used.has(STUB))
      throw new Refusal('not written yet', null, `\`${user.name}\` in ${MODULE_FILE}`);
    definitions.forEach((other, place) => {
      if (!used.has(other.name) || given.includes(other.name)) return;
      // In TLA+, a definition sees only those above it, and those that are declared RECURSIVE.
      const isVisible =
        place < definitions.indexOf(user) || recursive.some((one) => one.name === other.name);
      if (isVisible) needed.add(other);
    });
  }
  const isKept = (unit: Unit): boolean =>
    unit.type === 'definition'
      ? needed.has(unit)
      : ['constants', 'variables', 'recursive'].includes(unit.type);
  return { definition, units: units.filter(isKept), words };
}

/** Explains why a definition is not there: a syntax error that probably hides it, or else that it was never written. */
function missing(name: string, { unreadable }: Answers): Refusal {
  const cause =
    unreadable.find(({ names }) => names[0] === name) ??
    unreadable.find(({ names }) => names.includes(name)) ??
    unreadable.find(({ names }) => names.length === 0);
  if (cause !== undefined) return new Refusal('crashed', cause.at, cause.message);
  return new Refusal('not written yet', null, `\`${name}\`, which is missing in ${MODULE_FILE}`);
}

/** All expressions in a part of a syntax tree. */
function* expressionsIn(part: unknown, depth: number): Generator<Expr> {
  if (typeof part !== 'object' || part === null) return;
  const expr = 'type' in part ? (part as Expr) : null;
  if (expr !== null && depth > NESTING_MAX) {
    throw new Refusal(
      'out of budget',
      expr.at,
      `it is nested more than ${NESTING_MAX} levels deep`,
    );
  }
  if (expr !== null) yield expr;
  for (const inner of Object.values(part))
    yield* expressionsIn(inner, expr === null ? depth : depth + 1);
}
