/** Reads a chapter of the reference from its file: the introduction, and each declaration with its comment. */
import { basename } from 'node:path';
import ts from 'typescript';
import { capitalized } from '../../../base/text/words.ts';

/** A file of the reference. */
export interface Chapter {
  /** The file name: `election.ts`. */
  readonly file: string;
  /** `How a leader is elected`. */
  readonly title: string;
  /** `Chapter 3`; empty for a file with helpers. */
  readonly place: string;
  /** `§5.2, §5.4.1`. */
  readonly sections: string;
  /** Markdown. */
  readonly introduction: string;
  readonly rules: readonly ChapterRule[];
}

/** A rule of the reference: a declaration, such as a handler, and its comment. */
export interface ChapterRule {
  readonly name: string;
  readonly passages: readonly RulePassage[];
  /** The quotation from the paper, usually from Figure 2; empty if the comment has none. */
  readonly paper: string;
  /** The operators of the specification; empty if the comment names none. */
  readonly spec: string;
  readonly code: string;
  /** The character offset of the code in the file. */
  readonly start: number;
}

/** The paragraphs of a comment up to its next story, or up to its end. */
export interface RulePassage {
  /** Markdown. */
  readonly text: string;
  /** The id of the story that follows the text. */
  readonly story: string | undefined;
}

/** A paragraph such as `Story   figure-8`. */
const STORY = /^Story {2,}(\S+)$/m;

/** A paragraph of a comment that begins with `Paper` or `Spec`, and the lines that continue it. */
const REFERENCE = /^(Paper|Spec) {2,}(.*(?:\n {2,}.*)*)\n?/gm;

/**
 * The first sentence of a file: `Chapter 3: how a leader is elected (§5.2, §5.4.1).` The groups are `Chapter 3`, the
 * title, and the sections. Only the title is required.
 */
const HEAD = /^(?:(Chapter [\d.]+): )?([^(.:]+?)(?: \(([^)]+)\)[.:,]|[.:])(?:\s+|$)/;

export function readChapter(name: string, text: string): Chapter {
  const file = ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
  const introduction = paragraphsOf(text.slice(0, text.indexOf('@module'))).join('\n\n');
  const [head = '', place = '', title = '', sections = ''] = HEAD.exec(introduction) ?? [];
  const declarations = file.statements.filter(
    (statement) => !ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement),
  );
  return {
    file: name,
    title: capitalized(title),
    place,
    sections,
    introduction: capitalized(introduction.slice(head.length)),
    rules: declarations.map((statement) => ruleOf(statement, file)),
  };
}

/** The name of a chapter's page, without `.html`. */
export function pageName(file: string): string {
  return basename(file.replace('/index.ts', ''), '.ts');
}

function ruleOf(statement: ts.Statement, file: ts.SourceFile): ChapterRule {
  const comment = ts.getJSDocCommentsAndTags(statement)[0]?.getText(file) ?? '';
  const all = paragraphsOf(comment).join('\n\n');
  const references = new Map<string, string>();
  // Moves the `Paper` and `Spec` paragraphs out of the text, into `references`.
  const text = all.replace(REFERENCE, (_, kind: string, reference: string) => {
    references.set(kind, reference.replaceAll(/\s+/g, ' '));
    return '';
  });
  return {
    name: nameOf(statement, file),
    passages: splitAtStories(text.replaceAll(/\n{3,}/g, '\n\n')),
    paper: references.get('Paper') ?? '',
    spec: references.get('Spec') ?? '',
    code: statement.getText(file),
    start: statement.getStart(file),
  };
}

function splitAtStories(comment: string): readonly RulePassage[] {
  // `split` also returns the group of `STORY`, so texts and ids of stories alternate.
  const textsAndStories = comment.split(STORY);
  const passages: RulePassage[] = [];
  while (textsAndStories.length > 0) {
    const [text = '', story] = textsAndStories.splice(0, 2);
    passages.push({ text: text.trim(), story });
  }
  return passages;
}

function nameOf(statement: ts.Statement, file: ts.SourceFile): string {
  const [constant] = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations
    : [];
  const isNamed =
    ts.isFunctionDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement);
  const name = isNamed ? statement.name : constant?.name;
  return name?.getText(file) ?? '';
}

/** The paragraphs of a comment, without its asterisks. */
function paragraphsOf(comment: string): readonly string[] {
  return comment
    .replace(/^\/\*\*\s?/, '')
    .replace(/\s*\*\/$/, '')
    .replaceAll(/^ \* ?/gm, '')
    .split(/\n{2,}/)
    .map((paragraph) => paragraph.trim())
    .filter((paragraph) => paragraph !== '');
}
