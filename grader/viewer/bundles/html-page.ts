/** The HTML around a script that draws its page. */
import { createHash } from 'node:crypto';

export interface HtmlPage {
  readonly title: string;
  /** The Content Security Policy. */
  readonly policy: string;
  /** The elements after the title. */
  readonly head: readonly string[];
  /** The elements after `#app`, into which the script draws. */
  readonly body: readonly string[];
}

export function htmlPage({ title, policy, head, body }: HtmlPage): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</title>
${[...head, '<div id="app"></div>', ...body].join('\n')}
</html>
`;
}

/** The hash of a file, for a security policy or for `integrity`. */
export function integrityOf(content: string | Uint8Array): string {
  return `sha256-${createHash('sha256').update(content).digest('base64')}`;
}
