/** The names of operators that are written as symbols ("signs" in this code). */

/**
 * Maps the grammar's name of a sign to the name of its operator. For the grammar, `=<`, `<=` and `\leq` are all `leq`.
 */
export const signs: Readonly<Record<string, string>> = {
  plus: '+',
  minus: '-',
  negative: '-.',
  negative_dot: '-.',
  mul: '*',
  slash: '/',
  div: '\\div',
  mod: '%',
  pow: '^',
  dots_2: '..',
  lt: '<',
  gt: '>',
  leq: '<=',
  geq: '>=',
  cup: '\\cup',
  cap: '\\cap',
  setminus: '\\',
  subseteq: '\\subseteq',
  subset: '\\subset',
  supseteq: '\\supseteq',
  supset: '\\supset',
  powerset: 'SUBSET',
  union: 'UNION',
  domain: 'DOMAIN',
  circ: '\\o',
  compose: '@@',
  map_to: ':>',
  map_from: '<:',
  oplus: '(+)',
  ominus: '(-)',
  odot: '(.)',
  oslash: '(/)',
  otimes: '(\\X)',
  sqsubseteq: '\\sqsubseteq',
  sqsupseteq: '\\sqsupseteq',
  sqsubset: '\\sqsubset',
  sqsupset: '\\sqsupset',
  preceq: '\\preceq',
  succeq: '\\succeq',
  prec: '\\prec',
  succ: '\\succ',
  sup_plus: '^+',
  asterisk: '^*',
  sup_hash: '^#',
};

/** Temporal operators that this checker does not support. */
export const temporalSigns: Readonly<Record<string, string>> = {
  eventually: 'the temporal operator <> (eventually)',
  leads_to: 'the temporal operator ~> (leads to)',
  plus_arrow: 'the temporal operator -+->',
};

/** Other operators that this checker does not support. */
export const unsupportedSigns: Readonly<Record<string, string>> = {
  cdot: 'the composition of actions \\cdot',
};
