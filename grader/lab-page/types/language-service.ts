/**
 * Answers the editor's questions with TypeScript's language service. The service sees a file system in memory, with one
 * folder for the student's files and one for the declarations of the standard library.
 */
import ts from 'typescript';
import type { SourceFiles } from '../lab-site.ts';
import type {
  NameDescription,
  SourceEdit,
  SourceRange,
  TypeAnswer,
  TypeAnswers,
  TypeProblem,
  TypeQuestion,
  TypesSetup,
} from './protocol.ts';

const CODE_FOLDER = '/raft/';
const LIBRARY_FOLDER = '/libraries/';
/** Overrides the students' `tsconfig.json`: here is no `node_modules`, and the libraries are ordinary files. */
const WITHOUT_NODE = {
  module: 'preserve',
  moduleResolution: 'bundler',
  types: [],
  lib: undefined,
  noLib: true,
};
const PREFERENCES: ts.UserPreferences = {
  includeCompletionsForModuleExports: true,
  allowIncompleteCompletions: true,
  importModuleSpecifierEnding: 'js',
  quotePreference: 'single',
  preferTypeOnlyAutoImports: true,
};
const FORMAT: ts.FormatCodeSettings = {
  ...ts.getDefaultFormatCodeSettings('\n'),
  indentSize: 2,
  tabSize: 2,
};
/**
 * Matches the part of an import's path before `contract`, such as `../skeleton/`. The grader takes any folder of that
 * name for the contract, so the editor must too.
 */
const TO_CONTRACT = /^\..*\/(?=contract(\/[^/]+)?$)/;
/** The codes of the error "Cannot find name", without and with a suggestion. */
const UNKNOWN_NAME: readonly number[] = [2304, 2552];

export class RaftLanguageService implements TypeAnswers {
  readonly #service: ts.LanguageService;
  readonly #libraries: ReadonlyMap<string, string>;
  #texts: ReadonlyMap<string, string> = new Map();

  constructor({ libraries, compilerOptions }: TypesSetup) {
    this.#libraries = inFolder(LIBRARY_FOLDER, libraries);
    const { options } = ts.convertCompilerOptionsFromJson(
      { ...compilerOptions, ...WITHOUT_NODE },
      CODE_FOLDER,
    );
    const read = (path: string) => this.#texts.get(path) ?? this.#libraries.get(path);
    const host = { fileExists: (path: string) => read(path) !== undefined, readFile: read };
    this.#service = ts.createLanguageService({
      getCompilationSettings: () => options,
      getCurrentDirectory: () => CODE_FOLDER,
      getDefaultLibFileName: () => `${LIBRARY_FOLDER}lib.d.ts`,
      getScriptFileNames: () => [...this.#libraries.keys(), ...this.#texts.keys()].filter(isScript),
      // A text is its own version: TypeScript parses a file again if that differs.
      getScriptVersion: (path) => this.#texts.get(path) ?? '',
      getScriptSnapshot: (path) => {
        const text = read(path);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      useCaseSensitiveFileNames: () => true,
      ...host,
      resolveModuleNameLiterals: (names, importer) =>
        names.map(({ text }) => {
          const asWritten = ts.resolveModuleName(text, importer, options, host);
          if (asWritten.resolvedModule !== undefined) return asWritten;
          return ts.resolveModuleName(
            text.replace(TO_CONTRACT, CODE_FOLDER),
            importer,
            options,
            host,
          );
        }),
    });
  }

