/** The tutor's pages. In print, each student has one sheet of questions, and the key begins a new one. */
import type { ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { visible } from '../../base/text/visible.ts';
import { capitalized } from '../../base/text/words.ts';
import { MEANING_OF_HARM, QUESTION_TITLES } from '../../grade/questions/sheet.ts';
import type { FileMap } from '../../output/folder.ts';
import { Sentences, SheetParts } from '../../viewer/questions/sheet-parts.tsx';
import { SHEET_STYLE } from '../../viewer/questions/sheet-style.ts';
import { ALL_SHEETS } from './examinees.ts';
import type { StudentSheet } from './make-sheets.ts';

/** The pages show students' code, so they forbid all scripts, images and connections. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'";

const PAGE_STYLE = `
:root { color-scheme: light dark; --ink: light-dark(#1d2129, #e4e7ec); --quiet: light-dark(#565e6b, #a3adb8);
  --line: light-dark(#c9ced6, #444c59); }
body { max-width: 56rem; margin: 0 auto; padding: 1rem; font: 15px/1.45 system-ui, sans-serif; color: var(--ink);
  background: light-dark(#fff, #14171c); }
h1 { margin: 0; font-size: 1.45em; overflow-wrap: anywhere; }
h2 { margin: 0 0 .4em; font-size: 1.1em; }
header { margin-bottom: 1em; }
header p { margin: .2em 0 0; color: var(--quiet); }
section { padding: .8em 0; border-top: 1px solid var(--line); break-inside: avoid; }
article { padding-bottom: 3rem; }
.questions { min-height: 100vh; }
@page { margin: 12mm; }
@media print {
  :root { color-scheme: light; print-color-adjust: exact; }
  body { max-width: none; padding: 0; font-size: 9pt; line-height: 1.3; }
  nav { display: none; }
  article { padding: 0; }
  article + article { break-before: page; }
  .questions { min-height: 0; }
  .key { font-size: 8pt; }
  .key section { break-inside: auto; }
  h2 { break-after: avoid; }
  .key .columns { columns: 2; column-gap: 2em; }
}
`;

/** Returns a page for each student. Several students also get one page with all sheets, to print them at once. */
export function renderSheets(sheets: readonly StudentSheet[], lab: string): FileMap {
  const pages = sheets.map((one): [string, string] => [
    `${one.examinee.fileName}.html`,
    renderPage(`${one.examinee.name}: questions on lab ${lab}`, <Sheets {...one} lab={lab} />),
  ]);
  if (sheets.length === 1) return new Map(pages);
  const all = renderPage(`Questions on lab ${lab}`, <AllSheets sheets={sheets} lab={lab} />);
  return new Map([...pages, [`${ALL_SHEETS}.html`, all]]);
}

function AllSheets({
  sheets,
  lab,
}: {
  readonly sheets: readonly StudentSheet[];
  readonly lab: string;
}) {
  const asked = sheets.filter(({ sheet }) => sheet.questions.length > 0);
  return (
    <>
      <nav aria-label="Students">
        <h1>Questions on lab {lab}</h1>
        <p>
          Print this page on one side of the paper, so that no key is on the back of its questions.
        </p>
        <ul>
          {sheets.map(({ examinee: { name, fileName }, sheet: { shortfall } }) => (
            <li key={fileName}>
              <a href={`${encodeURIComponent(fileName)}.html`}>{name}</a>
              {shortfall !== null && <Sentences text={`: ${shortfall}`} />}
            </li>
          ))}
        </ul>
      </nav>
      {asked.map((one) => (
        <Sheets key={one.examinee.fileName} {...one} lab={lab} />
      ))}
    </>
  );
}

function Sheets({ examinee: { name }, sheet, lab }: StudentSheet & { readonly lab: string }) {
  const { questions, shortfall } = sheet;
  const hasWhy = questions.some(({ kind }) => kind === 'why');
  const key = (
    <article class="key">
      <header>
        <h1>Key for the tutor: {name}</h1>
        <p>
          {shortfall === null ? (
            'Each answer comes from a run of this code. Judge the reasoning, and not the wording.'
          ) : (
            <Sentences text={shortfall} />
          )}
        </p>
      </header>
      <div class="columns">
        {questions.map(({ topic, lab: labOfTopic, key: parts }, at) => (
          <section key={at}>
            <h2>{`${at + 1}. ${capitalized(topic)} (lab ${labOfTopic})`}</h2>
            <SheetParts parts={parts} />
          </section>
        ))}
      </div>
    </article>
  );
  if (questions.length === 0) return key;
  return (
    <>
      <article class="questions">
        <header>
          <h1>Questions on your Raft: {name}</h1>
          <p>
            Lab {lab}. Keep your code open, and answer without running it.{' '}
            {hasWhy && MEANING_OF_HARM}
          </p>
        </header>
        {questions.map(({ kind, ask }, at) => (
          <section key={at}>
            <h2>{`${at + 1}. ${QUESTION_TITLES[kind]}`}</h2>
            <SheetParts parts={ask} />
          </section>
        ))}
      </article>
      {key}
    </>
  );
}

function renderPage(title: string, content: ComponentChildren): string {
  const html = renderToString(
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content={POLICY} />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{title}</title>
        <style dangerouslySetInnerHTML={{ __html: PAGE_STYLE + SHEET_STYLE }} />
      </head>
      <body>
        <main>{content}</main>
      </body>
    </html>,
  );
  return `<!doctype html>\n${visible(html)}\n`;
}
