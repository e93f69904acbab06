/** The page of a running cluster. */
import { render } from 'preact';
import { ClusterView } from './cluster-view.tsx';
import type { KeyStore } from './key-form.tsx';
import { Live } from './live.ts';

const live = new Live();
const events = new EventSource('/events');
events.onmessage = ({ data }: MessageEvent<string>) => live.receive(data);
events.onerror = () => live.end();

/** Runs a terminal command, such as `kill s1`. */
async function command(text: string): Promise<void> {
  await fetch('/commands', { method: 'POST', body: text });
}

const store: KeyStore = {
  async write(key, value) {
    const response = await fetch(addressOf(key), { method: 'PUT', body: value });
    return response.ok ? `${key} is now “${value}”.` : response.text();
  },
  async read(key) {
    const response = await fetch(addressOf(key));
    if (!response.ok) return response.text();
    const value: string | null = await response.json();
    return value === null ? `${key} has no value.` : `${key} is “${value}”.`;
  },
};

function addressOf(key: string): string {
  return `/kv/${encodeURIComponent(key)}`;
}

document.title = 'Your Raft as real servers';
render(
  <ClusterView live={live} store={store} onCommand={command} />,
  document.getElementById('app') as HTMLElement,
);
