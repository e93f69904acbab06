/** Links the citations in the text of a page to the paper. */
import { splitAtCitations } from '../../../viewer/citations.ts';

/** An element that must not contain a link, any other tag, or the text between tags. */
const PART =
  /<(a|button|code|h[1-6]|pre|script|style|summary|svg|textarea)\b[\s\S]*?<\/\1>|<(?:"[^"]*"|[^">])*>|[^<]+/g;

export function withPaperLinks(html: string): string {
  return replaceLinkableText(html, linked);
}

export function replaceLinkableText(html: string, replace: (text: string) => string): string {
  return html.replace(PART, (part) => (part.startsWith('<') ? part : replace(part)));
}

function linked(words: string): string {
  return splitAtCitations(words)
    .map(({ text, href }) => (href === null ? text : `<a href="${href}">${text}</a>`))
    .join('');
}
