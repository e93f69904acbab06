/** Reads the output of TLC in its tool mode, which consists of numbered messages between markers. */
import type { StateCounts } from '../check/search.ts';

export type Ending =
  | { readonly kind: 'holds' }
  | { readonly kind: 'violated'; readonly property: string; readonly trace: readonly State[] }
  | { readonly kind: 'failed'; readonly text: string };

/** A state of a counterexample: the printed values of all variables. */
export interface State {
  readonly number: number;
  readonly variables: Readonly<Record<string, string>>;
}

interface TlcMessage {
  readonly code: number;
  /** True if TLC calls it an error. */
  readonly error: boolean;
  readonly text: string;
}

/** The fallback name for a violated property. TLC does not print the names of temporal properties. */
export const UNNAMED = 'a temporal property';

/** The name of the violated property after a deadlock. */
export const DEADLOCK = 'freedom from deadlock';

/** Numbers of TLC's messages, from `tlc2.output.EC`. */
export const CODE = {
  invariant: 2110,
  invariantInitially: 2107,
  actionProperty: 2112,
  deadlock: 2114,
  temporal: 2116,
  version: 2262,
  success: 2193,
  simulation: 2188,
  finished: 2186,
  statistics: 2199,
  depth: 2194,
  progress: 2200,
  simulated: 2209,
  state: 2217,
  coverageStart: 2201,
  coverage: 2772,
  serverReady: 7000,
  workerCame: 7001,
  workerWent: 7002,
} as const;

/** Splits the output into messages. Drops all text outside the markers. */
export function messagesOf(output: string): readonly TlcMessage[] {
  const marked = /@!@!@STARTMSG (\d+)(?::(\d+))? @!@!@\n([\s\S]*?)\n?@!@!@ENDMSG \d+ @!@!@/g;
  return [...output.matchAll(marked)].map(([, code = '', kind = '', text = '']) => ({
    code: Number(code),
    error: kind === '1',
    text,
  }));
}

/** Returns the result of a run, with the counterexample if a property was violated. */
export function endingOf(output: string): Ending {
  const messages = messagesOf(output);
  const violationCodes: readonly number[] = [
    CODE.invariant,
    CODE.invariantInitially,
    CODE.actionProperty,
    CODE.deadlock,
    CODE.temporal,
  ];
  const violation = messages.find(({ code }) => violationCodes.includes(code));
  if (violation !== undefined) {
    const named = /(?:Invariant|property) (?!line )(\w+)/.exec(violation.text)?.[1] ?? UNNAMED;
    const property = violation.code === CODE.deadlock ? DEADLOCK : named;
    return { kind: 'violated', property, trace: statesOf(output) };
  }
  const said = (code: number) => messages.some((message) => message.code === code);
  const walked =
    said(CODE.simulation) && said(CODE.finished) && !messages.some(({ error }) => error);
  if (said(CODE.success) || walked) return { kind: 'holds' };
  return { kind: 'failed', text: output.slice(-2_000) };
}

/** Returns the states of the counterexample, if there is one. */
export function statesOf(output: string): readonly State[] {
  return messagesOf(output)
    .filter(({ code }) => code === CODE.state)
    .map(({ text }) => stateOf(text));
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
  const depth = messages.findLast(({ code }) => code === CODE.depth)?.text ?? last;
  return {
    generated: numberIn(last, /([\d,]+) states generated/),
    distinct: numberIn(last, /(?<!-)\b([\d,]+) distinct states/),
    queued: numberIn(last, /(?<!-)\b([\d,]+) states left/),
    depth: numberIn(depth, /(?:search is |Progress\()(\d+)/),
  };
}

function numberIn(text: string, pattern: RegExp): number {
  return Number((pattern.exec(text)?.[1] ?? '0').replaceAll(',', ''));
}

/** Reads a state, which is printed as a conjunction over all variables. A value may span several lines. */
function stateOf(text: string): State {
  const number = Number(/^(\d+):/.exec(text)?.[1] ?? 0);
  const conjuncts = text.split(/^\/\\ /m).slice(1);
  const variables = conjuncts.map((conjunct) => {
    const [name = '', ...value] = conjunct.split(' = ');
    return [name, value.join(' = ').replace(/\s+/g, ' ').trim()] as const;
  });
  return { number, variables: Object.fromEntries(variables) };
}
