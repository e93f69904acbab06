/** The memory of an instance. Each range is checked, because a module may be hostile. */
import { protocolViolation } from './abort.ts';

/** A browser has no `Buffer`. In Node.js, it converts texts faster than the standard classes do. */
const HAS_BUFFER = typeof Buffer !== 'undefined';
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** The length of a text in UTF-8. */
export function byteLength(text: string): number {
  return HAS_BUFFER ? Buffer.byteLength(text) : encoder.encode(text).length;
}

export function fromBase64(base64: string): Uint8Array {
  if (HAS_BUFFER) return Buffer.from(base64, 'base64');
  const text = atob(base64);
  return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
}

export class WasmMemory {
  readonly #bufferOf: () => ArrayBuffer;
  #bytes = new Uint8Array();
  #view = new DataView(this.#bytes.buffer);
  /** The same memory as a `Buffer`, for texts; `null` in a browser. */
  #texts: Buffer | null = null;

  constructor(bufferOf: () => ArrayBuffer) {
    this.#bufferOf = bufferOf;
  }

  /** Returns the whole memory, if it contains this range. */
  view(at: number, length: number): DataView {
    // A memory that grows leaves the old buffer empty.
    if (this.#bytes.length === 0) {
      this.#bytes = new Uint8Array(this.#bufferOf());
      this.#view = new DataView(this.#bytes.buffer);
      this.#texts = HAS_BUFFER ? Buffer.from(this.#bytes.buffer) : null;
    }
    if (at >= 0 && length >= 0 && at + length <= this.#bytes.length) return this.#view;
    throw protocolViolation(`it names ${length} bytes at ${at}, outside its memory`);
  }

  /** Returns only this range, without a copy. */
  bytes(at: number, length: number): Uint8Array {
    return new Uint8Array(this.view(at, length).buffer, at, length);
  }

  read(at: number, length: number): string {
    // This call checks the range, and renews `#texts` if the memory has grown.
    this.view(at, length);
    return this.#texts?.toString('utf8', at, at + length) ?? decoder.decode(this.bytes(at, length));
  }

  write(at: number, length: number, text: string): void {
    // As in `read`.
    this.view(at, length);
    if (this.#texts === null) encoder.encodeInto(text, this.bytes(at, length));
    else this.#texts.write(text, at);
  }
}
