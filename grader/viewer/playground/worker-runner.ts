/** Runs the servers of the playground in a Web Worker. */
import { PlaygroundState, type ServerRunner } from './playground-state.ts';
import type { PlayRequest, PlayResponse } from './protocol.ts';

/** The request timeout, in milliseconds. A slower worker is assumed to be stuck or running out of memory. */
const RESPONSE_MAX = 10_000;

/** Creates a playground whose servers run in a worker. `address` is the URL of the worker's script. */
export function newPlayground(address: string): PlaygroundState {
  const runner = new WorkerRunner(address);
  const playground = new PlaygroundState(runner);
  runner.onResponse = (response) => playground.receive(response);
  return playground;
}

export class WorkerRunner implements ServerRunner {
  onResponse: (response: PlayResponse) => void = () => {};
  readonly #address: string;
  #worker: Worker | null = null;
  #unanswered = 0;
  #watchdog: ReturnType<typeof setTimeout> | undefined;

  constructor(address: string) {
    this.#address = address;
  }

  restart(): void {
    this.#end();
    this.#worker = new Worker(this.#address);
    this.#worker.onmessage = ({ data }: MessageEvent<PlayResponse>) => {
      this.#unanswered = data.does === 'refused' ? 0 : Math.max(0, this.#unanswered - 1);
      this.#watch();
      this.onResponse(data);
    };
    this.#worker.onerror = ({ message }) => this.#refuse(message);
  }

  send(request: PlayRequest): void {
    this.#worker?.postMessage(request);
    if (request.does !== 'load') this.#unanswered += 1;
    this.#watch();
  }

  /** Restarts the timeout for the next response. */
  #watch(): void {
    clearTimeout(this.#watchdog);
    if (this.#unanswered === 0) return;
    this.#watchdog = setTimeout(() => {
      this.#refuse('A handler does not return. Fix it and save the file.');
    }, RESPONSE_MAX);
  }

  #refuse(problem: string): void {
    this.#end();
    this.onResponse({ does: 'refused', problem });
  }

  #end(): void {
    clearTimeout(this.#watchdog);
    this.#worker?.terminate();
    this.#worker = null;
    this.#unanswered = 0;
  }
}
