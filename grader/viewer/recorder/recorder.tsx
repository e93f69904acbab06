/** The page of the flight recorder. It holds the data of its run. */
import { render } from 'preact';
import { type AnyFlightData, AnyRecorder } from './any-recorder.tsx';

/** Unpacks the data of the page: JSON, compressed with gzip, as Base64. */
async function unpacked(text: string): Promise<AnyFlightData> {
  // The decoder of `@exodus/bytes` would add 3 KB to each page.
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream).json();
}

// The site loads this script as a classic one, which cannot await.
void unpacked(document.getElementById('flight')?.textContent ?? '').then((data) => {
  document.title = `${data.about.title} — Raft flight recorder`;
  render(<AnyRecorder data={data} />, document.getElementById('app') as HTMLElement);
});
