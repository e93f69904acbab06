/** Source files as users save them: renamed by a browser, or in an encoding of Windows. */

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
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(content);
  } catch {
    // The first two bytes, such as `255,254`, are the byte order mark if the text is in UTF-16.
    const mark = content.subarray(0, 2).join();
    const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[mark] ?? 'windows-1252';
    const text = new TextDecoder(encoding).decode(content);
    return text.includes('\0') ? null : text;
  }
}
