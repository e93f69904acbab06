/** Reads and validates the trace file of a run of lab 3. */
import { AFTER_THE_END, LineValidator, WRONG_HASH } from '../../trace/validation.ts';
import type { ServiceRecording } from '../event.ts';
import { LineHash, linesIn, ServiceLineReader, type ServiceTraceLine } from './lines.ts';
import { serviceLineSchema } from './schema.ts';
import { withStartOfStalledCall } from './upgrade.ts';

/**
 * Checks each line against the schema, then the number of events and the hash.
 *
 * @throws TraceError
 */
export function readServiceTrace(text: string): ServiceRecording & { readonly hash: string } {
  const texts = linesIn(text);
  const parser = new ServiceTraceParser();
  // `linesIn` gives one empty line for an empty file. The parser must get no line then.
  const isEmpty = texts.length === 1 && texts[0] === '';
  if (isEmpty) return parser.finish();
  for (const [at, line] of texts.entries()) {
    const hasMore = at + 1 < texts.length;
    parser.add(line, hasMore);
  }
  return parser.finish();
}

/** Does the work of {@link readServiceTrace} line by line. */
export class ServiceTraceParser {
  readonly #reader = new ServiceLineReader();
  readonly #validator = new LineValidator<ServiceTraceLine>(serviceLineSchema, this.#reader);
  readonly #hash = new LineHash();
  #events = 0;

  /** @param hasMore - True if another line is known to follow. */
  add(text: string, hasMore = false): void {
    const line = this.#validator.add(text);
    if (line.kind === 'end' && hasMore) this.#validator.refuse(AFTER_THE_END);
    if (line.kind === 'header' || line.kind === 'end') return;
    const n = ++this.#events;
    if (line.n !== n) this.#validator.refuse(`\`n\` is ${line.n}, but this is event ${n}`);
    this.#hash.add(JSON.stringify(line));
  }

  finish(): ServiceRecording & { readonly hash: string } {
    const hash = this.#validator.finish();
    if (hash !== this.#hash.hex()) this.#validator.refuse(WRONG_HASH);
    return { ...withStartOfStalledCall(this.#reader.recording()), hash };
  }
}
