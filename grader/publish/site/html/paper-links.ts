/** Links the citations in the text of a page to the paper. */
import { splitAtCitations } from '../../../viewer/citations.ts';

/** A whole element that must not contain a link, such as `<code>…</code>`. */
const UNLINKABLE = /<(a|button|code|h[1-6]|pre|script|style|summary|svg|textarea)\b[\s\S]*?<\/\1>/;
/** Any other tag. A quoted attribute can contain a `>`. */
const TAG = /<(?:"[^"]*"|[^">])*>/;
const TEXT = /[^<]+/;
const PART = new RegExp(`${UNLINKABLE.source}|${TAG.source}|${TEXT.source}`, 'g');

export function withPaperLinks(html: string): string {
  return replaceLinkableText(html, linked);
}

/** Applies `replace` to each text of a page in which a link may stand. */
export function replaceLinkableText(html: string, replace: (text: string) => string): string {
  return html.replace(PART, (part) => (part.startsWith('<') ? part : replace(part)));
}

function linked(words: string): string {
  return splitAtCitations(words)
    .map(({ text, href }) => (href === null ? text : `<a href="${href}">${text}</a>`))
    .join('');
}
