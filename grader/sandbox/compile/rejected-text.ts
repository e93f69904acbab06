/**
 * Rewrites harmless text that the sandbox would reject.
 *
 * Hardened JavaScript (SES) rejects a script that contains `import(`, `eval(`, or the start or the end of an HTML
 * comment. It searches the plain text (`ses/src/transforms.js`), so it also rejects a long arrow in a student's log
 * message.
 *
 * We replace the last character of each match with its Unicode escape. In a comment, a string or a name, the escape
 * means the same. A real HTML comment or `import()` becomes a syntax error.
 */
import type { Program } from 'acorn';
import { simple } from 'acorn-walk';
import type { Patch } from './insertions.ts';

/**
 * Matches the last character of each rejected text. Its three alternatives are:
 *
 * - the second dash in the start of an HTML comment;
 * - the `>` after two dashes;
 * - the last letter of `import` or `eval`, if a `(`, a comment or a backtick follows. The backtick counts because
 *   `escapePatches` can turn a tagged template into a call.
 */
const REJECTED = /(?<=<!-)-|(?<=--)>|(?:(?<=impor)t|(?<=eva)l)(?=\s*(?:[(`]|\/[/*]))/g;

/** The Unicode escape of an ASCII character, such as `\u003e` for `>`. */
const escaped = (character: string): string => `\\u00${character.charCodeAt(0).toString(16)}`;
/** Writes a value as JavaScript that SES accepts. */
const literal = (value: unknown): string => JSON.stringify(value).replace(REJECTED, escaped);
const isRejected = (text: string): boolean => text.search(REJECTED) >= 0;

/** Returns the changes after which SES accepts the script. They do not change what the script does. */
export function escapePatches(script: string, program: Program): Patch[] {
  const patches = new Map<number, Patch>();
  // A later patch takes the place of the earlier ones in its range.
  const replace = (at: number, replaced: string, text: string): void => {
    for (let inside = at; inside < at + replaced.length; inside++) patches.delete(inside);
    patches.set(at, { at, text, replaced });
  };
  for (const { index, 0: character } of script.matchAll(REJECTED))
    replace(index, character, escaped(character));
  simple(program, {
    // A decrement directly before `>` looks like the end of an HTML comment. An operator cannot be escaped, so add a
    // space.
    UpdateExpression: ({ end }) => {
      if (patches.has(end)) replace(end, '>', ' >');
    },
    // An escape would show in the `source` of a regular expression. So build the expression from a string.
    Literal: ({ start, regex, raw = '' }) => {
      if (regex === undefined || !isRejected(raw)) return;
      replace(start, raw, ` new /./.constructor(${literal(regex.pattern)},"${regex.flags}")`);
    },
    // An escape would also show in the `raw` strings of a template. So tag the template with a function that restores
    // them, and call the original tag with the result.
    TaggedTemplateExpression: ({ quasi: { start, end, quasis } }) => {
      const raw = quasis.map(({ value }) => value.raw);
      // Each part is tested with a backtick behind it, as the last one has in the script.
      if (!raw.some((text) => isRejected(`${text}\``))) return;
      replace(start, '`', `(...(([...s],...v)=>(s.raw=${literal(raw)},[s,...v]))\``);
      replace(end - 1, '`', '`)');
    },
  });
  return [...patches.values()];
}
