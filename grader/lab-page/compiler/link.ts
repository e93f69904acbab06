/**
 * Joins modules into a script of the shape that esbuild writes: one function, with all top-level statements in it.
 *
 * Each module is copied with a few replacements: imports and unused statements go, `export const a` becomes `var a`,
 * and variables whose names clash are renamed. A source map leads from the script back to the student's lines.
 *
 * The counter that stops endless loops, and the probes of `diagnosis`, expect this shape. As in esbuild's script,
 * top-level constants become `var`. So a value that an import cycle reads too early is `undefined` in both.
 */
import { encodedMap, presortedDecodedMap, type SourceMapSegment } from '@jridgewell/trace-mapping';
import type { AnyNode, Identifier } from 'acorn';
import { full } from 'acorn-walk';
import { EXPORTS_NAME } from '../../sandbox/compile/instrument.ts';
import { declaredName, exportsOf, isWithin, type NameUse, usesIn } from './bindings.ts';
import { liveCode } from './live-code.ts';
import type { GraphModule } from './module-graph.ts';
import { BundleNames } from './names.ts';
import { blank } from './parse-module.ts';

/** A new text for a part of a module. */
interface Replacement {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** The name that the student wrote, if this renames a variable. */
  readonly name?: string;
}

/**
 * Returns the script and its source map.
 *
 * @param modules - In the order in which they run. The script returns the exports of the last one.
 */
export function link(modules: readonly GraphModule[]): { script: string; sourceMap: string } {
  const main = modules.at(-1);
  if (main === undefined) throw new Error('there is no module');
  const uses = usesIn(modules);
  const live = liveCode(main, uses);
  const names = new BundleNames(modules);
  const script = new MappedScript();
  script.addLine(`var ${EXPORTS_NAME} = (() => {`);
  // The main module, and each one that is used as an object after `import * as`, gets an object with its exports. These
  // objects come before all declarations, so they need getters.
  for (const module of modules.filter((one) => live.has(one))) {
    const getters = [...exportsOf(module)].map(
      ([name, target]) => `get ${JSON.stringify(name)}() { return ${names.of(target)}; }`,
    );
    script.addLine(`var ${names.of(module)} = { ${getters.join(', ')} };`);
  }
  for (const module of modules) {
    const statements = module.program.body.flatMap((statement) =>
      live.has(statement)
        ? statementReplacements(statement, module.code, names)
        : [removal(statement)],
    );
    // A name inside a removed part needs no renaming.
    const renamed = renamings(module, uses.get(module) ?? [], names).filter(
      (one) => !statements.some((outer) => isWithin(one, outer)),
    );
    script.addModule(module, [...statements, ...renamed]);
    script.addLine(';');
  }
  script.addLine(`return ${names.of(main)}; })();`);
  return script.result();
}

/** Replaces a statement with a semicolon, so that the statements before and after it cannot run together. */
function removal({ start, end }: AnyNode): Replacement {
  return { start, end, text: ';' };
}

/** The replacements that fit a top-level statement into the script: no `import`, no `export`, and `var` for `const`. */
function statementReplacements(
  statement: AnyNode,
  code: string,
  names: BundleNames,
): readonly Replacement[] {
  const { start, end } = statement;
  switch (statement.type) {
    case 'ImportDeclaration':
    case 'ExportAllDeclaration':
      return [removal(statement)];
    case 'VariableDeclaration': {
      const { kind } = statement;
      // `using` and `await using` stay, because a `var` would not dispose of its value.
      return kind.endsWith('using') ? [] : [{ start, end: start + kind.length, text: 'var' }];
    }
    case 'ExportNamedDeclaration': {
      const { declaration } = statement;
      if (!declaration) return [removal(statement)];
      return [
        { start, end: declaration.start, text: ';' },
        ...statementReplacements(declaration, code, names),
      ];
    }
    case 'ExportDefaultDeclaration': {
      const { declaration } = statement;
      if (declaredName(declaration) !== null) return [{ start, end: declaration.start, text: ';' }];
      return [
        // The expression may be in brackets, which are not a part of its node.
        {
          start,
          end: code.indexOf('default', start) + 'default'.length,
          text: `var ${names.of(statement)} = `,
        },
        { start: end, end, text: ';' },
      ];
    }
    default:
      return [];
  }
}

