/**
 * Asks the solver Z3, which runs as WebAssembly in this thread.
 *
 * A question is a script of assertions in SMT-LIB. Z3 looks for a model: a meaning of the names that makes all
 * assertions true. To prove a claim, a script denies it, and Z3 must show that there is no model.
 *
 * The questions come from the proof that Core.tla is safe, or from the link, which proves that Raft.tla implements
 * Core.tla. Only those of the link have integers.
 */
import type * as Z3Package from 'z3-solver';

/**
 * esbuild does not bundle an import whose name is in a constant. Z3 must stay in its own folder, where it finds its
 * WebAssembly.
 */
const PACKAGE = 'z3-solver';

/** The limit for one question. It counts steps and not seconds, so a busy machine gives the same verdict. */
const STEPS_MAX = 2_000_000;

/**
 * The limit of steps for each attempt at a question of the link. An unlucky search can take far too long, so each
 * further attempt has another seed.
 */
const LINK_ATTEMPTS = [10_000_000, 2_000_000, 2_000_000];

/** The search for a model limits each sort (a type of the solver) to this many elements, one size after the other. */
const SIZES = [3, 4];

/** Z3's answers. The third one is "unknown". */
const UNSAT = -1;
const SAT = 1;

export type ProofVerdict = 'proved' | 'refuted' | 'not proved';

export interface Solver {
  /** Tries to prove that the assertions have no model. The verdict is `refuted` if it finds one. */
  readonly prove: (smt: string) => ProofVerdict;
  /** The same for a question of the link. With `steps`, it makes only one attempt, with that limit. */
  readonly proveLink: (smt: string, steps?: number) => ProofVerdict;
  /** True if the assertions have a small model. */
  readonly findsModel: (smt: string) => boolean;
}

export async function openSolver(seed = 0): Promise<Solver> {
  const { init }: typeof Z3Package = await import(PACKAGE);
  const { Z3, em } = await init();

  /** Asks one question in a new context, and returns Z3's answer. */
  function solve(
    smt: string,
    purpose: 'proof' | 'model' | 'link',
    steps = STEPS_MAX,
    attempt = 0,
  ): number {
    Z3.global_param_set('smt.random_seed', String(seed + 100 * attempt));
    Z3.global_param_set('rlimit', String(steps));
    // E-matching instantiates quantifiers with terms that match a pattern. It serves proofs, and not models.
    Z3.global_param_set('smt.ematching', String(purpose !== 'model'));
    Z3.global_param_set('smt.auto_config', String(purpose !== 'link'));
    const config = Z3.mk_config();
    const context = Z3.mk_context(config);
    const solver = Z3.mk_simple_solver(context);
    Z3.solver_inc_ref(context, solver);
    try {
      Z3.solver_from_string(context, solver, smt);
      const error = Z3.get_error_code(context);
      if (error !== 0) throw new Error(`Z3 refuses its input: ${Z3.get_error_msg(context, error)}`);
      // Z3.solver_check does the same in a new thread, which would keep the process alive.
      return em._Z3_solver_check(context, solver);
    } finally {
      Z3.solver_dec_ref(context, solver);
      Z3.del_context(context);
      Z3.del_config(config);
    }
  }

  const findsModel = (smt: string): boolean =>
    SIZES.some((size) => solve(withSmallSorts(smt, size), 'model') === SAT);
  const prove = (smt: string): ProofVerdict => {
    const answer = solve(smt, 'proof');
    if (answer === UNSAT) return 'proved';
    return answer === SAT || findsModel(smt) ? 'refuted' : 'not proved';
  };
  const proveLink = (smt: string, steps?: number): ProofVerdict => {
    const limits = steps === undefined ? LINK_ATTEMPTS : [steps];
    for (const [attempt, limit] of limits.entries()) {
      const answer = solve(smt, 'link', limit, attempt);
      if (answer === UNSAT) return 'proved';
      if (answer === SAT) return 'refuted';
    }
    return 'not proved';
  };
  return { prove, proveLink, findsModel };
}

/** Matches a declaration such as `(declare-sort $Log 0)`, except that of `$STRING`, and captures the sort. */
const SORT_DECLARATION = /\(declare-sort (?!\$STRING )(\S+) 0\)/g;

/** Limits all sorts but the strings, so that the search for a model ends. A proof never uses this. */
function withSmallSorts(smt: string, size: number): string {
  return smt.replace(SORT_DECLARATION, (declaration, sort: string) => {
    const names = Array.from({ length: size }, (_, n) => `${sort}.${n}`);
    const elements = names.map((name) => `(declare-const ${name} ${sort})`).join('');
    const choices = names.map((name) => `(= x ${name})`).join(' ');
    return `${declaration}${elements}(assert (forall ((x ${sort})) (or ${choices})))`;
  });
}
