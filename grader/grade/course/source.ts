/** Parses a course file as YAML, and remembers the line of each value, so that each error can name its line. */

import {
  type Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  visit,
} from 'yaml';
import { decodeText } from '../../base/decode.ts';
import type { FileContent } from '../../base/saved-json.ts';
import { STRAY_BYTE } from '../../base/stray-byte.ts';
import { plainly } from '../../base/text/visible.ts';
import { CourseError } from './course.ts';

/** The keys that lead to a value, such as `['labs', '2A', 'drop', '0']`. */
export type KeyPath = readonly string[];

/** A larger file is not a course file. Extensions for 2,000 students take a third of this. */
const CHARACTERS_MAX = 200_000;

/** Clearer words for the parser's most common errors, by their codes. */
const CAUSES: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'this line is indented with a tab. Use spaces.',
  MULTIPLE_DOCS: 'a second document begins here. Remove the line "---".',
  BLOCK_AS_IMPLICIT_KEY:
    'a colon follows a value. Put a text with ": " in quotes, and indent the keys of one level alike.',
  BAD_INDENT: 'the indentation is wrong, or a bracket is not closed.',
};

export class CourseSource {
  readonly file: string;
  /**
   * The content of the file. Every scalar stays a string, because YAML would read `2E1` as 20 and `007` as 7. A key
   * without a value gets the empty string.
   */
  readonly data: unknown;
  readonly #lines = new LineCounter();
  readonly #document: Document;

  /** @throws CourseError if the content is not YAML. */
  constructor(content: FileContent, file: string) {
    this.file = file;
    const saved = typeof content === 'string' ? content : decodeText(content);
    // Text from a web page or a word processor has no-break spaces.
    const text = saved.replace(/\r\n?/g, '\n').replaceAll('\u00A0', ' ');
    if (text.length > CHARACTERS_MAX) {
      throw new CourseError(`${file} has more than ${CHARACTERS_MAX} characters.`);
    }
    const options = { schema: 'failsafe', lineCounter: this.#lines, prettyErrors: false };
    this.#document = parseDocument(text, { ...options, stringKeys: true, uniqueKeys: false });
    const [error] = [...this.#document.errors, ...this.#document.warnings];
    if (error !== undefined) {
      const cause = CAUSES[error.code] ?? `this is not valid YAML (${error.message}).`;
      throw new CourseError(`${this.#placeAt(error.pos[0])}: ${plainly(cause)}`);
    }
    this.#refuseStrayBytes();
    this.#refuseDuplicateKeys();
    this.data = this.#plainData();
  }

  /**
   * Returns the file and the line of a value, such as `course.yaml:12`. For a missing value, it takes the nearest key
   * above.
   */
  placeOf(path: KeyPath): string {
    let node: unknown = this.#document.contents;
    let nearest = node;
    for (const key of path) {
      const pairs = isMap(node) ? node.items : [];
      const pair = pairs.find((one) => isScalar(one.key) && one.key.value === key);
      node = isSeq(node) ? node.items[Number(key)] : pair?.value;
      // In a map, the line of the key counts. An item of a list has no key.
      nearest = pair?.key ?? node ?? nearest;
    }
    const offset = isNode(nearest) ? nearest.range?.[0] : undefined;
    return this.#placeAt(offset ?? 0);
  }

  refuse(path: KeyPath, cause: string): never {
    throw new CourseError(`${this.placeOf(path)}: ${plainly(cause)}`);
  }

  #placeAt(offset: number): string {
    return `${this.file}:${Math.max(1, this.#lines.linePos(offset).line)}`;
  }

  /** Refuses a byte of another encoding in a key or a value, such as a student's name. In a comment, it does no harm. */
  #refuseStrayBytes(): void {
    visit(this.#document, {
      Scalar: (_, { value, range }) => {
        if (!String(value).includes(STRAY_BYTE)) return;
        throw new CourseError(
          `${this.#placeAt(range?.[0] ?? 0)}: this line is not text in UTF-8. Save the file as UTF-8.`,
        );
      },
    });
  }

  /** Throws if a map has a key twice. The parser's own check would name the wrong line, and takes quadratic time. */
  #refuseDuplicateKeys(): void {
    visit(this.#document, {
      Map: (_, { items }) => {
        const seen = new Set<unknown>();
        for (const { value, range } of items.map(({ key }) => key).filter(isScalar)) {
          if (seen.has(value)) {
            const place = this.#placeAt(range?.[0] ?? 0);
            throw new CourseError(plainly(`${place}: "${value}" appears twice. Keep one.`));
          }
          seen.add(value);
        }
      },
    });
  }

  /** Returns the content as plain objects. YAML's three ways to write "no value" all become the empty string. */
  #plainData(): unknown {
    const orEmpty = (_: string, value: unknown): unknown =>
      value === null || value === 'null' || value === '~' ? '' : value;
    try {
      // The copy has no shared parts, even if the file has aliases.
      return JSON.parse(JSON.stringify(this.#document.toJS(), orEmpty));
    } catch (error) {
      const [cause] = (error instanceof Error ? error.message : `${error}`).split('\n');
      return this.refuse([], `an alias, a word that begins with *, cannot be used (${cause}).`);
    }
  }
}
