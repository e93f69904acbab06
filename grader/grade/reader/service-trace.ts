/** Reads the trace of a run of lab 3. It checks the version and the hash, but not the fields of each event. */
import type { ServiceRecording } from '../../service/event.ts';
import { hashOfLines, ServiceLineReader } from '../../service/trace/lines.ts';
import { TraceError } from '../../trace/file.ts';

const AGAIN = 'Record the run again.';

/** @throws TraceError if the text is not a whole, unchanged trace. */
export function readServiceTrace(text: string): ServiceRecording {
  const lines = text.trimEnd().split(/\r?\n/);
  const reader = new ServiceLineReader();
  const parsed = lines.map((line, at) => {
    try {
      const value = JSON.parse(line);
      reader.add(value);
      return value;
    } catch {
      throw new TraceError(at + 1, `this is not a line of a trace. ${AGAIN}`);
    }
  });
  const [header, end] = [parsed[0], parsed.at(-1)];
  if (header.kind !== 'header' || header.version !== 1) {
    throw new TraceError(1, `this kit reads only version 1 of the traces of lab 3. ${AGAIN}`);
  }
  if (end.kind !== 'end') throw new TraceError(lines.length, `the end is missing. ${AGAIN}`);
  if (end.hash !== hashOfLines(lines.slice(1, -1))) {
    throw new TraceError(lines.length, `the events were changed after the recording. ${AGAIN}`);
  }
  return reader.recording();
}
