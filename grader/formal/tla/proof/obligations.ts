/**
 * Turns the theorems of `spec/Proof.tla` into questions for the solver Z3. The theorems are about `spec/Core.tla`, an
 * abstract Raft with a few small steps.
 *
 * Each question is a script in SMT-LIB, the language of solvers. It asks whether some assertions can all be true, that
 * is, whether they are satisfiable. For example, `THEOREM A /\ Next => L'` gives one question for `Init`, and one for
 * each step of `Next`: "Can A and L hold before this step, and L fail after it?" The answer must be no.
 */
import type { Definition, Expr } from '../syntax/ast.ts';
import { type ProofModules, required } from './modules.ts';
import { type CoreStep, initOf, stepsOf } from './steps.ts';
import { asserted } from './symbolic.ts';
import { type Theorem, theoremsOf } from './theorems.ts';
import { formula, type ProofScope } from './translate.ts';
import { Vocabulary } from './vocabulary.ts';

/** One case of a theorem. Its script asserts the hypotheses and denies the lemma, so it must be unsatisfiable. */
export interface ProofObligation {
  readonly theorem: Theorem;
  /** `Init` or a step of `Next`; `null` if the theorem is about a single state. */
  readonly step: Definition | null;
  readonly smt: string;
}

/**
 * A question that guards against an empty proof: can `Init`, or one step, happen under the assumptions of Logs.tla? Its
 * script must be satisfiable, because a contradiction would prove anything.
 */
export interface Possibility {
  readonly step: Definition;
  readonly smt: string;
}

export interface ProofPlan {
  readonly obligations: readonly ProofObligation[];
  readonly possibilities: readonly Possibility[];
}

/**
 * Returns all questions of the proof.
 *
 * @throws SpecError if the modules cannot be translated, or if their theorems do not imply the properties in Figure 3
 * of the paper.
 */
export function planProof(modules: ProofModules): ProofPlan {
  const words = new Vocabulary(modules);
  const scope: ProofScope = { words, locals: new Map(), now: words.state, next: null };
  const assume = (expr: Expr): string => asserted(formula(expr, scope));
  const facts = assume(required(modules.logs, 'Facts').body);
  const majorities = assume(required(modules.logs, 'MajoritiesMeet').body);
  const init = initOf(modules.core, scope);
  const steps = stepsOf(modules.core, scope);
  const script = (lines: readonly string[]): string =>
    renumbered([...words.declarations(), facts, ...lines].join('\n'));

  /** Splits a theorem into its obligations. */
  function casesOf(theorem: Theorem): ProofObligation[] {
    const { kind, lemma } = theorem;
    // An invariant must hold after the step, so its goal is the lemma with a prime.
    const goal: Expr =
      kind === 'invariant' ? { type: 'prime', of: lemma.body, at: lemma.at } : lemma.body;
    const caseOf = (step: CoreStep | null, known: readonly string[]): ProofObligation => {
      const { definition = null, given = [], next = null } = step ?? {};
      const denial = asserted(`(not ${formula(goal, { ...scope, next })})`);
      return { theorem, step: definition, smt: script([...known, ...given, denial]) };
    };
    const hypotheses = theorem.hypotheses.map(assume);
    if (kind === 'consequence') return [caseOf(null, hypotheses)];
    if (kind === 'of steps') return steps.map((step) => caseOf(step, hypotheses));
    // An invariant holds after Init, and each step keeps it.
    const before = [...hypotheses, assume(lemma.body)];
    return [caseOf(init, []), ...steps.map((step) => caseOf(step, before))];
  }

  return {
    obligations: theoremsOf(modules, words).flatMap(casesOf),
    possibilities: [init, ...steps].map(({ definition, given }) => ({
      step: definition,
      smt: script([majorities, ...given]),
    })),
  };
}

/** Returns the lemmas that hold in every reachable state, once all obligations are proved. */
export function lemmasOf({ obligations }: ProofPlan): Set<string> {
  const theorems = obligations.map(({ theorem }) => theorem);
  return new Set(theorems.filter(({ kind }) => kind !== 'of steps').map(({ lemma }) => lemma.name));
}

/**
 * Numbers the bound variables from 0, so that an edit elsewhere does not change the solver's search. Their names end
 * with `!` and a number: if `?t!57` is the first, it becomes `?t!0`.
 */
function renumbered(smt: string): string {
  const numbers = new Map([...new Set(smt.match(/!\d+/g))].map((old, n) => [old, n]));
  return smt.replace(/!\d+/g, (old) => `!${numbers.get(old)}`);
}

/** Returns a title such as `TermsRise, step Vote`. */
export function obligationTitle({ theorem, step }: ProofObligation): string {
  return `${theorem.lemma.name}, ${step === null ? 'within one state' : `step ${step.name}`}`;
}

/**
 * Returns the input for another solver, which must answer `unsat` to each obligation.
 *
 * @param logic - In SMT-LIB, `UF` has only uninterpreted functions, and `UFLIA` adds linear integer arithmetic.
 */
export function smtFile<Each extends { readonly smt: string }>(
  obligations: readonly Each[],
  title: (each: Each) => string,
  logic: 'UF' | 'UFLIA',
): string {
  return obligations
    .map((each) => `; ${title(each)}\n(set-logic ${logic})\n${each.smt}\n(check-sat)\n(reset)\n`)
    .join('\n');
}
