/** The editor for `Raft.tla`. It marks errors, and the lines that the user has changed. */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { lintKeymap, setDiagnostics } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import { EditorState, type Text } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  keymap,
  lineNumbers,
  MatchDecorator,
  ViewPlugin,
} from '@codemirror/view';
import type { Complaint } from '../../tla/error.ts';

/** Comments, strings, keywords, and the names of definitions. */
const TOKENS =
  /(\\\*.*|\(\*.*?\*\))|("[^"]*")|\b(EXTENDS|CONSTANTS?|VARIABLES?|IF|THEN|ELSE|LET|IN|CASE|OTHER|EXCEPT|CHOOSE|DOMAIN|SUBSET|UNION|UNCHANGED|TRUE|FALSE)\b|(^\w+(?=(?:\([^)]*\))? *==))/g;

const tokens = new MatchDecorator({
  regexp: TOKENS,
  decoration: ([, comment, text, keyword]) =>
    Decoration.mark({
      class: comment ? 'comment' : text ? 'text' : keyword ? 'keyword' : 'defined',
    }),
});

const highlighting = ViewPlugin.define(
  (view) => ({
    marks: tokens.createDeco(view),
    update(update) {
      this.marks = tokens.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);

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
          highlighting,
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
    const diagnostics = complaints.map(({ at, message }) => {
      const { from, to } = state.doc.line(Math.min(at.line, state.doc.lines));
      const start = Math.min(from + at.column - 1, to);
      return { from: start, to, severity: 'error' as const, message };
    });
    this.view.dispatch(setDiagnostics(state, diagnostics));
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
