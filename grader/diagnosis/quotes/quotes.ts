/**
 * Quotes the lines of TypeScript that a report names, each with the values that it read. For example, the line
 * `if (votes > majority)` gets `votes = 2; majority = 2`.
 *
 * The values come from readings, which the probes have recorded in order during the faulty call. A number such as `at`
 * is an index into these readings. A pass is one execution of a line. A line in a loop has several, and a quote shows
 * the one that led to the wrong part of the result.
 */

import type { AnyNode } from 'acorn';
import {
  CODE_WIDTH,
  codeAt,
  QUOTED_MAX,
  type QuotedLine,
  quotedLine,
} from '../../run/report/quoted-lines.ts';
import { mentions } from '../decision.ts';
import { binds, fieldOf, lastBefore, resultOf } from '../origin.ts';
import type { ProbedCode, ProbeReading } from '../probed-code.ts';
import { type CodePlace, contains, type FileLine, lastNameIn, placeText } from '../program.ts';
import type { StepPath } from '../step-code.ts';
import type { StepToExplain } from '../suspect-step.ts';
import { describeValues, isInside } from './line-values.ts';
import { madeAt, passesIn, passNote } from './passes.ts';

/** One pass through a line. */
interface LinePass {
  readonly place: FileLine;
  /** The text of the line, and of the lines that continue it. See `codeAt`. */
  readonly code: readonly string[];
  readonly readings: readonly ProbeReading[];
  /** Such as `(pass 2 of 3)`; empty if the line ran once. */
  readonly note: string;
}

/** The quotes of the call that `code` has watched. */
export class StepQuotes {
  readonly #code: ProbedCode;
  readonly #all: readonly ProbeReading[];
  readonly #path: StepPath;
  /** The value at the path. */
  readonly #wrong: unknown;
  /** The index of the reading at which the wrong effect was complete. Later passes cannot have caused it. */
  readonly #end: number;

  /** @param path - The wrong part of the result. */
  constructor(code: ProbedCode, path: StepPath = []) {
    this.#code = code;
    this.#all = code.readings();
    this.#path = path;
    this.#wrong = path.reduce(fieldOf, resultOf(this.#all));
    this.#end = madeAt(this.#all, path);
  }

