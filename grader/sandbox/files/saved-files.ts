/** Source files as users save them: renamed by a browser, or in an encoding of Windows. */
import { textOf } from '../../trace/saved-text.ts';

/** A number in brackets just before the extension: ` (1)` in `log (1).ts`. */
const COPY_NUMBER = / ?\(\d+\)(?=\.\w+$)/;

/**
 * Returns `log.ts` for `log (1).ts`, `log.ts.txt` and `log.txt`, and `log.go` for `log.go.txt`. Browsers, platforms and
 * students rename files in this way.
 */
export function originalName(path: string): string {
  return path
    .replace(/\.go\.txt$/i, '.go')
    .replace(/(\.ts)?\.txt$/i, '.ts')
    .replace(COPY_NUMBER, '');
}

/** Reads UTF-8, UTF-16 with a byte order mark, and Windows-1252. Returns `null` if the content is not text. */
export function decodedText(content: Uint8Array): string | null {
  const text = textOf(content);
  return text.includes('\0') ? null : text;
}