  problems(question: TypeQuestion<'problems'>): TypeAnswer<'problems'> {
    const file = this.#open(question);
    return this.#errorsIn(file).map(({ start = 0, length = 0, messageText, code }) => {
      const range = rangeOf({ start, length });
      const message = ts.flattenDiagnosticMessageText(messageText, '\n');
      const fixes = UNKNOWN_NAME.includes(code) ? this.#imports(file, range, code) : [];
      return { ...range, message, fixes };
    });
  }

  counts({ files }: TypeQuestion<'counts'>): TypeAnswer<'counts'> {
    this.#texts = inFolder(CODE_FOLDER, files);
    const counts = Object.keys(files).map((path) => [
      path,
      this.#errorsIn(CODE_FOLDER + path).length,
    ]);
    return Object.fromEntries(counts.filter(([, count]) => count !== 0));
  }

  suggestions(question: TypeQuestion<'suggestions'>): TypeAnswer<'suggestions'> {
    const { at } = question;
    const found = this.#service.getCompletionsAtPosition(this.#open(question), at, PREFERENCES);
    const names = (found?.entries ?? [])
      .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
      .map(({ name, kind, source = null, sortText }) => ({
        name,
        kind,
        source,
        // `sortText` is a number, such as `11`. A deprecated name has a letter before it, and ranks last as `911`.
        rank: Number.parseInt(sortText.replace(/^\D/, '9'), 10),
      }));
    return { from: found?.optionalReplacementSpan?.start ?? at, names };
  }

  details(question: TypeQuestion<'details'>): TypeAnswer<'details'> {
    const { at, name, source } = question;
    const file = this.#open(question);
    const entry = this.#service
      .getCompletionsAtPosition(file, at, PREFERENCES)
      ?.entries.find((one) => one.name === name && (one.source ?? null) === source);
    if (entry === undefined) return null;
    const found = this.#service.getCompletionEntryDetails(
      file,
      at,
      name,
      FORMAT,
      entry.source,
      PREFERENCES,
      entry.data,
    );
    if (found === undefined) return null;
    return { ...descriptionOf(found), edits: (found.codeActions ?? []).flatMap(editsOf) };
  }

  hover(question: TypeQuestion<'hover'>): TypeAnswer<'hover'> {
    const found = this.#service.getQuickInfoAtPosition(this.#open(question), question.at);
    return found === undefined ? null : { ...descriptionOf(found), ...rangeOf(found.textSpan) };
  }

  /** Makes the question's files the current ones, and returns the full path of the file that it asks about. */
  #open({ files, path }: TypeQuestion<'problems'>): string {
    this.#texts = inFolder(CODE_FOLDER, files);
    return CODE_FOLDER + path;
  }

  #errorsIn(file: string): readonly ts.Diagnostic[] {
    if (!isScript(file)) return [];
    const syntactic = this.#service.getSyntacticDiagnostics(file);
    // One missing bracket causes dozens of wrong types.
    const found = syntactic.length > 0 ? syntactic : this.#service.getSemanticDiagnostics(file);
    // A name that is not used yet is no mistake.
    return found.filter(({ reportsUnnecessary }) => !reportsUnnecessary);
  }

  /** Returns TypeScript's quick fixes that import an unknown name. */
  #imports(file: string, { from, to }: SourceRange, code: number): TypeProblem['fixes'] {
    return this.#service
      .getCodeFixesAtPosition(file, from, to, [code], FORMAT, PREFERENCES)
      .filter(({ fixName }) => fixName === 'import')
      .map((fix) => ({ title: fix.description, edits: editsOf(fix) }));
  }
}

function inFolder(folder: string, texts: SourceFiles): ReadonlyMap<string, string> {
  return new Map(Object.entries(texts).map(([path, text]) => [folder + path, text]));
}

/** True for `.ts` and `.js`, also with `c` or `m` before them, as in `.mts`. */
function isScript(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path);
}

function rangeOf({ start, length }: ts.TextSpan): SourceRange {
  return { from: start, to: start + length };
}

function editsOf({ changes }: ts.CodeAction): readonly SourceEdit[] {
  return changes.flatMap(({ textChanges }) =>
    textChanges.map(({ span, newText }) => ({ ...rangeOf(span), insert: newText })),
  );
}

function descriptionOf(found: ts.QuickInfo | ts.CompletionEntryDetails): NameDescription {
  return {
    signature: ts.displayPartsToString(found.displayParts),
    comment: ts.displayPartsToString(found.documentation),
  };
}
