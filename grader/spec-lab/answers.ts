/**
 * Reads a student's module. If it has a syntax error, each definition is parsed alone, so that the error costs only
 * the exercises that need this definition.
 */
import { type Complaint, SpecError } from '../tla/error.ts';
import type { Unit } from '../tla/syntax/ast.ts';
import type { Parse } from '../tla/syntax/parse.ts';
import { codeOf, MODULE_FILE, placeAt, slipIn } from './slips.ts';

/** A part of the module that cannot be parsed. */
export interface Unreadable extends Complaint {
  /** The names that it seems to define, the main one first; none for a declaration. */
  readonly names: readonly string[];
}

/** A module as plain JSON. */
export interface Answers {
  readonly text: string;
  readonly units: readonly Unit[];
  /** The modules that it extends or instantiates. */
  readonly imports: readonly string[];
  readonly unreadable: readonly Unreadable[];
}

export const MODULE_LIMITS = {
  characters: 100_000,
  /** Characters of one definition, without comments and spaces. */
  definition: 4_000,
  definitions: 500,
} as const;

const HEAD = String.raw`(\w+)\s*(?:\([^()]*\)|\[[^[\]]*\])?\s*(?:==|≜)`;
const KEYWORD = 'EXTENDS|CONSTANTS?|VARIABLES?|RECURSIVE|INSTANCE|LOCAL|ASSUME|THEOREM';
/** The start of a unit in the first column. A definition with `=` for `==` counts, too. */
const START = new RegExp(
  String.raw`^(?=(?:${KEYWORD})\b|-{4}|${HEAD}|[A-Z]\w*(?:\([\w, ]*\))? *=\s)`,
  'gm',
);

/** Reads a module. No text makes it throw: a mistake becomes the verdict of the exercises that it affects. */
export function readAnswers(saved: string, parse: Parse): Answers {
  const text = saved
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\u00A0/g, ' ');
  if (text.length > MODULE_LIMITS.characters)
    return tooLarge(MODULE_LIMITS.characters, 'characters');
  const { code, unclosed } = codeOf(text);
  const header = /-{4,}\s*MODULE\s+\w+\s*-{4,}/.exec(code);
  const start = header === null ? 0 : header.index + header[0].length;
  const length = code.slice(start).search(/={4}/);
  const body = code.slice(0, length < 0 ? code.length : start + length);
  const starts = [...body.matchAll(START)].map(({ index }) => index).filter((at) => at > start);
  if (starts.length > MODULE_LIMITS.definitions)
    return tooLarge(MODULE_LIMITS.definitions, 'definitions');
  const stretches = [start, ...starts].map((from, at) => ({ from, to: starts[at] ?? body.length }));
  const isLong = (part: Stretch): boolean =>
    body.slice(part.from, part.to).replace(/\s/g, '').length > MODULE_LIMITS.definition;
  const whole = stretches.some(isLong)
    ? null
    : parsed(body, { from: start, to: body.length }, parse);
  const parts =
    whole?.unreadable.length === 0
      ? [whole]
      : stretches.map((part) =>
          isLong(part)
            ? unread(body, part, { at: placeAt(body, part.from), message: TOO_LONG })
            : parsed(body, part, parse),
        );
  const comment = length < 0 && unclosed !== null ? [{ ...unclosed, names: [] }] : [];
  return {
    text,
    units: parts.flatMap(({ units }) => units),
    imports: parts.flatMap(({ imports }) => imports),
    unreadable: [...comment, ...parts.flatMap(({ unreadable }) => unreadable)],
  };
}

const TOO_LONG = `this definition has more than ${MODULE_LIMITS.definition.toLocaleString('en-US')} characters; split it`;

function tooLarge(limit: number, unit: string): Answers {
  const message = `the module has more than ${limit.toLocaleString('en-US')} ${unit}`;
  const at = { file: MODULE_FILE, line: 1, column: 1 };
  return { text: '', units: [], imports: [], unreadable: [{ at, message, names: [] }] };
}

/** Offsets in the module's text. */
interface Stretch {
  readonly from: number;
  readonly to: number;
}

type AnswersPart = Omit<Answers, 'text'>;

/** Parses a stretch as a module of its own, in which everything keeps its line. */
function parsed(code: string, stretch: Stretch, parse: Parse): AnswersPart {
  const { from, to } = stretch;
  const start = placeAt(code, from);
  const text = code.slice(from, to);
  const header = `---- MODULE Specify ----${'\n'.repeat(start.line - 1)}`;
  try {
    const { units, extends: extended } = parse(
      `${header}${start.line > 1 ? '' : ' '}${text}\n====`,
      MODULE_FILE,
    );
    const instances = units.flatMap((unit) => (unit.type === 'instance' ? [unit.module] : []));
    return { units, imports: [...extended.map(({ name }) => name), ...instances], unreadable: [] };
  } catch (error) {
    if (error instanceof RangeError) {
      return unread(code, stretch, { at: start, message: 'this definition is nested too deeply' });
    }
    if (!(error instanceof SpecError)) throw error;
    return unread(code, stretch, slipIn(code, stretch, error.complaints[0]));
  }
}

function unread(code: string, { from, to }: Stretch, complaint: Complaint): AnswersPart {
  const text = code.slice(from, to);
  const first = new RegExp(`^(?:LOCAL\\s+)?(?!(?:${KEYWORD})\\b)(\\w+)`).exec(text)?.[1];
  const heads = [...text.matchAll(new RegExp(`\\b${HEAD}`, 'g'))].map(([, name = '']) => name);
  const names = first === undefined ? heads : [first, ...heads];
  return { units: [], imports: [], unreadable: [{ ...complaint, names }] };
}
