/** Sanitizes text from submissions, such as file names and error messages. */

/**
 * The three alternatives are control characters other than a newline, characters that change the direction of the text,
 * and lone halves of surrogate pairs.
 */
const UNSEEN = /[^\P{Cc}\n]|[\u200E\u200F\u202A-\u202E\u2066-\u2069]|\p{Cs}/gu;

/**
 * The first alternative is a control sequence of ECMA-48, such as `ESC [ 31 m` for red. The second is a command that
 * ends with a terminator, such as `ESC ] 8;;address BEL` for a link.
 */
export const TERMINAL_ESCAPE =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it finds
  /(?:\u001B\[|\u009B)[0-?]*[ -/]*[@-~]|\u001B\]\P{Cc}*(?:\u0007|\u001B\\)/gu;

/** Makes control characters visible, so that a terminal or a browser does not interpret them. */
export function visible(text: string): string {
  return text.replace(UNSEEN, '\uFFFD');
}

/** A text on one line, with its control characters made visible. */
export function plainly(text: string): string {
  return visible(text).replaceAll('\n', ' ');
}
