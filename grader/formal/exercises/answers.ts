/**
 * Parses the TLA+ module that a student has written for lab 2S.
 *
 * A module is a list of units: definitions, and declarations such as `VARIABLES`. A syntax error in one of them should
 * cost only the exercises that need it. So if the whole module does not parse, its text is cut into stretches of one
 * unit each, and every stretch is parsed alone. Those that fail are kept as "unreadable", with their errors.
 */
import { withCommas } from '../../base/text/with-commas.ts';
import { type Complaint, SpecError, specError } from '../tla/error.ts';
import type { Unit } from '../tla/syntax/ast.ts';
import type { Parse } from '../tla/syntax/parse.ts';
import { expandTabs } from '../tla/syntax/source.ts';
import { blankComments, MODULE_FILE, placeAt, slipIn } from './slips.ts';

/** A part of the module that cannot be parsed. */
interface Unreadable extends Complaint {
  /** The names that it seems to define, the main one first; none for a declaration. */
  readonly names: readonly string[];
}

/** A student's parsed module. It is plain JSON, so it can be sent to another process. */
export interface Answers {
  readonly text: string;
  readonly units: readonly Unit[];
  /** The modules that it extends or instantiates. */
  readonly imports: readonly string[];
  readonly unreadable: readonly Unreadable[];
}

const MODULE_LIMITS = {
  characters: 100_000,
  definitions: 500,
  /** Characters of one definition, without comments and spaces. */
  definition: 4_000,
  /** The most `/\` and `\/` in one definition, and the most proof steps in the module. More overflow the parser. */
  marks: 80,
} as const;

/** A module with more characters is always parsed in parts, because the parser recovers slowly from many errors. */
const PARSED_AT_ONCE = 15_000;

/** The head of a definition: `Name ==`, `Name(a, b) ==` or `Name[x \in S] ==`. It captures the name. */
const HEAD = String.raw`(\w+)\s*(?:(?:\([^()]*\)|\[[^[\]]*\])\s*)?(?:==|≜)`;
const KEYWORD = 'EXTENDS|CONSTANTS?|VARIABLES?|RECURSIVE|INSTANCE|LOCAL|ASSUME|THEOREM';
/** The start of a unit. A definition with `=` for `==` counts, too. */
const START = String.raw`(?:${KEYWORD})\b|-{4}|${HEAD}|[A-Z]\w*(?:\([\w, ]*\))? *=\s`;
/** An "and" or an "or" in any spelling, such as `/\`, `∨` or `\land`. */
const JUNCTION = /\/\\|\\\/|[∧∨]|\\land|\\lor/g;
/** The label of a proof step: `<1>`, `<+>` or `<*>`, but not the tuple `<<1>>`. */
const PROOF_STEP = /(?<!<)<(?:\d+|[+*])>/g;
/** The first line of a module: `---- MODULE Specify ----`. */
const HEADER = /-{4}\s*MODULE\s+\w+\s*-{4,}/;
/** Captures the first word of a stretch, after an optional `LOCAL`, unless that word is a keyword. */
const FIRST_NAME = new RegExp(`^[ \\t]*(?:LOCAL\\s+)?(?!(?:${KEYWORD})\\b)(\\w+)`);

/** Reads a module. No text makes it throw: a mistake becomes the verdict of the exercises that it affects. */
export function readAnswers(saved: string, parse: Parse): Answers {
  // Editors may add a byte order mark, other line ends, and non-breaking spaces.
  const text = saved
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\u00A0/g, ' ');
  if (text.length > MODULE_LIMITS.characters) return tooLarge('characters', 'characters');
  // Find the body between the header and the footer, and cut it into stretches.
  const { code, unclosed } = blankComments(text);
  const header = HEADER.exec(code);
  const from = header === null ? 0 : header.index + header[0].length;
  const footer = code.indexOf('====', from);
  const body = { from, to: footer < 0 ? code.length : footer };
  const stretches = stretchesOf(code, body);
  if (stretches.length > MODULE_LIMITS.definitions) return tooLarge('definitions', 'definitions');
  if (countOf(PROOF_STEP, code) > MODULE_LIMITS.marks) return tooLarge('marks', 'steps of proofs');
  // Parse a small module at once. If it is large or has an error, parse each stretch alone.
  const refused = stretches.map((stretch) => refuseIfOversized(code, stretch));
  const isSmall = countOf(/\S/g, code) <= PARSED_AT_ONCE && refused.every((part) => part === null);
  const whole = isSmall ? parseStretch(code, body, parse) : null;
  const parts =
    whole?.unreadable.length === 0
      ? [whole]
      : stretches.map((stretch, at) => refused[at] ?? parseStretch(code, stretch, parse));
  // A comment that never ends is the error of the definition that it cuts off. It also hides all later definitions.
  // An error without names covers those, because it counts for any name that is missing.
  const commentErrors: Unreadable[] = [];
  if (footer < 0 && unclosed !== null) {
    const cutOff = parts.at(-1)?.unreadable ?? [];
    for (const { names } of cutOff) commentErrors.push({ ...unclosed, names });
    commentErrors.push({ ...unclosed, names: [] });
  }
  return {
    text,
    units: parts.flatMap(({ units }) => units),
    imports: parts.flatMap(({ imports }) => imports),
    unreadable: [...commentErrors, ...parts.flatMap(({ unreadable }) => unreadable)],
  };
}

