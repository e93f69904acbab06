/**
 * Hardened JavaScript rejects HTML comments, `import(` and `eval(` without parsing (`ses/src/transforms.js`), so also
 * in comments, literals and names. A Unicode escape means the same in those places. A real HTML comment or `import()`
 * becomes a syntax error.
 */
import type { Program } from 'acorn';
import { simple } from 'acorn-walk';
import type { Patch } from './insertions.ts';

/** The last character of each rejected word. A backtick counts, because a tagged template can become a call. */
const REJECTED = /(?<=<!-)-|(?<=--)>|(?:(?<=impor)t|(?<=eva)l)(?=\s*(?:[(`]|\/[/*]))/g;

const escaped = (character: string): string => `\\u00${character.charCodeAt(0).toString(16)}`;
const literal = (value: unknown): string => JSON.stringify(value).replace(REJECTED, escaped);
const isRejected = (text: string): boolean => text.search(REJECTED) >= 0;

export function escapePatches(script: string, program: Program): Patch[] {
  const patches = new Map<number, Patch>();
  const replace = (at: number, replaced: string, text: string): void => {
    for (let inside = at; inside < at + replaced.length; inside++) patches.delete(inside);
    patches.set(at, { at, text, replaced });
  };
  for (const { index, 0: last } of script.matchAll(REJECTED)) replace(index, last, escaped(last));
  simple(program, {
    UpdateExpression: ({ end }) => {
      if (patches.has(end)) replace(end, '>', ' >');
    },
    // An escape would show in the `source` of a regular expression, and in the `raw` strings of a template.
    Literal: ({ start, regex, raw = '' }) => {
      if (regex === undefined || !isRejected(raw)) return;
      replace(start, raw, ` new /./.constructor(${literal(regex.pattern)},"${regex.flags}")`);
    },
    TaggedTemplateExpression: ({ quasi: { start, end, quasis } }) => {
      const raw = quasis.map(({ value }) => value.raw);
      if (!raw.some((text) => isRejected(`${text}\``))) return;
      replace(start, '`', `(...(([...s],...v)=>(s.raw=${literal(raw)},[s,...v]))\``);
      replace(end - 1, '`', '`)');
    },
  });
  return [...patches.values()];
}
