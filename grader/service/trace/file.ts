/** Reads and validates the trace file of a run of lab 3. */
import { AFTER_THE_END, LineValidator, WRONG_HASH } from '../../trace/validation.ts';
import type { ServiceRecording } from '../event.ts';
import { hashOfLines, linesIn, ServiceLineReader, type ServiceTraceLine } from './lines.ts';
import { serviceLineSchema } from './schema.ts';

/**
 * Checks each line against the schema, then the number of events and the hash.
 *
 * @throws TraceError
 */
export function readServiceTrace(text: string): ServiceRecording & { readonly hash: string } {
  const texts = linesIn(text);
  const reader = new ServiceLineReader();
  const validator = new LineValidator<ServiceTraceLine>(serviceLineSchema, reader);
  const eventTexts: string[] = [];
  for (const [at, lineText] of texts.entries()) {
    if (texts.length === 1 && lineText === '') break;
    const line = validator.add(lineText);
    if (line.kind === 'end' && at + 1 < texts.length) validator.refuse(AFTER_THE_END);
    if (line.kind === 'header' || line.kind === 'end') continue;
    if (line.n !== at) validator.refuse(`\`n\` is ${line.n}, but this is event ${at}`);
    eventTexts.push(JSON.stringify(line));
  }
  const hash = validator.finish();
  if (hash !== hashOfLines(eventTexts)) validator.refuse(WRONG_HASH);
  return { ...reader.recording(), hash };
}
