/**
 * Reads the theorems of `spec/Proof.tla`, and checks that together they imply the safety properties in Figure 3 of the
 * paper. The solver proves each theorem from its hypotheses. This file checks that each hypothesis is proved too, and
 * that the argument has no circle.
 *
 * A theorem proves one lemma L from hypotheses A. Its form decides its kind:
 *
 * - `A /\ Next => L'` is an invariant: L holds at first, and each step keeps it.
 * - `A => L` is a consequence: L holds in each state in which A holds.
 * - `A /\ Next => L` is a property of steps: L compares a state with the next one.
 *
 * The argument is an induction on the steps of a run. The invariants hold at first. In a state where they all hold, the
 * consequences hold, in the order of their theorems. With both, each invariant holds after the next step.
 */
import type { Place } from '../error.ts';
import type { Definition, Expr, Module } from '../syntax/ast.ts';
import {
  conjuncts,
  definitionsOf,
  nameOf,
  operands,
  type ProofModules,
  required,
} from './modules.ts';
import { refuse, unsupported } from './symbolic.ts';
import type { Vocabulary } from './vocabulary.ts';

export interface Theorem {
  /** The form of the theorem, as described above. */
  readonly kind: 'invariant' | 'consequence' | 'of steps';
  readonly lemma: Definition;
  /** Without `Next`. */
  readonly hypotheses: readonly Expr[];
  readonly at: Place;
}

/** The only property of Figure 3 that is about steps, and not about single states. */
export const OF_STEPS = 'LeaderAppendOnly';

/** The property that a term has one leader in a whole run. It is proved in `../link`, and not in Proof.tla. */
export const EVER = 'OneLeaderEver';
export const FIGURE_3 = [
  'ElectionSafety',
  OF_STEPS,
  'LogMatching',
  'LeaderCompleteness',
  'StateMachineSafety',
];

/**
 * The principle of strong induction, which a theorem may use as a hypothesis. The proof trusts it, because no model
 * checker can try every `P`. So Logs.tla must define it with exactly this text.
 */
const INDUCTION = String.raw`Induction(S, P(_)) == (\A n \in S : (\A k \in S : k < n => P(k)) => P(n)) => \A n \in S : P(n)`;

/**
 * Returns the theorems in the order of the text.
 *
 * @throws SpecError if a hypothesis or a property of Figure 3 is not proved.
 */
export function theoremsOf({ logs, proof }: ProofModules, words: Vocabulary): Theorem[] {
  checkInduction(logs);
  const theorems = proof.units.flatMap((unit) =>
    unit.type === 'theorem' ? [theoremOf(unit.body, words)] : [],
  );
  const ofKind = (wanted: Theorem['kind']): Theorem[] =>
    theorems.filter(({ kind }) => kind === wanted);
  const known = new Set([required(logs, 'Facts'), required(logs, 'MajoritiesMeet')]);

  /** Refuses a formula unless it is an induction on numbers, a lemma in `known`, or a conjunction of such lemmas. */
  function requireKnown(expr: Expr): void {
    const [range] = operands(expr, 'Induction');
    if (range !== undefined) {
      if (!words.numbers.has(nameOf(range))) refuse(range, 'induction needs a sort of numbers');
      return;
    }
    const lemma = lemmaOf(expr, words);
    if (known.has(lemma)) return;
    const parts = conjuncts(lemma.body);
    const theorem = theorems.find((each) => each.lemma === lemma);
    const isListOfNames = parts.every((part) => part.type === 'apply' && part.args.length === 0);
    if (!isListOfNames) refuse(expr, `${lemma.name} ${whyUnknown(theorem)}`);
    parts.forEach(requireKnown);
  }

  // The invariants hold by the hypothesis of the induction. A consequence may also use the consequences before it.
  for (const { lemma } of ofKind('invariant')) known.add(lemma);
  for (const { lemma, hypotheses } of ofKind('consequence')) {
    hypotheses.forEach(requireKnown);
    known.add(lemma);
  }
  for (const { hypotheses } of theorems) hypotheses.forEach(requireKnown);
  // A property of steps must not be a hypothesis, so it becomes known only after all hypotheses are checked.
  for (const { lemma } of ofKind('of steps')) if (lemma.name === OF_STEPS) known.add(lemma);
  goalsOf(proof).forEach(requireKnown);
  return theorems;
}

function whyUnknown(theorem: Theorem | undefined): string {
  if (theorem === undefined) return 'has no theorem; add one';
  const where = `its theorem in line ${theorem.at.line}`;
  return theorem.kind === 'of steps'
    ? `is not proved for every state, because ${where} has Next but no prime`
    : `is used before ${where} has proved it; reorder the theorems, or break the circle`;
}

/** Returns the conjuncts of the definition `Figure3`, which must include all five properties. */
function goalsOf(proof: Module): Expr[] {
  const figure = required(proof, 'Figure3');
  const goals = conjuncts(figure.body);
  const missing = FIGURE_3.find((name) => !goals.map(nameOf).includes(name));
  if (missing !== undefined) refuse(figure, `Figure3 lacks ${missing}; add it`);
  return goals;
}

function theoremOf(statement: Expr, words: Vocabulary): Theorem {
  if (statement.type === 'unsupported') unsupported(statement, statement.what);
  const [given, goal] =
    statement.type === 'implies' ? [conjuncts(statement.left), statement.right] : [[], statement];
  const hypotheses = given.filter((each) => each.type !== 'apply' || each.name !== 'Next');
  const hasNext = hypotheses.length < given.length;
  const { at } = statement;
  if (goal.type !== 'prime') {
    return {
      kind: hasNext ? 'of steps' : 'consequence',
      lemma: lemmaOf(goal, words),
      hypotheses,
      at,
    };
  }
  if (!hasNext) refuse(goal, 'a lemma with a prime needs the hypothesis Next');
  return { kind: 'invariant', lemma: lemmaOf(goal.of, words), hypotheses, at };
}

function lemmaOf(expr: Expr, words: Vocabulary): Definition {
  const lemma = words.definitions.get(nameOf(expr));
  if (lemma?.params.length === 0) return lemma;
  return refuse(expr, `${nameOf(expr)} is not a lemma, which is a definition without parameters`);
}

/** Compares the definition `Induction` with its fixed text. It ignores comments and the amount of white space. */
function checkInduction(logs: Module): void {
  const found = definitionsOf(logs).find(({ name }) => name === 'Induction') ?? logs;
  const { line, column, length } = found.at;
  const rest = logs.text
    .split('\n')
    .slice(line - 1)
    .join('\n');
  const source = rest.slice(column - 1).slice(0, length);
  // In TLA+, `\*` begins a comment that ends with its line.
  const text = source.replace(/\\\*.*/g, '');
  if (text.trim().replace(/\s+/g, ' ') !== INDUCTION) refuse(found, `expected ${INDUCTION}`);
}
