/** Reads and validates the trace file of a run of lab 3. */
import type { ValidateFunction } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { complaint, TraceError } from '../../trace/file.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import type { ServiceRecording } from '../event.ts';
import { hashOfLines, linesIn, ServiceLineReader, type ServiceTraceLine } from './lines.ts';
import { serviceLineSchema } from './schema.ts';

/** Compiled on first use, because most commands read no trace. */
let validate: ValidateFunction<ServiceTraceLine> | null = null;

/**
 * Checks each line against the schema, then the number of events and the hash.
 *
 * @throws {@link TraceError}
 */
export function readServiceTrace(text: string): ServiceRecording & { readonly hash: string } {
  const texts = linesIn(text);
  if (texts.length === 1 && texts[0] === '') throw new TraceError(1, 'the file is empty');
  const reader = new ServiceLineReader();
  const eventTexts: string[] = [];
  for (const [at, lineText] of texts.entries()) {
    const refuse = (problem: string): TraceError => new TraceError(at + 1, problem);
    const line = parsed(lineText, refuse);
    if ((line.kind === 'header') !== (at === 0)) {
      throw refuse('line 1 must be the header, and there must be only one header');
    }
    try {
      reader.add(line);
    } catch (error) {
      throw refuse(error instanceof Error ? error.message : '');
    }
    if (line.kind === 'header') continue;
    if (line.kind !== 'end') {
      if (line.n !== at) throw refuse(`\`n\` is ${line.n}, but this is event ${at}`);
      eventTexts.push(JSON.stringify(line));
      continue;
    }
    const { events, hash } = line;
    if (at + 1 < texts.length) throw refuse('there are lines after the end');
    if (events !== at - 1)
      throw refuse(`\`events\` is ${events}, but the file has ${at - 1} events`);
    if (hash !== hashOfLines(eventTexts))
      throw refuse('`hash` does not match the events: the file was changed');
    return { ...reader.recording(), hash };
  }
  throw new TraceError(texts.length, 'the file is incomplete; its last line is missing');
}

function parsed(text: string, refuse: (problem: string) => TraceError): ServiceTraceLine {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw refuse('not valid JSON: the file was changed or cut off');
  }
  validate ??= new Ajv2020({ ...OWN_SCHEMA, discriminator: true }).compile<ServiceTraceLine>(
    serviceLineSchema,
  );
  if (validate(value)) return value;
  throw refuse(complaint(validate.errors ?? []));
}
