/**
 * Estimates, without a browser, which lines of code a picture shows on a screen of 1366×768 when it opens. It follows
 * the layout of `event-code.css`, and the scrolling of `event-code.tsx`. Heights are in rows of code.
 */
import { functionsIn, type ShownLine } from '../../run/report/listing.ts';
import type { Flight } from '../../viewer/recorder/flight.ts';

/** The height of the pane with the code, below a usual header. */
const PANE_ROWS = 34;
const PANE_COLUMNS = 95;
/** Values, and the rest of a long line, begin this far to the right. */
const INDENT_COLUMNS = 8;
/** The name above a function, and its users below it. */
const [TITLE_ROWS, USERS_ROWS] = [1.7, 1.4];
/** The part of the pane above the line that the report names first. */
const ABOVE_NAMED = 0.7;

interface PlacedLine {
  /** Such as `log.ts:17`. */
  readonly place: string;
  readonly isNamed: boolean;
  readonly top: number;
  readonly bottom: number;
}

/** The lines that a user sees without scrolling, such as `log.ts:17`. */
export function linesNearTop(flight: Flight, n: number | undefined): ReadonlySet<string> {
  const lines = placeLines(flight, n);
  const named =
    lines.find(({ place }) => place === flight.faulty?.where) ??
    lines.find(({ isNamed }) => isNamed);
  const wanted = (named?.top ?? 0) - ABOVE_NAMED * PANE_ROWS;
  const furthest = (lines.at(-1)?.bottom ?? 0) - PANE_ROWS;
  const scrolled = Math.max(0, Math.min(wanted, furthest));
  // The name of the first function sticks to the top, and covers the lines below it.
  const seen = lines.filter(
    ({ top, bottom }) => top >= scrolled + TITLE_ROWS && bottom <= scrolled + PANE_ROWS,
  );
  return new Set(seen.map(({ place }) => place));
}

function placeLines({ listing }: Flight, n: number | undefined): readonly PlacedLine[] {
  if (listing === undefined || n === undefined) return [];
  const placed: PlacedLine[] = [];
  let top = 0;
  for (const { place, lines } of functionsIn(listing, n)) {
    top += TITLE_ROWS;
    for (const one of lines) {
      const bottom = top + countRows(one);
      placed.push({
        place: place.replace(/\d+$/, `${one.line}`),
        isNamed: one.isNamed,
        top,
        bottom,
      });
      top = bottom;
    }
    top += USERS_ROWS;
  }
  return placed;
}

/** Values stand beside their line if they fit, and otherwise below it. */
function countRows({ code, skipped, values }: ShownLine): number {
  const width = code.length + skipped.length;
  const rowsFor = (columns: number): number => Math.ceil(columns / (PANE_COLUMNS - INDENT_COLUMNS));
  const fitsBeside = width + '   '.length + values.length <= PANE_COLUMNS;
  return fitsBeside ? 1 : Math.max(1, rowsFor(width - INDENT_COLUMNS)) + rowsFor(values.length);
}
