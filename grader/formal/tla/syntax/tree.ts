/**
 * A copy of the parser's tree, made in one pass. Reading the original is slower: each access is a call into
 * WebAssembly.
 */
import type { TreeCursor } from 'web-tree-sitter';
import { type Place, type SpecError, specError } from '../error.ts';
import { nestedTooDeeply, TREE_DEPTH_MAX } from './nesting.ts';
import type { Source } from './source.ts';

/** A named node of the grammar. Comments and anonymous nodes are left out. */
export class Tree {
  readonly type: string;
  /** The name of the parent's field that holds this node. */
  readonly role: string | null;
  readonly at: Place;
  readonly text: string;
  readonly parts: readonly Tree[];

  /** Copies the current node of a cursor. */
  constructor(cursor: TreeCursor, source: Source, depth = 0) {
    const { startIndex: index, startPosition } = cursor;
    this.type = cursor.nodeType;
    this.role = cursor.currentFieldName;
    this.text = source.slice(index, cursor.endIndex);
    const { file, line, column } = source.placeOf(index, startPosition);
    this.at = { file, line, column, length: this.text.length };
    if (depth > TREE_DEPTH_MAX) throw nestedTooDeeply(this.at);
    const parts: Tree[] = [];
    if (cursor.gotoFirstChild()) {
      do {
        if (cursor.nodeIsNamed && !cursor.nodeType.endsWith('comment')) {
          parts.push(new Tree(cursor, source, depth + 1));
        }
      } while (cursor.gotoNextSibling());
      cursor.gotoParent();
    }
    this.parts = parts;
  }

  /** Returns the parts of these types. */
  all(...types: readonly string[]): Tree[] {
    return this.parts.filter(({ type }) => types.includes(type));
  }

  /** Returns all parts in a field. */
  fields(name: string): Tree[] {
    return this.parts.filter(({ role }) => role === name);
  }

  /** Returns the part in a field. Throws if there is none. */
  field(name: string): Tree {
    const part = this.fields(name)[0];
    if (part === undefined) throw this.odd(`it has no ${name}`);
    return part;
  }

  /** Returns the part at an index. A negative index counts from the end. */
  part(index: number): Tree {
    const part = this.parts.at(index);
    if (part === undefined) throw this.odd(`it has no part ${index}`);
    return part;
  }

  /** Returns an error for a node that the grammar allows but this code does not expect. */
  odd(why: string): SpecError {
    return specError(this.at, `cannot read this ${this.type}: ${why}`);
  }
}
