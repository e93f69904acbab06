/**
 * Turns the compiler's complaints about a student's definition into an error with advice.
 *
 * The complaint is often only that a name is undefined, and the real mistake is elsewhere: the name's own definition
 * has a syntax error, comes too late, or is in a module that the lab does not offer.
 */
import type { Complaint } from '../tla/error.ts';
import { standardModules } from '../tla/standard/index.ts';
import type { Unit } from '../tla/syntax/ast.ts';
import { spellingAdvice } from '../tla/syntax/spellings.ts';
import type { Answers } from './answers.ts';
import { Refusal } from './refusal.ts';

/** The standard modules whose operators a formula can use. */
export const STANDARD = ['Naturals', 'Integers', 'Sequences', 'FiniteSets'];

const NO_VALUE = ['null', 'undefined', 'None'];
const PRINTING = ['Print', 'PrintT'];
const CALCULATOR = 'to see a value, use labs/2S/Calculator.tla';

/**
 * Throws a `Refusal` for the most telling complaint. Does nothing if there is none.
 *
 * @param isRule - True for a rule, which has parameters, and false for an invariant, which reads variables.
 */
export function refuseOnComplaint(
  complaints: readonly Complaint[],
  answers: Answers,
  isRule: boolean,
): void {
  // In `{n \in S | P}`, the first complaint is about `n`, but the mistake is the bar.
  const complaint = complaints.find(({ name = '' }) => name === '|') ?? complaints[0];
  if (complaint === undefined) return;
  const { at, message, kind, name } = complaint;
  if (kind === 'arity' && (name === 'Min' || name === 'Max'))
    throw new Refusal('crashed', at, `${message}; write ${name}({a, b})`);
  if (kind !== 'undefined' || name === undefined) throw new Refusal('crashed', at, message);
  // The name may be defined in a part of the module that could not be parsed. Then that error is the cause.
  const broken = answers.unreadable.find(({ names }) => names.length === 0 || names.includes(name));
  if (broken !== undefined) throw new Refusal('crashed', broken.at, broken.message);
  const advice = adviceFor(name, answers, isRule);
  const ending = advice === undefined ? '' : `; ${advice}`;
  const isExplained = advice !== undefined || spellingAdvice(name) !== undefined;
  const foreign = foreignModuleOf(name, answers, isExplained);
  if (foreign === undefined) throw new Refusal('crashed', at, message + ending);
  const why = `of ${foreign} or any other module than Integers, Sequences and FiniteSets`;
  throw new Refusal('forbidden', at, `${message}, and the lab has no operators ${why}${ending}`);
}

/** Guesses why a name is undefined, and says what to write instead. */
function adviceFor(name: string, { units }: Answers, isRule: boolean): string | undefined {
  const isVariable = units.some((unit) => unit.type === 'variables' && unit.names.includes(name));
  if (isVariable && isRule) return `write s.${name} for the field of s`;
  if (name === 'WholeLog' && isRule) return 'only an invariant can use it';
  const known = [...units.flatMap(namesIn), ...STANDARD.flatMap(operatorsOf)];
  if (known.includes(name)) return 'define it above its first use, or declare it with RECURSIVE';
  if (NO_VALUE.includes(name)) return 'write Nil';
  if (PRINTING.includes(name)) return CALCULATOR;
  const inOtherCase = known.find((one) => one.toLowerCase() === name.toLowerCase());
  return inOtherCase === undefined ? undefined : `write ${inOtherCase}`;
}

/**
 * Finds the module that an undefined name probably comes from, among those that the student imports and the lab does
 * not offer. We know the operators of the standard modules. Any other module is only a guess, which is made if the name
 * has no other explanation.
 */
function foreignModuleOf(
  name: string,
  { imports }: Answers,
  isExplained: boolean,
): string | undefined {
  const foreign = imports.filter((module) => !STANDARD.includes(module));
  // `B!IsABag` becomes `IsABag`.
  const withoutInstance = name.replace(/^\w+!(?=\w)/, '');
  const owner = foreign.find((module) => operatorsOf(module).includes(withoutInstance));
  if (owner !== undefined || isExplained) return owner;
  return foreign.find((module) => !standardModules.has(module));
}

function operatorsOf(module: string): string[] {
  return (standardModules.get(module) ?? []).map(({ name }) => name);
}

function namesIn(unit: Unit): readonly string[] {
  if (unit.type === 'constants') return unit.params.map(({ name }) => name);
  return unit.type === 'definition' ? [unit.name] : [];
}
