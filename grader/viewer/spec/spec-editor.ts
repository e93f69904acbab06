/** The editor for `Raft.tla`. It marks errors, and the lines that the user has changed. */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { lintKeymap, setDiagnostics } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import { EditorState, type Text } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { Complaint } from '../../formal/tla/error.ts';
import { diagnosticsOf, tlaHighlighting, tlaTabs } from './tla-marks.ts';

export class SpecEditor {
  readonly view: EditorView;

  constructor(original: string) {
    this.view = new EditorView({
      state: EditorState.create({
        doc: original,
        extensions: [
          lineNumbers(),
          history(),
          search({ top: true }),
          keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap]),
          tlaHighlighting,
          tlaTabs,
          changedLines(original),
          EditorView.contentAttributes.of({ 'aria-label': 'Raft.tla', tabindex: '0' }),
        ],
      }),
    });
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  set text(text: string) {
    const { length } = this.view.state.doc;
    this.view.dispatch({ changes: { from: 0, to: length, insert: text } });
  }

  /** Scrolls to a line, and places the cursor there. */
  show(line: number): void {
    const { from } = this.view.state.doc.line(line);
    const effects = EditorView.scrollIntoView(from, { y: 'center' });
    this.view.dispatch({ selection: { anchor: from }, effects });
  }

  /** Marks errors in the text, replacing any previous marks. */
  mark(complaints: readonly Complaint[]): void {
    const { state } = this.view;
    this.view.dispatch(setDiagnostics(state, diagnosticsOf(complaints, state.doc)));
  }
}

/** Marks the lines that are not in the original. */
function changedLines(original: string) {
  const known = new Set(original.split('\n'));
  const changed = Decoration.line({ class: 'changed-line' });
  return EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(
      linesOf(doc)
        .filter(({ text }) => !known.has(text))
        .map(({ from }) => changed.range(from)),
    ),
  );
}

function linesOf(doc: Text) {
  return Array.from({ length: doc.lines }, (_, at) => doc.line(at + 1));
}
