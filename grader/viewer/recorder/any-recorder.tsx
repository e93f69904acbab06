/** Chooses the flight recorder, the page that shows a recorded run: one for a Raft, and one for a service of lab 3. */
import { useMemo } from 'preact/hooks';
import type { ServiceRecording } from '../../service/event.ts';
import { ServiceLineReader, type ServiceTraceLine } from '../../service/trace/lines.ts';
import { ServiceRecorder } from '../service/service-recorder.tsx';
import type { FlightData } from './flight.ts';
import { LongRun } from './long-run.tsx';
import { Recorder } from './recorder-view.tsx';

type ServiceFlightData = FlightData<ServiceTraceLine>;
export type AnyFlightData = FlightData | ServiceFlightData;

/** Shows a recorded run. It keeps state about that run, so give it another `key` when `data` changes. */
export function AnyRecorder({ data }: { readonly data: AnyFlightData }) {
  if (data.shortest === null && data.whole === null) return <LongRun about={data.about} />;
  return isOfService(data) ? <ServiceFlight data={data} /> : <Recorder data={data} />;
}

function isOfService(data: AnyFlightData): data is ServiceFlightData {
  const [header] = data.shortest ?? data.whole ?? [];
  return header !== undefined && 'format' in header && header.format === 'service';
}

function ServiceFlight({ data }: { readonly data: ServiceFlightData }) {
  const runs = useMemo(
    () => ({ shortest: recordingIn(data.shortest), whole: recordingIn(data.whole) }),
    [data],
  );
  return <ServiceRecorder about={data.about} {...runs} />;
}

function recordingIn(lines: readonly ServiceTraceLine[] | null): ServiceRecording | null {
  if (lines === null) return null;
  const reader = new ServiceLineReader();
  for (const line of lines) reader.add(line);
  return reader.recording();
}
