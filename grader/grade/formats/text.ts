/** Escapes texts for the formats. A submission may have put anything into them. */
import { shortened } from '../../base/text/shortened.ts';
import { TERMINAL_ESCAPE, visible } from '../../base/text/visible.ts';

/** Removes terminal escapes. Other control characters become U+FFFD, except newlines and tabs. */
export function withoutEscapes(text: string): string {
  const lines = text.replace(TERMINAL_ESCAPE, '').replaceAll('\r\n', '\n');
  // The split keeps the tabs away from `visible`.
  return lines.split('\t').map(visible).join('\t');
}

/** Replaces lone surrogates with U+FFFD, because UTF-8 cannot encode them. */
export function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\uFFFD');
}

/** Truncates a text to a maximum length, and leaves no half of a surrogate pair. */
export function atMost(length: number, text: string): string {
  return wellFormed(shortened(text, length));
}

export function jsonDocument(document: object): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}

/**
 * Escapes a text for XML 1.0, in attributes and between tags.
 *
 * Newlines and tabs become character references, because XML readers turn them into spaces in attributes. Characters
 * that XML 1.0 does not allow become U+FFFD, and terminal escapes are removed.
 */
export function xmlText(text: string): string {
  return withoutEscapes(text)
    .replace(NOT_IN_XML, '\uFFFD')
    .replace(/[&<>"'\t\n\r]/g, (character) => `&#${character.codePointAt(0)};`);
}

/** Any character outside the ranges that XML 1.0 allows, such as a control character or a lone surrogate. */
const NOT_IN_XML = /[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;
