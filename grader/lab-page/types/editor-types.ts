/** Completion, descriptions and type errors in the editor. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
  pickedCompletion,
} from '@codemirror/autocomplete';
import { type Diagnostic, linter } from '@codemirror/lint';
import type { EditorState, Extension } from '@codemirror/state';
import { type EditorView, hoverTooltip, type Tooltip } from '@codemirror/view';
import type { SourceFiles } from '../lab-site.ts';
import type { NameDescription, NameSuggestion, SourcePosition } from './protocol.ts';
import type { TypesClient } from './types-client.ts';

/**
 * TypeScript ranks its suggestions, and a smaller rank is better. This is the rank of a local variable. CodeMirror
 * wants a `boost` instead, where larger is better, so a local variable gets 0, and a global gets less.
 */
const LOCAL_RANK = 11;
/** The lowest `boost` that CodeMirror allows. */
const BOOST_MIN = -99;

/** Matches a text that ends in a name, or in the dot of a member: `sta`, `state.`, `log[0].`, `f().` or `entry?.`. */
const NAME_OR_DOT = /(?:[A-Za-z_$][\w$]*|[\w\])?]\.)$/;

/** The connection between the editor of one file and TypeScript. */
export class EditorTypes {
  readonly #types: TypesClient;
  readonly #path: string;
  readonly #files: () => SourceFiles;

  constructor(types: TypesClient, path: string, files: () => SourceFiles) {
    this.#types = types;
    this.#path = path;
    this.#files = files;
  }

  get extension(): Extension {
    return [
      autocompletion({ override: [(context) => this.#complete(context)], icons: false }),
      hoverTooltip((view, at) => this.#describe(view.state, at)),
      linter((view) => this.#check(view.state)),
    ];
  }

  #position({ doc }: EditorState, at: number): SourcePosition {
    return { files: { ...this.#files(), [this.#path]: doc.toString() }, path: this.#path, at };
  }

  /** Returns the type errors of the file. An unknown name comes with buttons that import it. */
  async #check(state: EditorState): Promise<readonly Diagnostic[]> {
    const position = this.#position(state, 0);
    const problems = await this.#types.ask('problems', position);
    void this.#types.count(position.files);
    return (problems ?? []).map(({ fixes, ...problem }) => ({
      ...problem,
      severity: 'error',
      actions: fixes.map(({ title, edits }) => ({
        name: title,
        apply(view) {
          // The edits fit only the text that was checked.
          if (view.state.doc.eq(state.doc)) view.dispatch({ changes: edits });
          view.focus();
        },
      })),
    }));
  }

  async #describe(state: EditorState, at: number): Promise<Tooltip | null> {
    const found = await this.#types.ask('hover', this.#position(state, at));
    if (found === null) return null;
    return { pos: found.from, end: found.to, create: () => ({ dom: elementOf(found) }) };
  }

  async #complete(context: CompletionContext): Promise<CompletionResult | null> {
    // Unless the student asks for it, the list opens only within a name, or after the dot of a member.
    if (!context.explicit && context.matchBefore(NAME_OR_DOT) === null) return null;
    const position = this.#position(context.state, context.pos);
    const found = await this.#types.ask('suggestions', position);
    if (found === null) return null;
    const options = found.names.map((name) => this.#option(name, position));
    // TypeScript offers only those imports that begin like the typed word, so a shorter word needs a new list.
    const typed = context.state.sliceDoc(found.from, context.pos);
    const validFor = (word: string): boolean => word.startsWith(typed) && /^[\w$]*$/.test(word);
    return { from: found.from, options, validFor };
  }

  /** Turns a suggestion into an item of the list. Picking a name from another file also adds its import. */
  #option({ name, source, rank }: NameSuggestion, position: SourcePosition): Completion {
    const option: Completion = {
      label: name,
      boost: Math.max(LOCAL_RANK - rank, BOOST_MIN),
      info: async () => {
        const details = await this.#types.ask('details', { ...position, name, source });
        // A signature that only repeats the name is not worth a box.
        if (details === null || details.signature === name) return null;
        return elementOf(details);
      },
    };
    if (source === null) return option;
    return {
      ...option,
      detail: source,
      apply: (view, picked, from, to) => {
        const insertion = insertCompletionText(view.state, name, from, to);
        view.dispatch({ ...insertion, annotations: pickedCompletion.of(picked) });
        void this.#import(view, { name, source }, from + name.length);
      },
    };
  }

  /** Adds the import of a name that ends at a position. */
  async #import(
    view: EditorView,
    name: Pick<NameSuggestion, 'name' | 'source'>,
    at: number,
  ): Promise<void> {
    const { state } = view;
    const details = await this.#types.ask('details', { ...this.#position(state, at), ...name });
    if (details === null) return;
    // The student may have typed while TypeScript answered. The edits still fit if the text up to `end` is unchanged.
    const end = Math.max(at, ...details.edits.map(({ to }) => to));
    const isSame = view.state.sliceDoc(0, end) === state.sliceDoc(0, end);
    if (isSame) view.dispatch({ changes: details.edits, userEvent: 'input.complete' });
  }
}

function elementOf({ signature, comment }: NameDescription): HTMLElement {
  const paragraphs = comment.split('\n\n').filter((text) => text !== '');
  const description = element('div', element('code', signature), ...paragraphs.map(paragraphOf));
  description.className = 'description';
  return description;
}

/** Text between backticks is code. */
function paragraphOf(text: string): HTMLElement {
  const parts = text.split(/`([^`]+)`/);
  // `split` puts the captured code at the odd indexes.
  return element('p', ...parts.map((part, at) => (at % 2 === 0 ? part : element('code', part))));
}

function element(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
