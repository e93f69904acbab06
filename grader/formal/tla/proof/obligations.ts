/** Turns the theorems into questions for a solver. */
import type { Definition, Expr } from '../syntax/ast.ts';
import { type ProofModules, required } from './modules.ts';
import { type CoreStep, initOf, stepsOf } from './steps.ts';
import { asserted } from './symbolic.ts';
import { type Theorem, theoremsOf } from './theorems.ts';
import { formula, type ProofScope } from './translate.ts';
import { Vocabulary } from './vocabulary.ts';

/** One case of a theorem. It asserts the hypotheses and denies the lemma, so it is proved if it has no model. */
export interface ProofObligation {
  readonly theorem: Theorem;
  /** `Init` or a step of `Next`; `null` within one state. */
  readonly step: Definition | null;
  readonly smt: string;
}

/** The assumptions with `Init` or with one step. They must have a model, or they would prove anything. */
export interface Possibility {
  readonly step: Definition;
  readonly smt: string;
}

export interface ProofPlan {
  readonly obligations: readonly ProofObligation[];
  readonly possibilities: readonly Possibility[];
}

/** @throws SpecError if the modules cannot be translated, or if their theorems do not add up to Figure 3. */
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

  function casesOf(theorem: Theorem): ProofObligation[] {
    const { kind, lemma } = theorem;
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

/** Numbers the bound variables from 0, so that an edit elsewhere does not change the solver's search. */
function renumbered(smt: string): string {
  const numbers = new Map([...new Set(smt.match(/!\d+/g))].map((old, n) => [old, n]));
  return smt.replace(/!\d+/g, (old) => `!${numbers.get(old)}`);
}

/** `TermsRise, step Vote` */
export function obligationTitle({ theorem, step }: ProofObligation): string {
  return `${theorem.lemma.name}, ${step === null ? 'within one state' : `step ${step.name}`}`;
}

/** Returns the input for another solver, which must answer `unsat` to each obligation. */
export function smtFile<Each extends { readonly smt: string }>(
  obligations: readonly Each[],
  title: (each: Each) => string,
  logic: 'UF' | 'UFLIA',
): string {
  return obligations
    .map((each) => `; ${title(each)}\n(set-logic ${logic})\n${each.smt}\n(check-sat)\n(reset)\n`)
    .join('\n');
}
