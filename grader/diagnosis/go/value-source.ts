/** Follows the value of a field back through the lines of Go that ran in one step. */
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
  const value = valueIn(line).replace(new RegExp(`\\w+\\.${field}\\b|\\b(min|max)\\(`, 'g'), '');
  const [name = '', ...others] = new Set(value.match(/[^\s,()]+/g));
  return others.length === 0 && parametersOf(line).includes(name);
}

/** The lines of the functions that compute the value of a field, the innermost first. Look-ups compute nothing. */
export function computersOf(
  field: string,
  ran: readonly GoLine[],
  code: GoCode,
): readonly GoLine[] {
  const own = ran.filter(({ isGiven }) => !isGiven);
  const functions = new Map(
    own.map(({ within }) => [within, own.filter((line) => line.within === within)]),
  );
  const isLookup = ({ file, within }: GoLine): boolean =>
    file === 'log.go' ||
    code.blocks.flatMap(({ lines }) => lines).filter((one) => one.within === within).length === 1;
  const calledIn = (lines: readonly GoLine[]): readonly GoLine[] =>
    [...functions.values()].flatMap((body) => {
      const [first] = body;
      if (!first || !lines.some((line) => calls(line, first))) return [];
      if (!functions.delete(first.within)) return [];
      return [...calledIn(body), ...(isLookup(first) ? [] : body)];
    });
  /** A line, and those that assign its variables. */
  const withVariables = (line: GoLine): readonly GoLine[] => [
    line,
    ...ran.filter((one) => {
      const [, declared = ''] = /([\w, ]+):=/.exec(one.code) ?? [];
      const names = [...declared.split(/\W+/), ...assignedIn(one)];
      return one.within === line.within && variablesIn(line).some((name) => names.includes(name));
    }),
  ];
  const setters = ran.filter((line) => setsField(line, field));
  for (const { within } of setters) functions.delete(within);
  const sources = setters.flatMap((line) =>
    isPassedOn(line, field) ? callsOf(line, ran) : [line],
  );
  return calledIn(sources.flatMap(withVariables));
}

export function calls({ code }: GoLine, callee: GoLine): boolean {
  const names: readonly string[] = code.match(/[\p{L}\d_]+(?=\()/gu) ?? [];
  return !code.startsWith('func') && names.includes(functionOf(callee) ?? '');
}

/** The right side of an assignment; the whole line if it has none. */
function valueIn({ code }: GoLine): string {
  return code.replace(/^[^=(]*=(?!=)/, '');
}

function variablesIn(line: GoLine): readonly string[] {
  return valueIn(line).match(/(?<![.\w])\w+(?![\w.(])/g) ?? [];
}

export function parametersOf({ within }: GoLine): readonly string[] {
  const [, list = ''] = /^func\s*(?:\([^)]*\))?\s*[^(]+\(([^)]*)/.exec(within) ?? [];
  return list.match(/(?<=^|, )\w+/g) ?? [];
}
