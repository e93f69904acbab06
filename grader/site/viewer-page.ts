/** The pages of the viewer. Other pages embed them in an iframe, because the viewer has its own styles. */

export interface ViewerPage {
  readonly title: string;
  /** The script in `assets`, without `.js`. */
  readonly script: string;
  readonly toRoot: string;
  /** The data that the script shows. */
  readonly data?: string;
}

/** The Content Security Policy: the viewer may only load files from the site. */
const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; worker-src 'self'";

export function viewerPage({ title, script, toRoot, data = '' }: ViewerPage): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</title>
<link rel="stylesheet" href="${toRoot}assets/viewer.css">
<script src="${toRoot}assets/colours.js"></script>
<script type="module" src="${toRoot}assets/${script}.js"></script>
<div id="app"></div>
<script type="text/plain" id="flight">${data}</script>
</html>
`;
}
