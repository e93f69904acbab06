/** Reads JSON files as editors and shells save them. The result and the errors are the same on every Node.js. */
import { evaluate, parse } from '@humanwhocodes/momoa';
import { decodeExactly } from './decode.ts';

/** The content of a file: its bytes, or its text. */
export type FileContent = Uint8Array | string;

/** Thrown for a text that is not JSON. The message names the line and the column. */
export class JsonError extends Error {
  override readonly name = 'JsonError';
}

/**
 * Reads JSON that may have comments and trailing commas.
 *
 * @throws {@link JsonError}
 */
export function readJson(content: FileContent): unknown {
  const text =
    typeof content === 'string' ? content.replace(/^\uFEFF/, '') : decodeExactly(content);
  if (text === null) throw new JsonError('the file is not text in UTF-8; save it as UTF-8');
  try {
    // This parser is much faster, and most files need no other.
    return JSON.parse(text);
  } catch {
    return readEdited(text);
  }
}

function readEdited(text: string): unknown {
  if (text.trim() === '') throw new JsonError('the file is empty');
  try {
    return evaluate(parse(text, { mode: 'jsonc', allowTrailingCommas: true }));
  } catch (error) {
    if (error instanceof RangeError) throw new JsonError('the brackets are nested too deeply');
    if (!(error instanceof Error && 'line' in error && 'column' in error)) throw error;
    const what = error.message.replace(MESSAGE_END, '').replace(INVISIBLE, codeOf);
    throw new JsonError(`line ${error.line}, column ${error.column}: ${what}`);
  }
}

/** The end of the parser's messages, such as ` found. (3:14)`. Our message has the position at its start. */
const MESSAGE_END = /( found)?\. \(\d+:\d+\)$/;
/** A control character, a format character or a separator, such as a no-break space; but not the ordinary space. */
const INVISIBLE = /(?! )[\p{C}\p{Z}]/gu;

/** The code of a character, such as `U+00A0`. */
function codeOf(character: string): string {
  return `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
}
