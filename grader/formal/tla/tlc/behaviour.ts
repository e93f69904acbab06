/** Reads the behaviour that TLC prints after a violation or an error. */
import { CODE, type TlcMessage } from './messages.ts';

/** A state of a counterexample. */
export interface State {
  /** The action that led to it, if TLC names one. */
  readonly action: string | null;
  /** The printed values of all variables, or of the fields of ALIAS. */
  readonly variables: Readonly<Record<string, string>>;
}

/** The infinite rest of a counterexample to liveness. */
export type Lasso =
  | { readonly kind: 'stuttering' }
  /** `to` is an index of the trace. */
  | { readonly kind: 'loop'; readonly to: number; readonly action: string | null };

export interface TlcBehaviour {
  readonly trace: readonly State[];
  readonly lasso: Lasso | null;
}

/** The messages that end with an initial state. TLC prints no behaviour after them. */
const INITIAL: readonly number[] = [
  CODE.invariantInitially,
  CODE.propertyInitially,
  CODE.errorInitially,
  CODE.incompleteInitially,
];

/** Returns the first behaviour. With several workers, TLC may print more than one. */
export function behaviourOf(messages: readonly TlcMessage[]): TlcBehaviour {
  const trace: State[] = [];
  // TLC's number of each state in `trace`. It prints that number at the start of the message.
  const numbers: number[] = [];
  for (const message of messages) {
    const { code, text } = message;
    const { initial } = splitInitial(message);
    if (initial !== null && trace.length === 0) return { trace: [initial], lasso: null };
    const number = Number(/^\d+/.exec(text)?.[0] ?? 0);
    if (code === CODE.stuttering) return { trace, lasso: { kind: 'stuttering' } };
    if (code === CODE.backToState) {
      const to = Math.max(numbers.indexOf(number), 0);
      return { trace, lasso: { kind: 'loop', to, action: actionIn(text) } };
    }
    if (code !== CODE.state && code !== CODE.stateWithoutAction) continue;
    // A second state 1 begins another behaviour.
    if (number === 1 && numbers.includes(1)) break;
    const [heading = '', ...lines] = text.split('\n');
    numbers.push(number);
    trace.push({ action: actionIn(heading), variables: variablesIn(lines.join('\n')) });
  }
  return { trace, lasso: null };
}

/**
 * Matches a message such as `Invariant Small is violated by the initial state:`, with the state on the next lines. It
 * captures the words up to the colon, and the state.
 */
const WITH_INITIAL_STATE = /^([\s\S]*? initial (?:state|predicate):)\n([\s\S]*)/;

/** Separates the words of a message from the initial state at its end, if it has one. */
export function splitInitial({ code, text }: TlcMessage): {
  readonly words: string;
  readonly initial: State | null;
} {
  const [, words, state] = WITH_INITIAL_STATE.exec(text) ?? [];
  return INITIAL.includes(code) && words !== undefined && state !== undefined
    ? { words, initial: { action: null, variables: variablesIn(state) } }
    : { words: text, initial: null };
}

/** Reads `<Step line 5, col 9 to …>`. TLC calls an action without a name `Action`. */
function actionIn(heading: string): string | null {
  const name = /<(.+) line \d+, col \d+ to /.exec(heading)?.[1];
  return name === undefined || name === 'Action' ? null : name;
}

/** Reads a conjunction over all variables. A single variable has no `/\`, and a value may span several lines. */
function variablesIn(text: string): State['variables'] {
  const variables = text.split(/^\/\\ /m).flatMap((conjunct) => {
    // A conjunct is `name = value`. The lines of the value are joined into one.
    const [, name, value = ''] = /^\s*(\S+) =([\s\S]*)/.exec(conjunct) ?? [];
    return name === undefined ? [] : [[name, value.replace(/\s*\n\s*/g, ' ').trim()] as const];
  });
  return Object.fromEntries(variables);
}
