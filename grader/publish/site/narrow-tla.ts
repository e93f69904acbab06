/**
 * Lays out TLA+ for a narrow column. A browser would wrap a line at any space and restart at the left edge, but the
 * indentation of TLA+ has a meaning. This layout keeps the meaning.
 *
 * A line that is too long is split in two at a `place`: the offset at which the rest begins. The rest is indented
 * further than the `/\` or `\/` to which it belongs.
 */

/** The places at which a line may break, best first. The second line begins at the end of the match. */
const BREAKS = [
  // After the `==` of a definition.
  /== (?=\S)/g,
  // After the colon of a quantifier or a set, or after `EXCEPT`.
  / : |EXCEPT /g,
  // Before `THEN` or `ELSE`.
  /(?<=\S) (?=THEN |ELSE )/g,
  // After a comma.
  /, +/g,
  // Before `=>` or `\/`.
  /(?<=\S) +(?==> |\\\/ )/g,
  // Before `/\`.
  /(?<=\S) +(?=\/\\ )/g,
  // Before an operator such as `\cup` or `<=`, or after `|->`.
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
    // A `==` at the end of a line keeps only one space before it.
    const head = line.slice(0, place).trimEnd().replace(/ +==$/, ' ==');
    const rest = `${' '.repeat(indent)}${line.slice(place)}`;
    lines.splice(at, 1, head, rest);
  }
  return lines.join('\n');
}

/**
 * Returns the best place at which to split a line, or `null` if no split gains room. It prefers the place inside the
 * fewest brackets, then the earliest kind in `BREAKS`, and then the last place.
 */
function breakIn(line: string, width: number): number | null {
  const candidates = BREAKS.flatMap((pattern, rank) =>
    [...line.matchAll(pattern)].map((match) => {
      const place = match.index + match[0].length;
      return { place, rank, depth: depthOf(line.slice(0, place)) };
    }),
  );
  // The first line loses the space at its end, so it can have one more character.
  const fits = (place: number): boolean => place <= width + 1;
  const gainsRoom = (place: number): boolean => place > indentAfter(line, place) + STEP;
  const [best] = candidates
    .filter(({ place }) => fits(place) && gainsRoom(place))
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
  if (isBracket) return lead + 1;
  // Any other rest stands one level right of its expression, and at least two levels from the left edge.
  return Math.max(lead + STEP, 2 * STEP);
}

/** Returns the number of brackets that are still open at the end of a text. */
function depthOf(text: string): number {
  const opening = text.match(/[([{]|<</g) ?? [];
  const closing = text.match(/[)\]}]|>>/g) ?? [];
  return opening.length - closing.length;
}

/** Returns the number of spaces with which a line begins, or -1 for an empty line. */
function indentOf(line: string): number {
  return line.search(/\S/);
}
