/** Indents the rest of a wrapped line in the editor, so that it does not look like a line of its own. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** Matches the start of a line that is not blank. It captures the indentation, and a comment's mark, such as `// `. */
const START = /^( *)(?=\S)((?:\*|\/\*\*|\/\/) +)?/gm;

/** The rest of a comment begins below its text. The rest of other lines begins this many columns further right. */
const CODE_INDENT = 3;

export const hangingIndent: Extension = EditorView.decorations.compute(['doc'], ({ doc }) =>
  Decoration.set(
    [...doc.toString().matchAll(START)].map((match) => {
      const [, spaces = '', mark] = match;
      const width = `min(${spaces.length + (mark?.length ?? CODE_INDENT)}ch, 50vw)`;
      // The padding moves all rows of the line to the right, and the negative indent moves the first one back.
      const style = `padding-left: calc(${width} + 6px); text-indent: calc(-1 * ${width})`;
      return Decoration.line({ attributes: { style } }).range(match.index);
    }),
  ),
);
