/**
 * Lays out TLA+ for a narrow column. A browser would wrap a line at any space and restart at the left edge, but the
 * indentation of TLA+ has a meaning. This layout keeps the meaning.
 *
 * A line that is too long is split in two at a `place`: the offset at which the rest begins. The rest is indented
 * further than the `/\` or `\/` to which it belongs.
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
/** One level of indentation. */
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

/**
 * Returns the best place at which to split a line, or `null` if no split gains room. It prefers the place inside the
 * fewest brackets, then the earliest kind in `BREAKS`, and then the last place.
 */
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

/** Returns the indentation of the rest of a line that is split at `place`. */
function indentAfter(line: string, place: number): number {
  const head = line.slice(0, place);
  const lead = LEAD.exec(head)?.[0].length ?? 0;
  // `THEN` and `ELSE` stand below their `IF`.
  if (/^(THEN|ELSE) /.test(line.slice(place)))
    return Math.max(indentOf(head), head.lastIndexOf('IF '));
  const isAfterComma = /, +$/.test(head);
  // The items of a list that began on an earlier line stand below each other.
  const isItem = isAfterComma && depthOf(head) === 0;
  if (isItem) return lead;
  // If the expression begins with the bracket of a list, the next item stands just right of that bracket.
  const isBracket = /[([{]/.test(head.charAt(lead)) && isAfterComma && depthOf(head) === 1;
  return isBracket ? lead + 1 : Math.max(lead + STEP, 2 * STEP);
}

/** Returns the number of brackets that are still open at the end of a text. */
function depthOf(text: string): number {
  return text.split(/[([{]|<</).length - text.split(/[)\]}]|>>/).length;
}

function indentOf(line: string): number {
  return line.search(/\S/);
}
