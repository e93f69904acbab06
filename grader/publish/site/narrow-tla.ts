/**
 * Lays out TLA+ for a narrow column. A browser would wrap a line at any space and restart at the left edge, but the
 * indentation of TLA+ has a meaning. This layout keeps the meaning.
 */

/** The places at which a line may break, best first. The second line begins at the end of the match. */
const BREAKS = [
  /== (?=\S)/g,
  / : |EXCEPT /g,
  /(?<=\S) (?=THEN |ELSE )/g,
  /, +/g,
  /(?<=\S) +(?==> |\\\/ )/g,
  /(?<=\S) +(?=\/\\ )/g,
  / (?=\\cup |\\ |\\in |= |<= |>= |> |< |# |\\o )|\|-> /g,
];

/** Everything before the innermost expression that begins a line, such as `IN  /\ `. Continuations stand right of it. */
const LEAD = /^ *(?:(?:LET|IN|THEN|ELSE) +)?(?:(?:.*(?:==|:|=>) +)?(?:\/\\|\\\/) +)*/;
const STEP = 2;

/** Returns a definition with the same meaning, whose lines have at most `width` characters if that is possible. */
export function narrowTla(definition: string, width: number): string {
  const lines = definition.split('\n');
  // The loop also visits the lines that it adds.
  for (const [at, line] of lines.entries()) {
    const place = line.length > width ? breakIn(line, width) : null;
    if (place === null) continue;
    const indent = indentAfter(line, place);
    // Lines that are aligned with the rest of this line move with it.
    for (let next = at + 1; indentOf(lines[next] ?? '') >= place; next += 1) {
      lines[next] = (lines[next] ?? '').slice(place - indent);
    }
    lines.splice(
      at,
      1,
      line.slice(0, place).trimEnd().replace(/ +==$/, ' =='),
      `${' '.repeat(indent)}${line.slice(place)}`,
    );
  }
  return lines.join('\n');
}

/** The best break that gains room: within the fewest brackets, then of the best kind, then the last one. */
function breakIn(line: string, width: number): number | null {
  const [best] = BREAKS.flatMap((pattern, rank) =>
    [...line.matchAll(pattern)].map(({ index, 0: { length } }) => {
      const place = index + length;
      return { place, rank, depth: depthOf(line.slice(0, place)) };
    }),
  )
    .filter(({ place }) => place <= width + 1 && place > indentAfter(line, place) + STEP)
    .sort(
      (one, other) => one.depth - other.depth || one.rank - other.rank || other.place - one.place,
    );
  return best?.place ?? null;
}

/** The column of the second line. */
function indentAfter(line: string, place: number): number {
  const head = line.slice(0, place);
  const lead = LEAD.exec(head)?.[0].length ?? 0;
  if (/^(THEN|ELSE) /.test(line.slice(place)))
    return Math.max(indentOf(head), head.lastIndexOf('IF '));
  const isAfterComma = /, +$/.test(head);
  // The items of a list that began on an earlier line stand below each other.
  const isItem = isAfterComma && depthOf(head) === 0;
  if (isItem) return lead;
  const isBracket = /[([{]/.test(head.charAt(lead)) && isAfterComma && depthOf(head) === 1;
  return isBracket ? lead + 1 : Math.max(lead + STEP, 2 * STEP);
}

function depthOf(text: string): number {
  return text.split(/[([{]|<</).length - text.split(/[)\]}]|>>/).length;
}

function indentOf(line: string): number {
  return line.search(/\S/);
}
