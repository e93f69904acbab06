/**
 * Collects the questions for the solver in the proof that Raft.tla implements Core.tla. The caller writes a proof from
 * top to bottom, with `assume` and `claim`. Each claim becomes one obligation: the question whether the hypotheses so
 * far imply it.
 */
import type { Place } from '../error.ts';
import { IdentityCache } from './cache.ts';
import type { ValueCondition } from './definedness.ts';
import { script } from './script.ts';
import { and, conjunctsOf, implies, not, type SmtTerm, subterms } from './terms.ts';
import { type Unknowns, unknownsNamed } from './values.ts';

/** An action with the branch that it takes, or another part of the proof. */
export interface ProofTopic {
  readonly name: string;
  readonly at: Place;
}

export interface LinkObligation {
  readonly topic: ProofTopic;
  /** The name of the claim, for the report. */
  readonly clause: string;
  readonly at: Place;
  /** The script for the solver. It asserts the hypotheses and denies the claim, so it must be unsatisfiable. */
  readonly smt: string;
}

/** Returns a title such as `Restart, SameServers (Link.tla, line 36)`. */
export const linkTitle = ({ topic, clause, at }: LinkObligation): string =>
  `${topic.name}, ${clause} (${at.file}, line ${at.line})`;

/**
 * Variables that most claims do not need. A hypothesis about one only distracts the solver, so a claim gets it only if
 * the claim mentions that variable too. The solver's symbols for a variable x begin with `$$x`.
 */
const DISTRACTING = ['committed', 'notes', 'signals', 'writing', 'covered', 'held'].map(
  (name) => new RegExp(`^\\$\\$${name}`),
);

const mentioned = new IdentityCache<readonly RegExp[]>();

/** Returns the patterns of the distracting variables that a term mentions. */
function distractingIn(term: SmtTerm): readonly RegExp[] {
  return mentioned.get([term], () => {
    const names = subterms([term]).flatMap((each) =>
      each.op === 'call' ? [each.symbol.name] : [],
    );
    return DISTRACTING.filter((pattern) => names.some((name) => pattern.test(name)));
  });
}

/**
 * Counts the calls of `newUnknowns` in all proofs. One proof can take over the hypotheses of another, so their unknowns
 * must differ.
 */
let choices = 0;

/** A part of a proof: its hypotheses grow, and each claim may use those before it. */
export class LinkProof {
  /** The hypotheses so far. */
  readonly given: SmtTerm[];
  readonly #topic: ProofTopic;
  readonly #found: LinkObligation[];
  /** Counts the calls of `newUnknowns` in this proof. */
  #picks = 0;

  /** @param found - The list to which each claim adds its obligation. */
  constructor(topic: ProofTopic, given: readonly SmtTerm[], found: LinkObligation[]) {
    this.#topic = topic;
    this.given = given.flatMap(conjunctsOf);
    this.#found = found;
  }

  /** Returns a copy of this proof with more hypotheses. Whatever the copy assumes does not affect this proof. */
  with(...more: readonly SmtTerm[]): LinkProof {
    const part = new LinkProof(this.#topic, [...this.given, ...more], this.#found);
    part.#picks = this.#picks;
    return part;
  }

  /**
   * Returns a source of new constants, to stand for an arbitrary value. The count in `choices` makes them unique. Their
   * name only affects the order of the solver's input.
   */
  newUnknowns(): Unknowns {
    const name = `picked${this.#picks}`;
    this.#picks += 1;
    choices += 1;
    return unknownsNamed(name, [], choices);
  }

  assume(hypothesis: SmtTerm): void {
    this.given.push(...conjunctsOf(hypothesis));
  }

  /**
   * Adds the obligation that the hypotheses imply `claimed`. It leaves out the conjuncts that are hypotheses already.
   *
   * @param withCardinality - False if the claim needs no axioms of `Cardinality`, which slow the solver down.
   */
  claim(clause: string, at: Place, claimed: SmtTerm, withCardinality = true): void {
    const unproved = conjunctsOf(claimed).filter((part) => !this.given.includes(part));
    if (unproved.length === 0) return;
    const goal = and(...unproved);
    const relevant = this.given.filter((each) =>
      distractingIn(each).every((pattern) => distractingIn(goal).includes(pattern)),
    );
    this.#found.push({
      topic: this.#topic,
      clause,
      at,
      smt: script([...new Set(relevant), not(goal)], withCardinality),
    });
  }

  /**
   * Claims the conditions under which expressions are well defined, such as "this index is inside the log". All
   * conditions from one place in a module form one claim.
   */
  needs(conditions: readonly ValueCondition[]): void {
    for (const at of new Set(conditions.map((each) => each.at))) {
      const here = conditions.filter((each) => each.at === at);
      const allHold = and(...here.map(({ guard, holds }) => implies(guard, holds)));
      this.claim(String(here[0]?.what), at, allHold);
    }
  }

  /** Returns the claim that the hypotheses contradict each other. */
  contradiction(): LinkObligation {
    return {
      topic: this.#topic,
      clause: 'FALSE',
      at: this.#topic.at,
      smt: script(this.given),
    };
  }
}
