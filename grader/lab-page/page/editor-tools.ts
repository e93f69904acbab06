/** The parts of the editor that the first screen does not need: search, the list of errors, and the link to the types. */
import { acceptCompletion } from '@codemirror/autocomplete';
import { diagnosticCount, lintKeymap } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import type { Signal } from '@preact/signals';

export { nextDiagnostic } from '@codemirror/lint';
export { EditorTypes } from '../types/editor-types.ts';

/** @param errors - Gets the number of errors in the open file. */
export function searchAndErrors(errors: Signal<number>): Extension {
  return [
    search({ top: true }),
    // Tab only accepts a completion. Otherwise it leaves the editor, as everywhere on a page.
    keymap.of([{ key: 'Tab', run: acceptCompletion }, ...lintKeymap, ...searchKeymap]),
    EditorView.updateListener.of(({ state }) => {
      errors.value = diagnosticCount(state);
    }),
  ];
}
