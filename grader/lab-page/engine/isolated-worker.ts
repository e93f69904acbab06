/**
 * A Web Worker for the student's code, in a sandboxed frame.
 *
 * A worker that runs out of memory ends its whole process. Chromium gives a sandboxed frame a process of its own, so the
 * page survives. The frame also keeps the code away from the site's storage and from the network.
 */
import { CHUNK_IMPORT, FRAME_SCRIPT } from './frame-script.ts';

/** The frame's content security policy. It allows scripts and workers from memory, and no request. */
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:";

type FrameMessage = 'pong' | { readonly data: unknown } | { readonly error: string };

/** Stands in for a `Worker`. It has only the members that the pages use, and a ping that tests the frame's process. */
export class IsolatedWorker {
  onmessage: ((event: { readonly data: never }) => void) | null = null;
  onerror: ((event: { readonly message: string }) => void) | null = null;
  /** The number of pings since the last answer. It grows if the process of the frame has ended. */
  unansweredPings = 0;
  readonly #frame = document.createElement('iframe');
  readonly #port: MessagePort;

  /** @param address - The URL of the worker's script in the site. */
  constructor(address: string) {
    const { port1, port2 } = new MessageChannel();
    this.#port = port1;
    port1.onmessage = ({ data: message }: MessageEvent<FrameMessage>) => {
      if (message === 'pong') this.unansweredPings = 0;
      else if ('error' in message) this.onerror?.({ message: message.error });
      else this.onmessage?.({ data: message.data as never });
    };
    this.#start(address, port2).catch((error: unknown) => this.onerror?.({ message: `${error}` }));
  }

  postMessage(data: unknown): void {
    this.#port.postMessage({ data });
  }

  ping(): void {
    this.unansweredPings += 1;
    this.#port.postMessage('ping');
  }

  terminate(): void {
    this.onerror = null;
    this.#port.close();
    this.#frame.remove();
  }

  /** Creates the frame, and sends it the worker's scripts and its end of the channel. See `frame-script.ts`. */
  async #start(address: string, port: MessagePort): Promise<void> {
    const frame = this.#frame;
    frame.hidden = true;
    frame.sandbox.add('allow-scripts');
    frame.srcdoc = `<meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${FRAME_SCRIPT}</script>`;
    const loaded = new Promise((resolve) => frame.addEventListener('load', resolve));
    document.body.append(frame);
    const [scripts] = await Promise.all([scriptsOf(address), loaded]);
    frame.contentWindow?.postMessage({ main: address, scripts }, '*', [port]);
  }
}

/**
 * Downloads a script, and the chunks (files of shared code) that it imports. Returns the texts: the script's under its
 * address, and each chunk's under its file name.
 */
export async function scriptsOf(address: string): Promise<Readonly<Record<string, string>>> {
  const scripts: Record<string, string> = {};
  async function add(name: string, url: URL): Promise<void> {
    if (name in scripts) return;
    // Reserves the name, so that a second import during the download does not add it again.
    scripts[name] = '';
    const text = await textAt(url.href);
    scripts[name] = text;
    const chunks = [...text.matchAll(CHUNK_IMPORT)];
    await Promise.all(chunks.map(([, chunk = '']) => add(chunk, new URL(chunk, url))));
  }
  await add(address, new URL(address, document.baseURI));
  return scripts;
}

const texts = new Map<string, Promise<string>>();

/** Loads a file once, so that all workers of a page have the same version, also after the network has gone. */
export function textAt(address: string): Promise<string> {
  const text =
    texts.get(address) ??
    fetch(address).then((response) => {
      if (!response.ok) throw new Error(`${address} answers with status ${response.status}`);
      return response.text();
    });
  texts.set(address, text);
  text.catch(() => texts.delete(address));
  return text;
}
