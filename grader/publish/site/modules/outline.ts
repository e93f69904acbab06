/** Splits the text of a TLA+ module into sections, and each section into comments and code. */
import { capitalized } from '../../../base/text/words.ts';

export interface Outline {
  /** The part before the first title. */
  readonly introduction: readonly ModulePassage[];
  readonly sections: readonly ModuleSection[];
}

export interface ModuleSection {
  readonly id: string;
  /** `7. Election`. */
  readonly title: string;
  /** The parentheses after the title: `(Sections 5.2, 5.4.1)`. Empty if there are none. */
  readonly source: string;
  readonly passages: readonly ModulePassage[];
}

/** A comment and the code below it. One of the two can be empty. */
export interface ModulePassage {
  /** The lines of the comment, without its markers. */
  readonly comment: string;
  readonly code: string;
}

/** The first and the last line of a module, the lines between sections, and the edges of a boxed comment. */
const DECORATION = /^(?:-{4,}(?: MODULE \w+ -{4,})?|={4,}|\(\*{4,}\))$/gm;
/** Consecutive lines of the form `(* … *)`. */
const BOX = /((?:^\(\*.*\*\)\n)+)/m;
/** Empty lines before a line that is not indented. */
const EMPTY_LINES = /\n{2,}(?=\S)/;
/** The line break between a line that is no `\*` comment and one that is. */
const BEFORE_COMMENT = /(?<!^\\\*.*)\n(?=\\\*)/;
const PASSAGE_START = new RegExp(`${EMPTY_LINES.source}|${BEFORE_COMMENT.source}`, 'm');
/** The lines at the start of a text that begin with `\*`. */
const LINE_COMMENTS = /^(?:\\\*.*(?:\n|$))*/;
/**
 * The first sentence of a box: `7. ELECTION (Sections 5.2, 5.4.1).` The groups are the number, the words, and the
 * parentheses. Only the words are required.
 */
const TITLE = /^(\d+\. )?(.*?)(?: (\([^)]*\)))?(?:\.\s+|\.?$)/s;

/** The first box introduces the module. Each later box begins a section, and its first sentence is the title. */
export function readOutline(module: string): Outline {
  // `split` also returns the group of `BOX`, so boxes and the code below them alternate.
  const [head = '', box = '', code = '', ...rest] = module.replace(DECORATION, '').split(BOX);
  const introduction = [...readPassages(head), ...prose(unboxed(box)), ...readPassages(code)];
  const sections: ModuleSection[] = [];
  while (rest.length > 0) {
    const [titleBox = '', body = ''] = rest.splice(0, 2);
    sections.push(readSection(unboxed(titleBox), body));
  }
  return { introduction, sections };
}

function readSection(comment: string, body: string): ModuleSection {
  const [sentence = '', number = '', words = '', source = ''] = TITLE.exec(comment) ?? [];
  const name = capitalized(words.replace(/\b[A-Z]+\b/g, (word) => word.toLowerCase()));
  return {
    id: `section-${name.toLowerCase().replace(/\W+/g, '-')}`,
    title: `${number}${name}`,
    source,
    passages: [...prose(comment.slice(sentence.length)), ...readPassages(body)],
  };
}

function readPassages(text: string): readonly ModulePassage[] {
  const passages = text.split(PASSAGE_START).map((part) => part.trim());
  return passages
    .filter((passage) => passage !== '')
    .map((passage) => {
      const [comment = ''] = LINE_COMMENTS.exec(passage) ?? [];
      const code = passage.slice(comment.length);
      return { comment: comment.replace(/^\\\* ?/gm, '').trimEnd(), code };
    });
}

function prose(comment: string): readonly ModulePassage[] {
  return comment === '' ? [] : [{ comment, code: '' }];
}

/** Removes the `(*` and `*)` of each line. */
function unboxed(box: string): string {
  return box.replace(/^\(\* ?| *\*\)$/gm, '').trim();
}
