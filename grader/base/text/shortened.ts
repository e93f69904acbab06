/** Truncates strings that a submission can make as long as it likes, such as names and error messages. */

/** The maximum length of a verdict's text and of a line in a report, in characters. */
export const TEXT_MAX = 4_000;

export interface TextEnding {
  /** Stands for the part that is left out. */
  readonly mark?: string;
  /** The number of characters before the mark. By default, the result has `most` characters with the mark. */
  readonly kept?: number;
}

/** Cuts a text that has more than `most` characters. */
export function shortened(
  text: string,
  most = TEXT_MAX,
  { mark = '…', kept = most - mark.length }: TextEnding = {},
): string {
  return text.length <= most ? text : `${text.slice(0, kept)}${mark}`;
}
