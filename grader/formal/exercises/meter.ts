/**
 * Limits the work of a student's formula. It counts steps and sizes instead of seconds and bytes, so a verdict is the
 * same on every machine.
 *
 * The TLA+ compiler translates each expression to JavaScript text, and lets a `Reach` wrap that text, normally to
 * measure coverage. The `Meter` is a `Reach` that wraps it in a call which counts the work, and throws at a limit.
 */
import { withCommas } from '../../base/text/with-commas.ts';
import type { Program } from '../tla/semantics/program.ts';
import { Reach } from '../tla/semantics/reach.ts';
import type { Expr, ExprOf } from '../tla/syntax/ast.ts';
import { FiniteSet, Func, LazySet, type Result, Text, type Value } from '../tla/values/value.ts';
import { Refusal } from './refusal.ts';

export const FORMULA_LIMITS = {
  /** Expressions after all operators are expanded. */
  expressions: 10_000,
  /** Evaluated expressions. A large value counts as several. */
  stepsPerInput: 1_000_000,
  steps: 100_000_000,
  /** Elements of a listed set. */
  elements: 5_000,
  /** Parts of one value, at all depths. */
  parts: 100_000,
  /** Elements of all different values together, which stay in memory. */
  stored: 3_000_000,
} as const;

type StepLimits = Readonly<Record<'stepsPerInput' | 'steps', number>>;

/**
 * The limits for large inputs. One input may take more steps, because each use of a long log counts as many. All inputs
 * together may take fewer, so that the grading stays quick.
 */
export const LARGE_LIMITS: StepLimits = { stepsPerInput: 4_000_000, steps: 10_000_000 };

/** A stored value needs about as much memory as this many elements, even if it is empty. */
const OVERHEAD = 16;

/** The kinds of expressions whose result is an existing value, so that it needs no new memory. */
const BUILD_NO_VALUE: ReadonlySet<Expr['type']> = new Set([
  'field',
  'call',
  'if',
  'case',
  'let',
  'choose',
]);

type Call = ExprOf<'apply'>;

export class Meter extends Reach {
  #expressions = 0;
  #steps = 0;
  /** The value of `#steps` at which the current input has used up its budget. */
  #stepsMax: number = FORMULA_LIMITS.stepsPerInput;
  #stored = 0;
  /** The number of parts of each value that the formula has built. */
  readonly #parts = new Map<Value, number>();
  readonly #limits: StepLimits;
  readonly #isWatched: (call: Call) => boolean;
  /** The watched calls that are being evaluated, the outermost first. An error leaves them here. */
  readonly #calls: Call[] = [];

  /**
   * @param isWatched - Chooses the calls that are tracked, so that {@link failedCall} can name the one with an error.
   */
  constructor(limits: StepLimits, isWatched: (call: Call) => boolean) {
    super();
    this.#limits = limits;
    this.#isWatched = isWatched;
  }

  /** The innermost watched call in which the last evaluation has failed. */
  get failedCall(): Call | undefined {
    return this.#calls.at(-1);
  }

  /** Starts the evaluation for the next input. */
  begin(): void {
    this.#calls.length = 0;
    this.#stepsMax = Math.min(this.#steps + this.#limits.stepsPerInput, this.#limits.steps);
  }

  /**
   * Wraps the JavaScript `text` of an expression, so that its result passes through the meter. `program.constant(x)` is
   * the name under which the generated code can use x.
   */
  override counted(program: Program, expr: Expr, text: string): string {
    this.#expressions += 1;
    if (this.#expressions > FORMULA_LIMITS.expressions) {
      throw exceeded(
        'it has',
        FORMULA_LIMITS.expressions,
        'expressions when its operators are expanded',
      );
    }
    const isName = expr.type === 'apply' && expr.args.length === 0;
    const count = isName || BUILD_NO_VALUE.has(expr.type) ? this.#countSteps : this.#countNewValue;
    const counted = `${program.constant(count)}(${text})`;
    if (expr.type !== 'apply' || !this.#isWatched(expr)) return counted;
    // A watched call is also on the stack `#calls` while it is evaluated.
    const enter = `${program.constant(this.#calls)}.push(${program.constant(expr)})`;
    return `(${enter}, ${program.constant(this.#leave)}(${counted}))`;
  }

  /** A `Reach` counts how often a condition is TRUE. The meter has no use for that. */
  override weighed(_program: Program, _expr: Expr, text: string): string {
    return text;
  }

  readonly #leave = (result: Result): Result => {
    this.#calls.pop();
    return result;
  };

  /** Charges one step for a result, and one more for every four of its elements. */
  readonly #countSteps = (result: Result): Result => {
    this.#spend(typeof result === 'object' ? 1 + (sizeOf(result) >> 2) : 1);
    return result;
  };

  /** Charges the steps for a result that may be a new value, and checks its size. */
  readonly #countNewValue = (result: Result): Result => {
    this.#countSteps(result);
    if (result instanceof LazySet) return this.#metered(result);
    if (this.#partsOf(result) > FORMULA_LIMITS.parts) {
      throw exceeded('it builds a value of', FORMULA_LIMITS.parts, 'parts');
    }
    return result;
  };

  #spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps <= this.#stepsMax) return;
    throw this.#steps > this.#limits.steps
      ? exceeded('it takes', this.#limits.steps, 'steps for all inputs together')
      : exceeded('it takes', this.#limits.stepsPerInput, 'steps for one input');
  }

  /**
   * Wraps a lazy set, such as `SUBSET S`. It costs nothing to build, so its work is charged when it is printed, tested
   * for a member, or listed.
   */
  #metered({ name, has, list, sets }: LazySet): LazySet {
    const meteredName: LazySet['name'] = () => {
      this.#spend(FORMULA_LIMITS.stepsPerInput / 1000);
      return name();
    };
    const meteredHas: LazySet['has'] = (value, at) => has(this.#countSteps(value) as Value, at);
    // An infinite set has no `list`.
    const meteredList: LazySet['list'] =
      list &&
      ((at) => {
        const set = list(at);
        this.#spend(this.#partsOf(set));
        return this.#countNewValue(set) as FiniteSet;
      });
    return new LazySet(meteredName, meteredHas, meteredList, sets);
  }

  /** Counts the parts of a value at all depths. The first time that it sees a value, it also charges its memory. */
  #partsOf(value: Value): number {
    if (typeof value !== 'object') return 1;
    const known = this.#parts.get(value);
    if (known !== undefined) return known;
    this.#stored += OVERHEAD + sizeOf(value);
    if (this.#stored > FORMULA_LIMITS.stored) {
      throw exceeded('its values have', FORMULA_LIMITS.stored, 'elements together');
    }
    let parts = 1;
    if (value instanceof Text) parts += value.text.length;
    if (value instanceof FiniteSet) for (const one of value.elements) parts += this.#partsOf(one);
    if (value instanceof Func) {
      for (const one of value.values) parts += this.#partsOf(one);
      if (value.domain.form === 'function') parts += this.#partsOf(value.domain);
    }
    this.#parts.set(value, parts);
    return parts;
  }
}

function sizeOf(result: Result): number {
  if (result instanceof Func) return result.values.length;
  if (result instanceof FiniteSet) return result.elements.length;
  return result instanceof Text ? result.text.length : 0;
}

function exceeded(subject: string, limit: number, unit: string): Refusal {
  const message = `${subject} more than ${withCommas(limit)} ${unit}`;
  return new Refusal('out of budget', null, message);
}
