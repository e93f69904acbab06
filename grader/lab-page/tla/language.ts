/** TLA+ in the editor: colours, comments, brackets, the completion of names, and syntax errors. */
import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { indentUnit } from '@codemirror/language';
import { linter } from '@codemirror/lint';
import { EditorState, type Extension } from '@codemirror/state';
import type { Complaint } from '../../formal/tla/error.ts';
import { diagnosticsOf, tlaHighlighting, tlaTabs } from '../../viewer/spec/tla-marks.ts';

/** The marks of comments, and the brackets that the editor closes by itself. `'` is no quotation mark in TLA+. */
const SYNTAX = {
  commentTokens: { line: '\\*', block: { open: '(*', close: '*)' } },
  closeBrackets: { brackets: ['(', '[', '{', '"'] },
};

/** The standard operators that the handout teaches, with their parameters. */
const STANDARD = ['Append(seq, item)', 'Cardinality(set)', 'Len(seq)', 'SubSeq(seq, from, to)'];

/** Matches the left side of a definition, such as `TermAt(s, index)` in `TermAt(s, index) == ...`. */
const HEAD = /^\w+(?:\([^)\n]*\))?(?= *==)/gm;

/** Matches the start of a comment: `\*` or `(*`. */
const COMMENT_START = /\\\*|\(\*/;

export function tlaLanguage(lint: (text: string) => Promise<readonly Complaint[]>): Extension {
  return [
    tlaHighlighting,
    tlaTabs,
    indentUnit.of('    '),
    EditorState.languageData.of(() => [SYNTAX]),
    autocompletion({ override: [completeName], icons: false }),
    linter(async ({ state: { doc } }) => diagnosticsOf(await lint(doc.toString()), doc)),
  ];
}

/**
 * Offers the standard operators, and the names that are defined above the cursor. Unless the student asks for the list,
 * it opens only after two characters of a capitalized name, and not in comments. It does not open for a complete name
 * either, because Enter would then pick from the list instead of ending the line.
 */
function completeName({ state, pos, explicit }: CompletionContext) {
  const line = state.doc.lineAt(pos);
  const before = state.sliceDoc(line.from, pos);
  const typed = /\w*$/.exec(before)?.[0] ?? '';
  const heads = [...(state.sliceDoc(0, line.from).match(HEAD) ?? []), ...STANDARD];
  // For `Len(seq)`, the label is `Len`, and the detail is `(seq)`.
  const options = heads
    .filter((head) => head.startsWith(typed))
    .map((head) => ({ label: head.replace(/\(.*/, ''), detail: head.replace(/^\w+/, '') }));
  const isBegun = /^[A-Z]\w/.test(typed) && !COMMENT_START.test(before);
  const isComplete = options.some(({ label }) => label === typed);
  const isWanted = explicit || (isBegun && !isComplete);
  return isWanted ? { from: pos - typed.length, options, filter: false } : null;
}
