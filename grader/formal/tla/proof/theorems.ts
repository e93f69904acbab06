/**
 * Reads the theorems of Proof.tla, and checks that they add up to Figure 3.
 *
 * The argument is an induction on the steps of a run. The invariants hold at first. In a state where they all hold, the
 * consequences hold, one after the other. With both, each invariant holds after the next step.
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
  /** `A /\ Next => L'` is an invariant, `A => L` a consequence, and `A /\ Next => L` a property of steps. */
  readonly kind: 'invariant' | 'consequence' | 'of steps';
  readonly lemma: Definition;
  /** Without `Next`. */
  readonly hypotheses: readonly Expr[];
  readonly at: Place;
}

export const OF_STEPS = 'LeaderAppendOnly';

/** The property of whole runs, which only the link proves. */
export const EVER = 'OneLeaderEver';
export const FIGURE_3 = [
  'ElectionSafety',
  OF_STEPS,
  'LogMatching',
  'LeaderCompleteness',
  'StateMachineSafety',
];

/** No model can check this assumption for every `P`, so its text is fixed. */
const INDUCTION = String.raw`Induction(S, P(_)) == (\A n \in S : (\A k \in S : k < n => P(k)) => P(n)) => \A n \in S : P(n)`;

export function theoremsOf({ logs, proof }: ProofModules, words: Vocabulary): Theorem[] {
  checkInduction(logs);
  const theorems = proof.units.flatMap((unit) =>
    unit.type === 'theorem' ? [theoremOf(unit.body, words)] : [],
  );
  const ofKind = (wanted: Theorem['kind']): Theorem[] =>
    theorems.filter(({ kind }) => kind === wanted);
  const known = new Set([required(logs, 'Facts'), required(logs, 'MajoritiesMeet')]);

  /** Refuses a formula unless it is known to hold in every reachable state. */
  function need(expr: Expr): void {
    const [range] = operands(expr, 'Induction');
    if (range !== undefined) {
      if (!words.numbers.has(nameOf(range))) refuse(range, 'induction needs a sort of numbers');
      return;
    }
    const lemma = lemmaOf(expr, words);
    if (known.has(lemma)) return;
    const parts = conjuncts(lemma.body);
    const own = theorems.find((each) => each.lemma === lemma);
    const isListOfNames = parts.every((part) => part.type === 'apply' && part.args.length === 0);
    if (!isListOfNames) refuse(expr, `${lemma.name} ${whyUnknown(own)}`);
    parts.forEach(need);
  }

  for (const { lemma } of ofKind('invariant')) known.add(lemma);
  for (const { lemma, hypotheses } of ofKind('consequence')) {
    hypotheses.forEach(need);
    known.add(lemma);
  }
  for (const { hypotheses } of theorems) hypotheses.forEach(need);
  // No theorem may use this one, so it comes last.
  for (const { lemma } of ofKind('of steps')) if (lemma.name === OF_STEPS) known.add(lemma);
  goalsOf(proof).forEach(need);
  return theorems;
}

function whyUnknown(theorem: Theorem | undefined): string {
  if (theorem === undefined) return 'has no theorem; add one';
  const where = `its theorem in line ${theorem.at.line}`;
  return theorem.kind === 'of steps'
    ? `is not proved for every state, because ${where} has Next but no prime`
    : `is used before ${where} has proved it; reorder the theorems, or break the circle`;
}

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

function checkInduction(logs: Module): void {
  const found = definitionsOf(logs).find(({ name }) => name === 'Induction') ?? logs;
  const { line, column, length } = found.at;
  const rest = logs.text
    .split('\n')
    .slice(line - 1)
    .join('\n');
  const text = rest
    .slice(column - 1)
    .slice(0, length)
    .replace(/\\\*.*/g, '');
  if (text.trim().replace(/\s+/g, ' ') !== INDUCTION) refuse(found, `expected ${INDUCTION}`);
}
