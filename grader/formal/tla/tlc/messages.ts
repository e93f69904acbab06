/** Reads the output of TLC in its tool mode, which consists of numbered messages between markers. */
import type { StateCounts } from '../check/search.ts';

export interface TlcMessage {
  readonly code: number;
  readonly severity: 'note' | 'warning' | 'error';
  readonly text: string;
}

/** Numbers of TLC's messages, from `tlc2.output.EC`. Their texts are in `tlc2.output.MP`. */
export const CODE = {
  errorInitially: 2102,
  nestedExpressions: 2103,
  incompleteInitially: 2106,
  invariantInitially: 2107,
  propertyInitially: 2108,
  invariant: 2110,
  actionProperty: 2112,
  deadlock: 2114,
  temporal: 2116,
  behaviourFollows: 2121,
  backToState: 2122,
  fingerprintFailed: 2147,
  finished: 2186,
  simulation: 2188,
  success: 2193,
  depth: 2194,
  statistics: 2199,
  progress: 2200,
  coverageStart: 2201,
  simulated: 2209,
  stateWithoutAction: 2216,
  state: 2217,
  stuttering: 2218,
  version: 2262,
  counterexampleFollows: 2264,
  coverage: 2772,
  parsingFailed: 3002,
  serverReady: 7000,
  workerCame: 7001,
  workerWent: 7002,
} as const;

/** The classes of `tlc2.output.MP`. Class 2 is a bug in TLC. */
const SEVERITIES: Readonly<Record<string, TlcMessage['severity']>> = {
  1: 'error',
  2: 'error',
  3: 'warning',
};

/**
 * Matches `@!@!@STARTMSG 2110:1 @!@!@`, a text, and `@!@!@ENDMSG 2110 @!@!@`. It captures the message's number, its
 * class and its text. The end must have the same number, because the text of an exception can quote another message.
 */
const MESSAGE = /@!@!@STARTMSG (\d+)(?::(\d+))? @!@!@\r?\n([\s\S]*?)@!@!@ENDMSG \1 @!@!@/g;

/** Splits the output into messages. Drops all text outside the markers. */
export function messagesOf(output: string): readonly TlcMessage[] {
  return [...output.matchAll(MESSAGE)].map(([, code = '', kind = '', text = '']) => ({
    code: Number(code),
    severity: SEVERITIES[kind] ?? 'note',
    // If the text quotes another message, keep only the text of that one.
    text: (messagesOf(text)[0]?.text ?? text).replaceAll('\r\n', '\n').trim(),
  }));
}

/** The lines that say nothing about a model: the progress of Java and of the parser, and the parser's stack. */
const ROUTINE = [
  /^(Picked up \w+:|TLC2 |Parsing file|(Semantic processing|Linting) of module)/,
  /^(Residual stack trace|tla2sany\.|[\w ]+ starting at line \d+)/,
  /^\s*$/,
];

/** Matches the statistics of a check of liveness. Maven's build prints `%n` in place of some line feeds. */
export const STATISTICS = /^=+(%n|\r?\n)=?Histogram.*found during liveness checking\.$/ms;

/** Returns the lines outside the messages: the parser's errors, the output of `Print`, and Java's own complaints. */
export function unmarkedLines(output: string): readonly string[] {
  return output
    .replace(MESSAGE, '')
    .replace(STATISTICS, '')
    .split(/\r?\n/)
    .filter((line) => !ROUTINE.some((pattern) => pattern.test(line)));
}

/** The warnings that leave no doubt about a result. */
const HARMLESS_WARNINGS: ReadonlySet<number> = new Set([
  2139, // TLC cannot tell whether the subscript of `[][Next]_v` has all variables.
  2149, // An invariant is constant. TLC still evaluates it.
  2156, // TLC stores its fingerprints in another way than it prefers.
  2258, // A property is the same as the fairness condition, and so is true.
  2270, // TLC cannot delete a file that it no longer needs.
  2284, // A constraint can hide a violation of liveness. So it can for safety, and the result names each constraint.
  2300, // A symmetry set has fewer than two elements.
  2401, // Another garbage collector would be faster.
]);

/** Returns the warnings of a run, each once. Any that is not known to be harmless casts doubt on the result. */
export function warningsOf(output: string): { harmless: string[]; doubtful: string[] } {
  const warnings = messagesOf(output).filter(({ severity }) => severity === 'warning');
  const texts = (isHarmless: boolean): string[] => {
    const chosen = warnings.filter(({ code }) => HARMLESS_WARNINGS.has(code) === isHarmless);
    return [...new Set(chosen.map(({ text }) => text))];
  };
  return { harmless: texts(true), doubtful: texts(false) };
}

/** Returns the name and version of TLC. */
export function versionOf(output: string): string {
  return messagesOf(output).find(({ code }) => code === CODE.version)?.text ?? 'unknown';
}

/** Returns the last numbers that TLC printed. For random behaviours only `generated` is known. */
export function countsOf(output: string): StateCounts | undefined {
  const figures: readonly number[] = [CODE.statistics, CODE.progress, CODE.simulated];
  const messages = messagesOf(output);
  const last = messages.findLast(({ code }) => figures.includes(code))?.text;
  if (last === undefined) return undefined;
  const depths: readonly number[] = [CODE.depth, CODE.progress];
  const depth = messages.findLast(({ code }) => depths.includes(code))?.text ?? '';
  return {
    generated: numberBefore('states generated', last),
    distinct: numberBefore('distinct states', last),
    queued: numberBefore('states left', last),
    // The depth is the 7 in `The depth of the complete state graph search is 7.` or in `Progress(7)`.
    depth: Number(/(?:search is |Progress\()(\d+)/.exec(depth)?.[1] ?? 0),
  };
}

/**
 * Reads a count. TLC writes it in Java's locale, with that locale's digits and separator: `12,321`, `12.321` or
 * `١٢٬٣٢١`. No locale separates with a plain space. An unknown count is `-1`, and gives 0.
 */
function numberBefore(words: string, text: string): number {
  // `\p{Nd}` is a digit of any script. The count begins with one, and reaches up to the space before the words.
  const [, written = ''] = new RegExp(`(?:^| )(\\p{Nd}[^ ]*) ${words}`, 'u').exec(text) ?? [];
  return Number((written.match(/\p{Nd}/gu) ?? []).map(digitOf).join(''));
}

/**
 * Returns the value of a digit of any script. Unicode has the digits of each script in a row, from 0 to 9, so it counts
 * the digits before this one. Two such rows can be adjacent, which is why it counts modulo 10.
 */
function digitOf(digit: string): number {
  const before = String.fromCodePoint((digit.codePointAt(0) ?? 1) - 1);
  return /\p{Nd}/u.test(before) ? (digitOf(before) + 1) % 10 : 0;
}
