/**
 * Frames on the pipes between the grader and a worker, each with a token.
 *
 * A frame is the token, the length of the body, and the body in JSON. The grader generates a random token for each
 * worker and sends it in the first frame; the worker keeps it in a variable of the engine. Anything that the submission
 * writes into the pipe lacks the token and is detected.
 */
import { randomBytes } from 'node:crypto';
import { writeSync } from 'node:fs';

const TOKEN_BYTES = 16;
const LENGTH_BYTES = 4;
/**
 * The maximum size of a body from a worker, in bytes. A long trace has several frames. Reading this many bytes takes a
 * tenth of a second.
 */
const FRAME_MAX = 32_000_000;

/**
 * The first byte that a process writes, before any frame. It says that the process has started, and it comes before the
 * process touches a submission. So no submission can make its own crash look like a failed start.
 */
export const READY = Buffer.from('!');

/** The pipe holds something that the worker did not write. */
class ForeignFrame extends Error {}

/** A random token, in hexadecimal. */
export function newToken(): string {
  return randomBytes(TOKEN_BYTES).toString('hex');
}

export function frameOf(token: string, value: unknown): Buffer {
  const body = JSON.stringify(value);
  const head = TOKEN_BYTES + LENGTH_BYTES;
  const frame = Buffer.allocUnsafe(head + Buffer.byteLength(body));
  const tokenLength = frame.write(token, 0, TOKEN_BYTES, 'hex');
  frame.fill(0, tokenLength, TOKEN_BYTES); // pads a short token with zeros
  const bodyLength = frame.write(body, head);
  frame.writeUInt32BE(bodyLength, TOKEN_BYTES);
  return frame;
}

/** Writes a frame and returns when all of it is in the pipe. */
export function writeFrame(fd: number, frame: Buffer): void {
  for (let done = 0; done < frame.length;) done += writeSync(fd, frame, done);
}

/** Assembles frames from the chunks in which they arrive. */
export class FrameReader {
  readonly #token: string | null;
  readonly #bodyMax: number;
  #pieces: Buffer[] = [];
  #size = 0;
  /**
   * The number of bytes that must arrive before reading can go on: a head, or the whole frame once its length is known.
   */
  #wanted = TOKEN_BYTES + LENGTH_BYTES;

  /** @param token - The token that must start every frame. Workers pass `null` (no check): they trust the grader. */
  constructor(token: string | null, bodyMax = FRAME_MAX) {
    this.#bodyMax = bodyMax;
    this.#token = token;
  }

  /**
   * Adds a chunk and returns the values of the frames that are now complete.
   *
   * @throws {@link ForeignFrame} for a wrong token, an absurd length, or a body that is not JSON.
   */
  read(piece: Buffer): readonly unknown[] {
    this.#pieces.push(piece);
    this.#size += piece.length;
    const values: unknown[] = [];
    while (this.#size >= this.#wanted) {
      // A single piece needs no copy.
      const [first = piece, ...others] = this.#pieces;
      const all = others.length === 0 ? first : Buffer.concat(this.#pieces);
      const head = TOKEN_BYTES + LENGTH_BYTES;
      const end = head + this.#lengthIn(all);
      if (all.length < end) {
        this.#keep(all, end);
        break;
      }
      values.push(parsed(all.toString('utf8', head, end)));
      this.#keep(all.subarray(end), head);
    }
    return values;
  }

  /** Checks the head of a frame, and returns the length of its body. */
  #lengthIn(all: Buffer): number {
    const token = all.toString('hex', 0, TOKEN_BYTES);
    const length = all.readUInt32BE(TOKEN_BYTES);
    if (this.#token !== null && (token !== this.#token || length > this.#bodyMax)) {
      throw new ForeignFrame();
    }
    return length;
  }

  /** Keeps the bytes that are not read yet, until there are `wanted` of them. */
  #keep(rest: Buffer, wanted: number): void {
    this.#pieces = rest.length === 0 ? [] : [rest];
    this.#size = rest.length;
    this.#wanted = wanted;
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ForeignFrame();
  }
}
