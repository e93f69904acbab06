/** Writes a cell of a workbook as text (ECMA-376, part 1, §18.3.1.4). */
import type { XmlElement } from '@rgrove/parse-xml';
import { format, getFormatFromId, getFormatInfo, isValidFormat } from 'numfmt';
import { UNCALCULATED } from '../uncalculated.ts';
import { below } from './parts.ts';

/** The data that all cells of a workbook share. */
export interface CellContext {
  readonly strings: readonly string[];
  /** The number format of each style. */
  readonly formats: readonly string[];
  /** True if dates count from 1904, not from 1900. */
  readonly is1904: boolean;
  /** True if the workbook asks for a calculation when it opens. XlsxWriter then stores 0 for each formula. */
  readonly isUncalculated: boolean;
}

const DAYS_TO_1904 = 1462;

/**
 * Returns the text of a cell. In the XML, a cell has its value in `v`, its formula in `f`, or an inline string in `is`.
 * Its type is `n` (number), `s` (index of a shared string), `str` (text from a formula), `b` (Boolean) or `d` (date).
 */
export function cellText(
  cell: XmlElement,
  { strings, formats, is1904, isUncalculated }: CellContext,
  refuse: (problem: string) => never,
): string {
  const { t: type = 'n', s: style = '0' } = cell.attributes;
  const [inline] = below(cell, 'is');
  if (inline !== undefined) return stringOf(inline);
  const value = below(cell, 'v')[0]?.text.trim();
  const isMissing = value === undefined || (value === '' && type !== 'str');
  const hasFormula = below(cell, 'f').length > 0;
  const isPlaceholder = isUncalculated && value === '0';
  if (hasFormula && (isMissing || isPlaceholder)) return UNCALCULATED;
  if (isMissing) return '';
  // A spreadsheet takes the correction `=80` for a formula. Its value would add 80 points, and not set them.
  const formula = below(cell, 'f')[0]?.text.trim() ?? '';
  if (/^\d{1,3}(\.\d+)?$/.test(formula)) return `=${formula}`;
  if (type === 's') return strings[Number(value)] ?? refuse('refers to a text that is missing');
  if (type === 'b') return /^(1|true)$/i.test(value) ? 'TRUE' : 'FALSE';
  // `2026-11-30T22:15:00Z` becomes `2026-11-30 22:15:00`. A time of day without a date is stored on the calendar's day
  // zero, at the end of 1899, so that date is removed.
  if (type === 'd') return value.replace(/(?<=\d)T/, ' ').replace(/^1899-12-3\d |Z$/g, '');
  if (type !== 'n' || !Number.isFinite(Number(value))) return unescaped(value);
  return numberText(Number(value), formats[Number(style)] ?? 'General', is1904);
}

/** Joins the plain text of a string and its formatted runs. Phonetic runs are not a part of the text. */
export function stringOf(item: XmlElement): string {
  return [...below(item, 't'), ...below(item, 'r', 't')]
    .map(({ text }) => unescaped(text))
    .join('');
}

/** Decodes the escapes of characters, such as `_x000D_`. */
function unescaped(text: string): string {
  return text.replace(/_x([\dA-Fa-f]{4})_/g, (_, code) => String.fromCharCode(Number(`0x${code}`)));
}

/**
 * The built-in formats of dates and times (§18.8.30) that numfmt takes for something else: 34 and 35 in Korean, and the
 * others in Thai. A value below 1 is a time of day in any of them.
 */
const REGIONAL_FORMATS: Readonly<Record<number, string>> = {
  34: 'yyyy-mm-dd',
  35: 'yyyy-mm-dd',
  71: 'd/m/yyyy',
  77: 'd/m/yyyy h:mm',
  79: '[h]:mm:ss',
  81: 'd/m/yy',
};

/** Returns the number format of each style, such as `yyyy-mm-dd`. A cell refers to its style by index. */
export function formatsOf(styles: XmlElement | null): readonly string[] {
  const own = below(styles, 'numFmts', 'numFmt').map(({ attributes }) => attributes);
  const codes = new Map(own.map(({ numFmtId, formatCode }) => [numFmtId, formatCode]));
  return below(styles, 'cellXfs', 'xf').map(({ attributes: { numFmtId = '0' } }) => {
    const id = Number(numFmtId);
    const code = codes.get(numFmtId) ?? REGIONAL_FORMATS[id] ?? getFormatFromId(id);
    return code && isValidFormat(code) ? code : 'General';
  });
}

/**
 * Writes a number as the date, time, percentage or id that its format makes of it. Unlike a spreadsheet, it writes all
 * dates in one notation and rounds no number, because that could change a grade.
 */
function numberText(value: number, code: string, is1904: boolean): string {
  const { type, isDate, maxDecimals } = getFormatInfo(code);
  // A unit in brackets, as in `[h]:mm`, marks a duration, which can exceed a day.
  const isDuration = isDate && /\[(h+|m+|s+)\]/i.test(code);
  if (isDuration) return format('[h]:mm:ss', value);
  if (type === 'time' || (isDate && value < 1)) return format('hh:mm:ss', value);
  if (isDate) {
    const time = format('yyyy-mm-dd hh:mm:ss', value + (is1904 ? DAYS_TO_1904 : 0));
    return type === 'date' ? time.replace(' 00:00:00', '') : time;
  }
  // Spreadsheets keep 15 digits.
  if (type === 'percent') return `${Number((100 * value).toPrecision(15))}%`;
  // Formats such as `00000` and `"S"000-000` are a part of an id.
  const addsText = type === 'general' && /["\\]/.test(code);
  const hasNoDecimals = type === 'number' && maxDecimals === 0;
  const isId = (addsText || hasNoDecimals) && Number.isInteger(value) && value >= 0;
  return isId ? format(code, value, { nbsp: false }) : `${Number(value.toPrecision(15))}`;
}
