/** The editor's panel to find and replace, with its keys. It loads when the editor first has the focus. */
import { search, searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';

export const editorSearch: Extension = [search({ top: true }), keymap.of(searchKeymap)];
