/** Indents the rest of a wrapped line in the editor, so that it does not look like a line of its own. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** The spaces at the start of a line, and the mark of a comment with its spaces. */
const START = /^( *)(?=\S)((?:\*|\/\*\*|\/\/) +)?/gm;

/** The rest of a comment begins below its text. The rest of other lines begins this many columns further right. */
const CODE_INDENT = 3;

export const hangingIndent: Extension = EditorView.decorations.compute(['doc'], ({ doc }) =>
  Decoration.set(
    [...doc.toString().matchAll(START)].map(({ 1: spaces = '', 2: mark, index }) => {
      const width = `min(${spaces.length + (mark?.length ?? CODE_INDENT)}ch, 50vw)`;
      const style = `padding-left: calc(${width} + 6px); text-indent: calc(-1 * ${width})`;
      return Decoration.line({ attributes: { style } }).range(index);
    }),
  ),
);
