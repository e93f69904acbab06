/** Marks TLA+ in an editor: its tokens, and its errors. */
import type { Diagnostic } from '@codemirror/lint';
import { EditorState, type Extension, type Text } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { Complaint } from '../../formal/tla/error.ts';
import { TAB_SIZE } from '../../formal/tla/syntax/source.ts';
import { colouredTokens } from './tla-tokens.ts';

/** It reads the whole text, because a comment can span lines. */
export const tlaHighlighting: Extension = EditorView.decorations.compute(['doc'], ({ doc }) =>
  Decoration.set(
    colouredTokens(doc.toString()).map(({ name, from, to }) =>
      Decoration.mark({ class: name }).range(from, to),
    ),
  ),
);

/** Shows a tab as wide as the checker reads it, so that lists which look aligned are aligned. */
export const tlaTabs: Extension = EditorState.tabSize.of(TAB_SIZE);

/** Marks each error from its place to the end of its line. */
export function diagnosticsOf(complaints: readonly Complaint[], doc: Text): readonly Diagnostic[] {
  return complaints.map(({ at, message }) => {
    const { from, to } = doc.line(Math.min(at.line, doc.lines));
    return { from: Math.min(from + at.column - 1, to), to, severity: 'error', message };
  });
}
