/** Truncates strings that a submission can make as long as it likes, such as names and error messages. */

/** The maximum length of a verdict's text and of a line in a report, in characters. */
export const TEXT_MAX = 4_000;

export function shortened(text: string, most = TEXT_MAX): string {
  return text.length <= most ? text : `${text.slice(0, most - 1)}…`;
}
