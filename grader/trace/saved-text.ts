/** Turns the bytes of a user's file into text. The result is the same on every Node.js, and in browsers. */
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** Reads UTF-8, UTF-16 with a byte order mark, and Windows-1252, and drops the mark. */
export function textOf(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return legacyHookDecode(bytes, 'windows-1252');
  }
}
