/** Sanitizes text from submissions, such as file names and error messages. */

/** Control characters, except newlines, and characters that change the direction of the text. */
const UNSEEN = /[^\P{Cc}\n]|[\u200E\u200F\u202A-\u202E\u2066-\u2069]|\p{Cs}/gu;

/** Makes control characters visible, so that a terminal or a browser does not interpret them. */
export function visible(text: string): string {
  return text.replace(UNSEEN, '\uFFFD');
}
