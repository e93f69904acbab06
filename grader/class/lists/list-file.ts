/** Converts workbooks, and texts in the encoding of a region, to the CSV that `readTable` reads. */
import { isUtf8 } from 'node:buffer';
import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding.js';
import papa from 'papaparse';
import { ClassError } from '../class-error.ts';
import { detail } from './description.ts';
import { inQuotes, TABLE_BYTES_MAX } from './table.ts';

export interface ListFileOptions {
  /** The encoding of a text without a byte order mark, by a name of the WHATWG Encoding Standard. */
  readonly encoding?: string | undefined;
  /** Gets the lines about a reading that may surprise. */
  readonly print?: (line: string) => void;
}

/**
 * Returns the content of a file as `readTable` can read it. An Excel workbook becomes text with tabs between its cells.
 *
 * @throws ClassError if a workbook cannot be read, or a text is not in the encoding.
 */
export async function asCsv(
  bytes: Buffer,
  file: string,
  { encoding, print }: ListFileOptions = {},
): Promise<Buffer> {
  // `readTable` refuses such a file.
  if (bytes.length > TABLE_BYTES_MAX) return bytes;
  // A workbook is a zip file, and every zip file begins with these bytes.
  const isZip = bytes.toString('hex', 0, 4) === '504b0304';
  if (!isZip) {
    if (encoding === undefined) return bytes;
    const text = decoded(bytes, file, encoding);
    if (isUtf8(bytes) && !text.equals(bytes)) {
      print?.(
        `Read ${file} as ${encoding}, but it is also valid UTF-8. If the names look wrong, save it as "CSV UTF-8".`,
      );
    }
    return text;
  }
  const { readWorkbook } = await import('./workbook.ts');
  const { rows, names, hidden } = await readWorkbook(bytes, file);
  const [first, ...others] = names.map(inQuotes);
  if (others.length > 0) {
    print?.(`Read only the sheet ${first} of ${file}. Ignored sheets: ${others.join(', ')}`);
  }
  const remarks = detail(`Also read the hidden rows of ${file}`, hidden.map(String));
  for (const line of remarks) print?.(line.trim());
  // Each row stays one line, so that a message names the row of the sheet.
  const lines = rows.map((cells) => cells.map((cell) => cell.replace(/\s*[\r\n\t]/g, ' ').trim()));
  return Buffer.from(papa.unparse(lines, { delimiter: '\t', quotes: true }));
}

/** These encodings accept any bytes, so they would garble a list in UTF-8. Real names in them are never valid UTF-8. */
const SINGLE_BYTE = /^(windows-|iso-8859-|koi8-|ibm866|macintosh|x-mac-)/;

function decoded(bytes: Buffer, file: string, encoding: string): Buffer {
  const decoder = decoderOf(encoding);
  // One command can read several lists, of which some are in Unicode.
  if (getBOMEncoding(bytes) !== null) return bytes;
  if (SINGLE_BYTE.test(decoder.encoding) && isUtf8(bytes)) return bytes;
  try {
    return Buffer.from(decoder.decode(bytes));
  } catch {
    if (isUtf8(bytes)) return bytes;
    throw new ClassError(`${file} is not text in ${decoder.encoding}; give another --encoding`);
  }
}

/** The standard's names for the Windows code pages that it does not know by their numbers. */
const CODE_PAGES: ReadonlyMap<string, string> = new Map(
  Object.entries({ 874: 'windows-874', 932: 'sjis', 936: 'gbk', 949: 'euc-kr', 950: 'big5' }),
);

function decoderOf(encoding: string): InstanceType<typeof TextDecoder> {
  try {
    // `cp936` and `windows-936` both become `936`.
    const name = CODE_PAGES.get(encoding.replace(/^(cp|windows)-?/i, '')) ?? encoding;
    return new TextDecoder(name, { fatal: true });
  } catch {
    throw new ClassError(
      `--encoding ${inQuotes(encoding)} is unknown; give a name such as gbk, big5, shift_jis, euc-kr, windows-1250, windows-1251, windows-1252 or macintosh`,
    );
  }
}
