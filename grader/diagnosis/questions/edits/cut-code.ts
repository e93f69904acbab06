/**
 * A student's Raft with a switch at each cut (`cuts.ts`). For example, the condition `a > b` becomes:
 *
 *     (isCut(7) ? false : (a > b))
 *
 * The code is compiled once, in the same sandbox as the original. So hundreds of cuts can be tried in a second.
 */
import type { Node, Token } from 'acorn';
import type { Subject } from '../../../run/subject.ts';
import {
  EXPORTS_NAME,
  type Guarded,
  instrument,
  unusedStart,
} from '../../../sandbox/compile/instrument.ts';
import { compiled, type LoadedRaft } from '../../../sandbox/load/load.ts';
import { calleeOf, ParsedBundle } from '../../program.ts';
import { type Cut, findCuts } from './cuts.ts';
import { editOf, type ShownEdit } from './source-edit.ts';
import { SourceFinder } from './source-finder.ts';

/** The data that all servers share with the engine. */
interface CutSwitch {
  /** The id of the cut that is in force, or {@link NO_CUT}. */
  chosen: number;
  /** 1 for each cut whose code has been reached. */
  readonly reached: number[];
}

const NO_CUT = -1;

/**
 * The work that one script may spend on trying cuts, in loop iterations and function calls. It ends the search in a huge
 * or slow Raft, at the same cut on every machine. The kit's own Rafts need up to a third of it.
 * The costs of a handler call and of a start are in the same unit.
 */
const WORK_MAX = 10_000_000;
const CALL_COST = 300;
const START_COST_PER_CHARACTER = 0.02;

/** Two texts that go before and after a node. */
interface Wrapping {
  readonly node: Node;
  readonly before: string;
  readonly after: string;
}

export class CutCode {
  /** Runs the student's code, with the cut that {@link without} has chosen. */
  readonly subject: Subject;
  readonly #cuts: readonly Cut[];
  readonly #switch: CutSwitch;
  readonly #finder: SourceFinder;
  /** See {@link WORK_MAX}. */
  #work = 0;
  readonly #edits = new Map<Cut, ShownEdit | null>();

  constructor({ bundle, confined, explain, handlersIn }: LoadedRaft) {
    const tokens: Token[] = [];
    const parsed = new ParsedBundle(bundle, { onToken: tokens });
    this.#cuts = findCuts(parsed);
    this.#finder = new SourceFinder(parsed, tokens);
    const isCut = `${unusedStart(parsed.script)}isCut`;
    const wrappings = this.#cuts.flatMap((cut) => wrappingsOf(cut, isCut));
    const script = instrument(wrapped(parsed.script, wrappings), EXPORTS_NAME).code;
    const code = `(()=>{
      const ${isCut} = (id) => (${isCut}.state.reached[id] = 1, id === ${isCut}.state.chosen);
      ${isCut}.state = { chosen: ${NO_CUT}, reached: Array(${this.#cuts.length}).fill(0) };
      ${isCut}.start = ${script};
      return () => ({ ...(0, ${isCut}.start)(), cutSwitch: ${isCut}.state })})()`;
    const { factory } = compiled({ ...bundle, code }, confined);
    this.#switch = (factory() as Guarded & { cutSwitch: CutSwitch }).cutSwitch;
    this.subject = {
      explain: (thrown) => ({ ...explain(thrown), where: null }),
      boot: (_, name) => {
        this.#work += script.length * START_COST_PER_CHARACTER;
        const guarded = factory();
        // A cut can make a loop endless. The short limits end it a hundred times sooner.
        const beginCall = (): number => guarded.beginCall('short');
        const endCall = (): void => {
          this.#work += CALL_COST + guarded.ticks();
          guarded.endCall();
        };
        return { ...handlersIn(guarded, name), beginCall, endCall };
      },
    };
  }

  /** Runs an action while a cut is in force. */
  without<T>(cut: Cut, action: () => T): T {
    const { chosen } = this.#switch;
    this.#switch.chosen = cut.id;
    try {
      return action();
    } finally {
      this.#switch.chosen = chosen;
    }
  }

  /** Runs a trial with each cut in force, as long as {@link WORK_MAX} allows. Returns what the trials have found. */
  tryEach<Found>(cuts: readonly Cut[], trial: (cut: Cut) => Found | null): readonly Found[] {
    const limit = this.#work + WORK_MAX;
    const found: Found[] = [];
    for (const cut of cuts) {
      if (this.#work > limit) break;
      const result = this.without(cut, () => trial(cut));
      if (result !== null) found.push(result);
    }
    return found;
  }

  /** The cuts whose code has run since the last call of this method. */
  takeReached(): readonly Cut[] {
    const { reached } = this.#switch;
    const cuts = this.#cuts.filter(({ id }) => reached[id] === 1);
    for (const { id } of cuts) reached[id] = 0;
    return cuts;
  }

  /** The cut as a change to the student's file; `null` if it cannot be shown in a few lines. */
  editOf(cut: Cut): ShownEdit | null {
    if (!this.#edits.has(cut)) this.#edits.set(cut, editOf(cut, this.#finder));
    return this.#edits.get(cut) ?? null;
  }
}

/** The switch of a cut. With it, the code must behave exactly as after the edit of `source-edit.ts`. */
function wrappingsOf({ id, kind, node, parent }: Cut, isCut: string): readonly Wrapping[] {
  const test = `${isCut}(${id})`;
  const replacedBy = (value: string): Wrapping => ({
    node,
    before: `(${test}?${value}:(`,
    after: '))',
  });
  switch (kind) {
    case 'never':
      return [replacedBy('false')];
    case 'always':
      return [replacedBy('true')];
    case 'bound':
      return [replacedBy(calleeOf(parent) === 'min' ? '1/0' : '-1/0')];
    case 'statement':
      return [{ node, before: `{if(!${test})`, after: '}' }];
    case 'field':
      return [{ node, before: `...(${test}?{}:{`, after: '})' }];
    case 'element':
      return [{ node, before: `...(${test}?[]:[`, after: '])' }];
    case 'operand': {
      if (parent.type !== 'LogicalExpression') throw new Error('an operand has no operator');
      if (node === parent.left) return [replacedBy(parent.operator === '&&' ? 'true' : 'false')];
      // Without `b`, `a || b` has the value of `a`, which need not be a boolean. So that value is kept.
      const left = `${isCut}.left`;
      return [{ node: parent.left, before: `(${left}=(`, after: '))' }, replacedBy(left)];
    }
  }
}

/** Inserts the texts so that they nest like their nodes. Of two wrappings of one node, the later one is outside. */
function wrapped(script: string, wrappings: readonly Wrapping[]): string {
  const sizeOf = ({ node }: Wrapping): number => node.end - node.start;
  const innerFirst = wrappings.toSorted((a, b) => sizeOf(a) - sizeOf(b));
  const closings = innerFirst.map(({ node, after }) => ({ at: node.end, text: after }));
  const openings = innerFirst.map(({ node, before }) => ({ at: node.start, text: before }));
  // The sort is stable. So at one offset, texts close from the inside out, and then open from the outside in.
  const texts = [...closings, ...openings.reverse()].sort((a, b) => a.at - b.at);
  const parts = texts.map(({ at, text }, nth) => script.slice(texts[nth - 1]?.at ?? 0, at) + text);
  return parts.join('') + script.slice(texts.at(-1)?.at ?? 0);
}
