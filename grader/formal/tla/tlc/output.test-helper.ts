/** Writes output of TLC for tests. */

/** A message in TLC's tool mode. Its class is 0 for a note, 1 for an error, 3 for a warning and 4 for a state. */
export function said(code: number, text: string, kind = 0): string {
  return `@!@!@STARTMSG ${code}:${kind} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`;
}
