/** Writes JavaScript so that each token is on the line that it has in the student's file, with a source map. */
import { encodedMap, presortedDecodedMap, type SourceMapSegment } from '@jridgewell/trace-mapping';
import type { CodePlace } from '../program.ts';

export class LineLayout {
  readonly #lines: string[] = [''];
  readonly #mappings: SourceMapSegment[][] = [[]];

  /** Moves on to the line of a place, unless the text has passed it. */
  advance({ line, column }: CodePlace): void {
    if (line <= this.#lines.length) return;
    this.write('\n'.repeat(line - this.#lines.length) + ' '.repeat(column));
  }

  /** @param place - The origin of the text. By default it belongs to the text before it. */
  write(text: string, place: CodePlace | null = null): void {
    const [first = '', ...others] = text.split('\n');
    const line = this.#lines.pop() ?? '';
    // A segment has the column in the script, the index of the only source, and the line and column there, all from 0.
    if (place !== null) this.#mappings.at(-1)?.push([line.length, 0, place.line - 1, place.column]);
    this.#lines.push(line + first, ...others);
    this.#mappings.push(...others.map(() => []));
  }

  /** The script. With a source, it ends in an inline source map. */
  text(source?: { readonly url: string; readonly text: string }): string {
    const script = this.#lines.join('\n');
    if (source === undefined) return script;
    const map = presortedDecodedMap({
      version: 3,
      names: [],
      sources: [source.url],
      sourcesContent: [source.text],
      mappings: this.#mappings,
    });
    const encoded = Buffer.from(JSON.stringify(encodedMap(map))).toString('base64');
    return `${script}\n${directive('sourceMappingURL', `data:application/json;base64,${encoded}`)}`;
  }
}

/** A comment for debuggers. Written out in full, it would look like a source map of the engine itself. */
function directive(name: string, value: string): string {
  return `//# ${name}=${value}`;
}