/**
 * Returns a more precise version of a syntax error in any module, or else the error itself. The parser often blames the
 * whole module for a beginner's slip, while parsing each definition alone finds its place.
 */
export function located(error: SpecError, text: string, parse: Parse): SpecError {
  const [first] = error.complaints;
  if (first?.kind !== 'syntax') return error;
  const { unreadable } = readAnswers(text, parse);
  const slip = unreadable.find(({ kind }) => kind === 'syntax');
  return slip === undefined ? error : specError({ ...slip.at, file: first.at.file }, slip.message);
}

/** Splits a module before each unit that is indented no further than the first one. */
function stretchesOf(code: string, { from, to }: TextStretch): TextStretch[] {
  const indentBeforeUnit = new RegExp(`^[ \\t]*(?=${START})`, 'gm');
  const indents = [...code.slice(from, to).matchAll(indentBeforeUnit)];
  const margin = expandTabs(indents[0]?.[0] ?? '').length;
  const starts = indents
    .filter(([indent]) => expandTabs(indent).length <= margin)
    .map(({ index }) => from + index);
  return [from, ...starts].map((start, at) => ({ from: start, to: starts[at] ?? to }));
}

function countOf(pattern: RegExp, text: string): number {
  return text.match(pattern)?.length ?? 0;
}

function moreThan(limit: keyof typeof MODULE_LIMITS, unit: string): string {
  return `has more than ${withCommas(MODULE_LIMITS[limit])} ${unit}`;
}

/** Returns a stretch as unreadable if it exceeds a limit; `null` if it can be parsed. */
function refuseIfOversized(code: string, stretch: TextStretch): AnswersPart | null {
  const text = code.slice(stretch.from, stretch.to);
  const isLong = countOf(/\S/g, text) > MODULE_LIMITS.definition;
  if (!isLong && countOf(JUNCTION, text) <= MODULE_LIMITS.marks) return null;
  const size = isLong ? moreThan('definition', 'characters') : moreThan('marks', '/\\ and \\/');
  const message = `this definition ${size}; split it`;
  return unreadablePart(code, stretch, { at: placeAt(code, stretch.from), message });
}

function tooLarge(limit: keyof typeof MODULE_LIMITS, unit: string): Answers {
  const message = `the module ${moreThan(limit, unit)}`;
  const at = { file: MODULE_FILE, line: 1, column: 1 };
  return { text: '', units: [], imports: [], unreadable: [{ at, message, names: [] }] };
}

/** Offsets in the module's text. */
interface TextStretch {
  readonly from: number;
  readonly to: number;
}

type AnswersPart = Omit<Answers, 'text'>;

/** Parses a stretch as a module of its own, in which everything keeps its line. */
function parseStretch(code: string, stretch: TextStretch, parse: Parse): AnswersPart {
  const { from, to } = stretch;
  const start = placeAt(code, from);
  const text = code
    .slice(from, to)
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
  const header = `---- MODULE Specify ----${'\n'.repeat(start.line - 1)}`;
  try {
    const { units, extends: extended } = parse(
      `${header}${start.line > 1 ? '' : ' '}${text}\n====`,
      MODULE_FILE,
    );
    const instances = units.flatMap((unit) => (unit.type === 'instance' ? [unit.module] : []));
    return { units, imports: [...extended.map(({ name }) => name), ...instances], unreadable: [] };
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    return unreadablePart(code, stretch, slipIn(code, stretch, error.complaints[0]));
  }
}

/** Records a stretch that cannot be parsed, and guesses from its text which names it defines. */
function unreadablePart(
  code: string,
  { from, to }: TextStretch,
  complaint: Complaint,
): AnswersPart {
  const text = code.slice(from, to);
  const first = FIRST_NAME.exec(text)?.[1];
  const heads = [...text.matchAll(new RegExp(`\\b${HEAD}`, 'g'))].map(([, name = '']) => name);
  const names = first === undefined ? heads : [first, ...heads];
  return { units: [], imports: [], unreadable: [{ ...complaint, names }] };
}
