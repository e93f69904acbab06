/** Marks TLA+ in an editor: its tokens, and its errors. */
import type { Diagnostic } from '@codemirror/lint';
import type { Extension, Text } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { Complaint } from '../../formal/tla/error.ts';

const KEYWORDS =
  'MODULE EXTENDS CONSTANTS? VARIABLES? ASSUME RECURSIVE IF THEN ELSE LET IN CASE OTHER EXCEPT CHOOSE DOMAIN SUBSET UNION UNCHANGED TRUE FALSE INIT NEXT INVARIANTS? CHECK_DEADLOCK';

/** The patterns by their CSS classes, which are those of CodeMirror's `classHighlighter`. The first match wins. */
const TOKENS = Object.entries({
  'tok-comment': /\\\*.*|\(\*[\s\S]*?\*\)|-{4,}|={4,}/,
  'tok-string': /"(?:[^"\\\n]|\\.)*"/,
  'tok-keyword': new RegExp(`/\\\\|\\\\/|\\\\[A-Za-z]+|\\b(?:${KEYWORDS.replaceAll(' ', '|')})\\b`),
  'tok-variableName tok-definition': /^\w+(?=(?:\([^)\n]*\))? *==)/,
  'tok-number': /\b\d+\b/,
}).map(([name, { source }]) => ({ mark: Decoration.mark({ class: name }), source }));

const TOKEN = new RegExp(TOKENS.map(({ source }) => `(${source})`).join('|'), 'gm');

/** It reads the whole text, because a comment can span lines. */
export const tlaHighlighting: Extension = EditorView.decorations.compute(['doc'], ({ doc }) =>
  Decoration.set(
    [...doc.toString().matchAll(TOKEN)].flatMap((match) => {
      const { mark } = TOKENS.find((_, at) => match[at + 1] !== undefined) ?? {};
      return mark?.range(match.index, match.index + match[0].length) ?? [];
    }),
  ),
);

/** Marks each error from its place to the end of its line. */
export function diagnosticsOf(complaints: readonly Complaint[], doc: Text): readonly Diagnostic[] {
  return complaints.map(({ at, message }) => {
    const { from, to } = doc.line(Math.min(at.line, doc.lines));
    return { from: Math.min(from + at.column - 1, to), to, severity: 'error', message };
  });
}
