/**
 * Finds the lines of Go that computed the value of a field in one step. In this example, they are the lines of
 * `majorityIndex` that ran:
 *
 *     index := s.majorityIndex()
 *     s.CommitIndex = index
 *
 * The probes of Go record no values, so we follow names through the text of `ran`, the lines that ran. `line.within` is
 * the head of the function around a line, and identifies that function.
 */
import { assignedIn, functionOf, type GoCode, type GoLine } from './go-code.ts';

export function setsField(line: GoLine, field: string): boolean {
  return assignedIn(line).some((target) => target.replace(/\[\]$/, '').endsWith(`.${field}`));
}

/** The lines that call the function of a line. */
export function callsOf(line: GoLine, ran: readonly GoLine[]): readonly GoLine[] {
  return ran.filter((one) => one.within !== line.within && calls(one, line));
}

/** True if a line only stores a parameter, as in `s.CommitIndex = max(s.CommitIndex, index)`. */
export function isPassedOn(line: GoLine, field: string): boolean {
  // Remove the field's old value and the calls of `min` and `max`. Only the parameter may remain.
  const oldValueOrMinMax = new RegExp(`\\w+\\.${field}\\b|\\b(min|max)\\(`, 'g');
  const value = valueIn(line).replace(oldValueOrMinMax, '');
  const [name = '', ...others] = new Set(value.match(/[^\s,()]+/g));
  return others.length === 0 && parametersOf(line).includes(name);
}

/**
 * Returns the lines that ran in the functions which computed the value of a field, the innermost function first. It
 * starts at the assignments of the field, and follows the calls in them and in the assignments of their variables.
 */
export function linesComputing(
  field: string,
  ran: readonly GoLine[],
  code: GoCode,
): readonly GoLine[] {
  const own = ran.filter(({ isGiven }) => !isGiven);
  // The functions that have not been visited yet, each with its lines that ran.
  const functions = new Map(
    own.map(({ within }) => [within, own.filter((line) => line.within === within)]),
  );
  // The helpers in log.go and functions of one line only look a value up. They are not worth naming.
  const isLookup = ({ file, within }: GoLine): boolean =>
    file === 'log.go' ||
    code.blocks.flatMap(({ lines }) => lines).filter((one) => one.within === within).length === 1;
  // The lines of the functions that these lines call, directly or not. Each function is visited once.
  const calledIn = (lines: readonly GoLine[]): readonly GoLine[] =>
    [...functions.values()].flatMap((body) => {
      const [first] = body;
      if (!first || !lines.some((line) => calls(line, first))) return [];
      const isFirstVisit = functions.delete(first.within);
      if (!isFirstVisit) return [];
      return [...calledIn(body), ...(isLookup(first) ? [] : body)];
    });
  /** A line, and those that assign its variables. */
  const withVariables = (line: GoLine): readonly GoLine[] => [
    line,
    ...ran.filter((one) => {
      // `a, b` in `a, b := f()`.
      const [, declared = ''] = /([\w, ]+):=/.exec(one.code) ?? [];
      const names = [...declared.split(/\W+/), ...assignedIn(one)];
      return one.within === line.within && variablesIn(line).some((name) => names.includes(name));
    }),
  ];
  const setters = ran.filter((line) => setsField(line, field));
  for (const { within } of setters) functions.delete(within);
  // If an assignment only stores a parameter, the value comes from the callers of its function.
  const sources = setters.flatMap((line) =>
    isPassedOn(line, field) ? callsOf(line, ran) : [line],
  );
  return calledIn(sources.flatMap(withVariables));
}

/** True if the first line calls the function that the line `callee` is in. */
export function calls({ code }: GoLine, callee: GoLine): boolean {
  // Each name before an opening bracket. In the head of a function, that is no call.
  const names: readonly string[] = code.match(/[\p{L}\d_]+(?=\()/gu) ?? [];
  return !code.startsWith('func') && names.includes(functionOf(callee) ?? '');
}

/** The right side of an assignment; the whole line if it has none. */
function valueIn({ code }: GoLine): string {
  return code.replace(/^[^=(]*=(?!=)/, '');
}

/** The plain names on the right side of a line, without fields and called functions. */
function variablesIn(line: GoLine): readonly string[] {
  return valueIn(line).match(/(?<![.\w])\w+(?![\w.(])/g) ?? [];
}

/** The names of the parameters of the function that a line is in. */
export function parametersOf({ within }: GoLine): readonly string[] {
  // For `func (s *Server) send(to ServerID, n int) {`, the list is `to ServerID, n int`.
  const [, list = ''] = /^func\s*(?:\([^)]*\))?\s*[^(]+\(([^)]*)/.exec(within) ?? [];
  // The first word of each item.
  return list.match(/(?<=^|, )\w+/g) ?? [];
}
