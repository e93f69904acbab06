/** Reads the trace of a run of lab 3. */
import type { ServiceRecording } from '../../service/event.ts';
import { readServiceRecording } from '../../service/trace/lines.ts';
import { TraceError } from '../../trace/file.ts';

/** @throws TraceError if the text is not a whole trace. */
export function readServiceTrace(text: string): ServiceRecording {
  try {
    return readServiceRecording(text);
  } catch (error) {
    throw new TraceError(1, `this is not a whole trace of lab 3 (${error}). Record the run again.`);
  }
}
