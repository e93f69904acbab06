/** Reads numbers as platforms and spreadsheets write them in any country. It never guesses what `1,000` means. */

const DECIMAL_MARKS = ['.', ','] as const;

export type DecimalMark = (typeof DECIMAL_MARKS)[number];

/**
 * A pattern for a number in a longer text: digits, with up to two separators between any two of them. It includes even
 * unknown separators, so that `1·000` is refused later, and not read as 1. A bracket ends the number.
 */
export const NUMBER_IN_TEXT = String.raw`\d(?:[^\w[\]<>]{0,2}\d)*`;

/** The part before the decimal mark: plain digits, thousands with one separator throughout, or India's `1,00,000`. */
const WHOLE = /^(\d*|[1-9]\d{0,2}([., '])(\d{3}\2)*\d{3}|[1-9]\d?(,\d\d)+,\d{3})$/;

/**
 * The groups are the sign, the digits with their separators, and the exponent, as in `-1,234.5E+03`. A spreadsheet can
 * have put `'` before them.
 */
const NUMBER_PARTS = /^'?([+-]?)([\d.,][\d., ']{0,30}?)(E[+-]\d\d?)?$/i;

/** Returns the value of a text with this decimal mark; `null` if it has none. */
function valueWith(mark: DecimalMark, text: string): number | null {
  // NFKC turns narrow and no-break spaces into spaces, and full-width digits into digits.
  const plain = text.normalize('NFKC').replaceAll('’', "'").replace('−', '-');
  const [, sign, digits = '', exponent = ''] = NUMBER_PARTS.exec(plain) ?? [];
  const [whole = '', fraction = '', afterSecondMark] = digits.split(mark);
  const isNumber = /\d/.test(digits) && WHOLE.test(whole) && /^\d*$/.test(fraction);
  if (!isNumber || afterSecondMark !== undefined) return null;
  // The two zeros change no value. They stand in for an empty part, as in `.5` and `5.`.
  return Number(`${sign}0${whole.replace(/\D/g, '')}.${fraction}0${exponent}`);
}

/**
 * Returns the values that a text can have, the larger one first: none for `B+`, one for `1 000` and `12,5`, and two for
 * `1,000`.
 *
 * @param mark - The decimal mark of the file, which decides between two values. See `decimalMarkOf`.
 */
export function numbersIn(text: string, mark: DecimalMark | null = null): readonly number[] {
  const values = [...new Set(DECIMAL_MARKS.flatMap((one) => valueWith(one, text) ?? []))];
  const decided = values.length > 1 && mark !== null ? valueWith(mark, text) : null;
  return decided === null ? values.sort((one, other) => other - one) : [decided];
}

/** Returns the decimal mark of some cells; `null` if no number shows it, or if they disagree. */
export function decimalMarkOf(cells: readonly string[]): DecimalMark | null {
  const shown = [...new Set(cells)].flatMap((cell) => {
    const possible = DECIMAL_MARKS.filter((mark) => valueWith(mark, cell) !== null);
    return possible.length === 1 ? possible : [];
  });
  const [mark = null, other] = new Set(shown);
  return other === undefined ? mark : null;
}
