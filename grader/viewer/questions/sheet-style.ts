/**
 * The style of `sheet-parts.tsx`. It is a text, because the tutor's page is one file. That page and the lab page both
 * define the colours `--ink`, `--quiet` and `--line`. Each meaning also shows without colour, for a printer.
 */
export const SHEET_STYLE = `
.sheet-parts { display: flex; flex-direction: column; align-items: start; gap: .5em; overflow-wrap: anywhere; }
.sheet-parts :is(p, figure, ol) { margin: 0; }
.sheet-parts code { font: .9em ui-monospace, Menlo, Consolas, monospace; }
.sheet-point { font-weight: 600; }
.sheet-fields code { display: inline-block; margin: .1em .35em .1em 0; padding: .1em .45em;
  border: 1px solid var(--line); border-radius: .3em; }
.sheet-code { align-self: stretch; border: 1px solid var(--line); border-radius: .3em; break-inside: avoid; }
.sheet-code figcaption { padding: .1em .6em; font-size: .85em; color: var(--quiet); }
.sheet-code > :is(span, del, ins) { display: flex; gap: .6em; padding: .1em .6em; text-decoration: none; }
.sheet-code small { flex: none; min-width: 5ch; color: inherit; text-align: right; white-space: pre;
  font: .9em ui-monospace, Menlo, Consolas, monospace; }
.sheet-code code { white-space: pre-wrap; }
.sheet-code del { background: light-dark(#ffe2df, #4c211e); }
.sheet-code ins { background: light-dark(#d9f2e0, #1b3c27); }
.sheet-code :is(del, ins) > * { font-weight: 700; }
.sheet-logs { border-collapse: separate; border-spacing: 0 .25em; font-size: .9em; line-height: 1.25;
  overflow-wrap: normal; break-inside: avoid; }
.sheet-logs :is(th, td) { padding: .2em .45em; text-align: center; }
.sheet-logs th[scope="row"] { padding-left: 0; text-align: left; }
.sheet-logs thead th { padding-block: 0; font-weight: 400; color: var(--quiet); }
.sheet-logs :is(.entry, .snapshot) { border: 1px solid var(--ink); }
.sheet-logs :is(.entry, .snapshot) + .entry { border-left: none; }
.sheet-logs .snapshot { background: light-dark(#eceef2, #2a2f39); }
.sheet-logs code { display: block; white-space: nowrap; }
.sheet-story { padding-left: 1.7em; }
.sheet-story li { padding-left: .3em; }
.sheet-story .spoiled p { padding-left: .6em; border-left: 3px solid var(--ink); }
`;
