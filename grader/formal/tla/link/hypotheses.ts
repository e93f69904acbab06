/** Collects claims, each with the hypotheses that it needs. */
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
  readonly clause: string;
  readonly at: Place;
  /** It asserts the hypotheses and denies the claim. */
  readonly smt: string;
}

/** `Restart, SameServers (Link.tla, line 36)` */
export const linkTitle = ({ topic, clause, at }: LinkObligation): string =>
  `${topic.name}, ${clause} (${at.file}, line ${at.line})`;

/** These variables only distract the solver from a claim that does not mention them. */
const ASIDE = ['committed', 'notes', 'signals', 'writing', 'covered', 'held'].map(
  (name) => new RegExp(`^\\$\\$${name}`),
);

const mentioned = new IdentityCache<readonly RegExp[]>();

function asideIn(term: SmtTerm): readonly RegExp[] {
  return mentioned.get([term], () => {
    const names = subterms([term]).flatMap((each) =>
      each.op === 'call' ? [each.symbol.name] : [],
    );
    return ASIDE.filter((pattern) => names.some((name) => pattern.test(name)));
  });
}

/** Counts the choices of all proofs, because one proof can take over the hypotheses of another. */
let choices = 0;

/** A part of a proof: its hypotheses grow, and each claim may use those before it. */
export class LinkProof {
  readonly given: SmtTerm[];
  readonly #topic: ProofTopic;
  readonly #found: LinkObligation[];
  #names = 0;

  constructor(topic: ProofTopic, given: readonly SmtTerm[], found: LinkObligation[]) {
    this.#topic = topic;
    this.given = given.flatMap(conjunctsOf);
    this.#found = found;
  }

  /** Returns a part of this proof, whose hypotheses the rest does not get. */
  with(...more: readonly SmtTerm[]): LinkProof {
    const part = new LinkProof(this.#topic, [...this.given, ...more], this.#found);
    part.#names = this.#names;
    return part;
  }

  /** Returns unknowns that no other choice has. Their name only orders the solver's input. */
  newUnknowns(): Unknowns {
    return unknownsNamed(`picked${this.#names++}`, [], ++choices);
  }

  assume(hypothesis: SmtTerm): void {
    this.given.push(...conjunctsOf(hypothesis));
  }

  /** @param counts - False if the claim needs no axioms of `Cardinality`, which slow the solver down. */
  claim(clause: string, at: Place, claimed: SmtTerm, counts = true): void {
    const open = conjunctsOf(claimed).filter((part) => !this.given.includes(part));
    if (open.length === 0) return;
    const goal = and(...open);
    const given = this.given.filter((each) =>
      asideIn(each).every((pattern) => asideIn(goal).includes(pattern)),
    );
    this.#found.push({
      topic: this.#topic,
      clause,
      at,
      smt: script([...new Set(given), not(goal)], counts),
    });
  }

  /** Claims that some expressions have a value. The conditions of one place are one claim. */
  needs(conditions: readonly ValueCondition[]): void {
    for (const at of new Set(conditions.map((each) => each.at))) {
      const own = conditions.filter((each) => each.at === at);
      this.claim(
        String(own[0]?.what),
        at,
        and(...own.map(({ guard, holds }) => implies(guard, holds))),
      );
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