  /** Quotes exactly these lines, each in its last pass. */
  ofCrash(lines: readonly FileLine[]): readonly QuotedLine[] {
    return lines.flatMap((line) => this.#quote(this.#passAt(line, Infinity)));
  }

  /**
   * Quotes the lines that a report names, with the conditions that led to them. If there is room, it adds the line that
   * computed a variable of the first one.
   */
  of(lines: readonly FileLine[], step?: StepToExplain): readonly QuotedLine[] {
    // If only the order of two effects is wrong, no value matters.
    if (step?.latePersist)
      return lines.flatMap((line) => this.#quote({ ...this.#passAt(line, 0), readings: [] }));
    const isWrong = ({ site: { use }, value }: ProbeReading): boolean =>
      this.#path.length > 0 &&
      /^(return|field|variable)$/.test(use.kind) &&
      Object.is(value, this.#wrong);
    const named: LinePass[] = [];
    for (const line of lines) {
      // If the line is in a helper that the previous quoted line has called, show its pass during that call.
      const previous = named.at(-1);
      const from = this.#indexIn(previous, 0);
      const to = this.#indexIn(previous, -1);
      const called = this.#passAt(line, Math.min(to, this.#end), isWrong);
      const start = this.#indexIn(called, 0);
      const isCalledByPrevious = from < start && start < to;
      const pass = isCalledByPrevious ? called : this.#passAt(line, this.#end, isWrong);
      named.push(...this.#withCondition(pass));
    }
    const [first, ...others] = distinct(named);
    if (first === undefined) return [];
    const source = others.length + 1 < QUOTED_MAX ? this.#sourceOf(first) : [];
    const passes = distinct([...source, first, ...others]).slice(0, QUOTED_MAX);
    return passes.flatMap((pass) => this.#quote(pass));
  }

  /**
   * Chooses a pass through a line, among those that began at or before the reading `end`: the last one with a wanted
   * reading, or else the last one. If none had begun, it takes the first.
   */
  #passAt(place: FileLine, end: number, isWanted = (_: ProbeReading): boolean => true): LinePass {
    const code = codeAt(this.#code.parsed.sources?.[place.file] ?? '', place.line);
    const isOnLine = ({ site: { place: at } }: ProbeReading): boolean =>
      at.file === place.file && code[at.line - place.line] !== undefined;
    const passes = passesIn(this.#all.filter(isOnLine));
    const begun = passesIn(this.#all.slice(0, end + 1).filter(isOnLine)).length;
    const wanted = passes.slice(0, begun).findLastIndex((pass) => pass.some(isWanted));
    // Passes are numbered from 1.
    const number = wanted >= 0 ? wanted + 1 : Math.max(begun, 1);
    const note = passNote(number, passes.length);
    return { place, code, readings: passes[number - 1] ?? [], note };
  }

  /** The index among all readings of a pass's first reading (`at` is 0) or last one (-1). Returns -1 if it has none. */
  #indexIn(pass: LinePass | undefined, at: number): number {
    const reading = pass?.readings.at(at);
    return reading ? this.#all.indexOf(reading) : -1;
  }

  /** The pass that a reading belongs to, as a list; empty if there is no such reading. */
  #passOf(at: number): readonly LinePass[] {
    const place = this.#all[at]?.site.place;
    return place ? [this.#passAt(place, at)] : [];
  }

  /**
   * Returns a pass with the line that explains it. A statement such as `return false` says nothing alone, so its
   * condition comes before it. A condition of several lines is followed by the line that decided it.
   */
  #withCondition(pass: LinePass): readonly LinePass[] {
    const [first] = pass.readings;
    if (first === undefined) return [pass];
    const { node, within } = first.site;
    if (!isBare(node, pass.readings.at(-1)?.value, this.#path)) {
      const last = pass.readings.findLast(({ site }) => site.node.type === 'LogicalExpression');
      return last ? [pass, ...this.#lastOperandOf(this.#all.indexOf(last))] : [pass];
    }
    const at = this.#all.indexOf(first);
    const test = lastBefore(this.#all, at, (hit) => {
      const { use } = hit.site;
      if (use.kind !== 'test' || hit.site.within?.node !== within?.node) return false;
      // The condition is around the statement, or has run just before it.
      return isInside(node, use.owner) || hit === this.#all[at - 1];
    });
    return [...this.#lastOperandOf(test), pass];
  }

  /**
   * Returns the pass of the operand that decided a condition. In `a && b`, that is the last one evaluated, whose
   * reading comes just before that of the whole condition.
   */
  #lastOperandOf(condition: number): readonly LinePass[] {
    const isCompound = this.#all[condition]?.site.node.type === 'LogicalExpression';
    return isCompound ? this.#lastOperandOf(condition - 1) : this.#passOf(condition);
  }

  /**
   * Finds the line behind the last number or boolean that a pass has read from a variable. For `nextIndex: next`, that
   * is `const next = …`, or the head of a loop whose condition has `next`.
   */
  #sourceOf(pass: LinePass): readonly LinePass[] {
    const read = this.#relevantReadings(pass).findLast(
      ({ site, value }) => site.node.type === 'Identifier' && /number|boolean/.test(typeof value),
    );
    // If `a && b` holds, neither decides alone. If an effect must not be made at all, none of its fields is to blame.
    const hasTrueConjunction = pass.readings.some(
      ({ site: { node }, value }) => 'operator' in node && node.operator === '&&' && value === true,
    );
    const isWholeEffect = this.#path[0] === 'effects' && this.#path.length === 2;
    const makesWrongEffect =
      isWholeEffect && pass.readings.some(({ value }) => value === this.#wrong);
    if (read === undefined || hasTrueConjunction || makesWrongEffect) return [];
    const name = lastNameIn(read.site.node) ?? '';
    const at = lastBefore(this.#all, this.#all.indexOf(read), ({ site }) => {
      const { node, within } = site;
      const isLoop = node.type === 'ForStatement' || node.type === 'WhileStatement';
      const loopCondition = isLoop ? node.test : null;
      if (!loopCondition) return binds(site, name, read.site);
      return within?.node === read.site.within?.node && mentions(loopCondition, [name]);
    });
    return this.#all[at]?.site.use.kind === 'argument' ? [] : this.#lastOperandOf(at);
  }

  /**
   * The readings of a pass that matter. If the line sets the wrong field, they are those of that field's value and of
   * the conditions. Otherwise all matter.
   */
  #relevantReadings({ readings }: LinePass): readonly ProbeReading[] {
    const sites = [...new Set(readings.map(({ site }) => site))];
    const name = this.#path[0] === 'state' ? this.#path[1] : this.#path.at(-1);
    const fields = sites.filter(({ use }) => use.kind === 'field' && use.name === name);
    if (fields.length === 0) return readings;
    const parts = [...fields, ...sites.filter(({ use }) => use.kind === 'test')];
    return readings.filter(({ site }) => parts.some(({ node }) => isInside(site.node, node)));
  }

  /** False for a place in the part of a long line that the quote cuts off. */
  #isVisible({ file, line, column }: CodePlace, { place, code }: LinePass): boolean {
    const text = this.#code.parsed.sources?.[file]?.split(/\r\n?|\n/)[line - 1] ?? '';
    const before = [...code.slice(0, line - place.line), text.slice(0, column + 1).trim()];
    return before.filter(Boolean).join(' ').length < CODE_WIDTH;
  }

  #quote(pass: LinePass): readonly QuotedLine[] {
    // In `peers.map(send)`, the calls after the one that made the wrong effect do not count.
    const later = new Set(this.#all.slice(this.#end + 1));
    const early = new Set(pass.readings.filter((one) => !later.has(one)).map(({ site }) => site));
    const isLateRepetition = (reading: ProbeReading): boolean =>
      later.has(reading) && early.has(reading.site);
    const shown = this.#relevantReadings(pass).filter(
      (reading) => !isLateRepetition(reading) && this.#isVisible(reading.site.place, pass),
    );
    const values = describeValues(this.#code.parsed, shown, pass.note);
    return pass.code[0] ? [quotedLine(pass.place.line, pass.code, values)] : [];
  }
}

/**
 * True for a statement that computes nothing, so that only its condition can explain it. It assigns a variable, or it
 * returns a variable, a constant, the wrong field's old value, or a step built without any computation.
 *
 * @param result - The last value that the line has produced.
 */
function isBare(node: AnyNode, result: unknown, path: StepPath): boolean {
  const change = node.type === 'ExpressionStatement' ? node.expression : node;
  if (change.type === 'AssignmentExpression') return change.right.type === 'Identifier';
  if (node.type !== 'ReturnStatement') return false;
  const { argument } = node;
  if (!argument || /^(Identifier|Literal)$/.test(argument.type)) return true;
  if (fieldOf(result, 'effects') === undefined) return lastNameIn(argument) === path[1];
  // It returns a step. `ignore(state)` and `{ state, effects: [] }` compute nothing. An inner call or object does.
  const computes = (part: AnyNode): boolean => {
    if (part.type === 'ArrayExpression') return part.elements.length > 0;
    if (/^(Call|Object)/.test(part.type)) return part !== argument;
    return /^(Binary|Logical|Conditional|Spread)/.test(part.type);
  };
  return !contains(argument, computes);
}

/** Keeps the first pass of each line. */
function distinct(passes: readonly LinePass[]): readonly LinePass[] {
  const places = passes.map(({ place }) => placeText(place));
  return passes.filter(({ place }, at) => places.indexOf(placeText(place)) === at);
}