/** Gives each identifier the name of its variable in the script. */
function renamings(
  module: GraphModule,
  uses: readonly NameUse[],
  names: BundleNames,
): readonly Replacement[] {
  // A later replacement at the same position overwrites the earlier one.
  const byStart = new Map<number, Replacement>();
  // The positions of shorthand properties. If `log` is renamed, `{ log }` must become `{ log: log2 }`.
  const shorthands = new Set<number>();
  full(module.program, (node) => {
    const { start, end } = node;
    // A script has no `import.meta`. esbuild leaves it empty, too.
    if (node.type === 'MetaProperty' && node.meta.name === 'import') {
      byStart.set(start, { start, end, text: '({})' });
    } else if (node.type === 'ObjectExpression' || node.type === 'ObjectPattern') {
      for (const property of node.properties)
        if ('key' in property && property.shorthand) shorthands.add(property.start);
    }
  });
  // Each identifier that declares or uses a variable of any scope, with that variable.
  const declared = module.scopes.flatMap(({ variables }) =>
    variables.flatMap((target) =>
      [...target.identifiers, ...target.references.map(({ identifier }) => identifier)].map(
        (node) => ({ node: node as Identifier, target }),
      ),
    ),
  );
  // `uses` comes last, so that an imported name gets the name of the value that it imports.
  for (const { node, target } of [...declared, ...uses]) {
    const { start, end } = node;
    const name = module.code.slice(start, end);
    const newName = names.of(target);
    if (newName === name) continue;
    const text = shorthands.has(start) ? `${name}: ${newName}` : newName;
    byStart.set(start, { start, end, name, text });
  }
  return [...byStart.values()];
}

/** A script, and its source map. */
class MappedScript {
  readonly #lines: string[] = [];
  /** For each line, the segments that map its tokens to the submission. They refer to files and names by index. */
  readonly #mappings: SourceMapSegment[][] = [];
  readonly #sources: string[] = [];
  readonly #names: string[] = [];

  /** Adds a line that belongs to no file. */
  addLine(text: string): void {
    this.#lines.push(text);
    this.#mappings.push([]);
  }

  /** Appends the code of a module with the replacements applied, and maps each token to its place in the file. */
  addModule({ path, code, columns }: GraphModule, replacements: readonly Replacement[]): void {
    const source = this.#sources.push(path) - 1;
    const firstLine = this.#lines.length;
    /** Appends a text that stands for the module's code at `start`. For `name`, see {@link Replacement}. */
    const write = (text: string, start: number, name?: string): void => {
      for (const [at, part] of text.split('\n').entries()) {
        const beginsLine = at > 0;
        if (beginsLine) this.addLine('');
        // Takes the last line off the script, to put it back with the part appended.
        const lineSoFar = this.#lines.pop() ?? '';
        const line = this.#lines.length - firstLine;
        const column = beginsLine ? 0 : (columns.get(start) ?? 0);
        // The column in the script, and then the file, the line and the column in the submission.
        const place = [lineSoFar.length, source, line, column] as const;
        this.#lines.push(lineSoFar + part);
        if (part === '') continue;
        // The segment of a renamed variable also has the index of its original name.
        const segment: SourceMapSegment =
          name === undefined ? [...place] : [...place, this.#names.push(name) - 1];
        this.#mappings.at(-1)?.push(segment);
      }
    };
    /** Appends unchanged code. It writes one token at a time, so that each token gets its own mapping. */
    const copy = (from: number, to: number): void => {
      let start = from;
      for (let end = from + 1; end <= to; end++) {
        // `columns` has an entry wherever a token begins.
        const endsToken = end === to || columns.has(end);
        if (!endsToken) continue;
        write(code.slice(start, end), start);
        start = end;
      }
    };
    this.addLine('');
    let copiedUpTo = 0;
    const sorted = replacements.toSorted((a, b) => a.start - b.start || a.end - b.end);
    for (const { start, end, text, name } of sorted) {
      copy(copiedUpTo, start);
      // The line breaks of the replaced code stay, so that all later code keeps its line.
      const lineBreaks = blank(code.slice(start, end)).replaceAll(' ', '');
      write(text + lineBreaks, start, name);
      copiedUpTo = end;
    }
    copy(copiedUpTo, code.length);
  }

  result(): { script: string; sourceMap: string } {
    const [names, sources, mappings] = [this.#names, this.#sources, this.#mappings];
    const map = encodedMap(presortedDecodedMap({ version: 3, names, sources, mappings }));
    return { script: `${this.#lines.join('\n')}\n`, sourceMap: JSON.stringify(map) };
  }
}
