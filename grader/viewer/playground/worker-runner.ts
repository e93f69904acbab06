/** Runs the servers of the playground in a Web Worker. */
import { PlaygroundState, type ServerRunner } from './playground-state.ts';
import type { PlayRequest, PlayResponse } from './protocol.ts';

/** The request timeout, in milliseconds. A slower worker is assumed to be stuck or running out of memory. */
const RESPONSE_MAX = 10_000;
/** The additional time for each step of a replay. */
const STEP_MAX = 1;
/** The error of a script that does not load has no message. */
const NO_WORKER = 'The servers cannot start. Reload the page.';

/** The members of a `Worker` that the playground uses. */
export interface PlayWorker {
  onmessage: ((event: never) => void) | null;
  onerror: ((event: never) => void) | null;
  postMessage(request: PlayRequest): void;
  terminate(): void;
}

/** The URL of the worker's script, or a function that starts the worker. */
type WorkerSource = string | (() => PlayWorker);

/** Creates a playground whose servers run in a worker. */
export function newPlayground(source: WorkerSource): PlaygroundState {
  const runner = new WorkerRunner(source);
  const playground = new PlaygroundState(runner);
  runner.onResponse = (response) => playground.receive(response);
  return playground;
}

export class WorkerRunner implements ServerRunner {
  onResponse: (response: PlayResponse) => void = () => {};
  readonly #source: WorkerSource;
  #worker: PlayWorker | null = null;
  /** The timeouts of the requests that have no response yet, oldest first. */
  #unanswered: readonly number[] = [];
  #watchdog: ReturnType<typeof setTimeout> | undefined;

  constructor(source: WorkerSource) {
    this.#source = source;
  }

  restart(): void {
    this.#end();
    this.#worker = typeof this.#source === 'string' ? new Worker(this.#source) : this.#source();
    this.#worker.onmessage = ({ data }: MessageEvent<PlayResponse>) => {
      // If the code cannot run, the requests that are left may never get a response.
      this.#unanswered = data.does === 'refused' ? [] : this.#unanswered.slice(1);
      this.#watch();
      this.onResponse(data);
    };
    this.#worker.onerror = ({ message = NO_WORKER }: Partial<ErrorEvent>) => this.#refuse(message);
  }

  send(request: PlayRequest): void {
    // There is no worker during the first build.
    if (this.#worker === null) return;
    this.#worker.postMessage(request);
    const steps = request.does === 'play' ? request.schedule.steps.length : 0;
    this.#unanswered = [...this.#unanswered, RESPONSE_MAX + STEP_MAX * steps];
    this.#watch();
  }

  /** Restarts the timeout for the next response. */
  #watch(): void {
    clearTimeout(this.#watchdog);
    const [timeout] = this.#unanswered;
    if (timeout === undefined) return;
    this.#watchdog = setTimeout(() => {
      this.#refuse('A handler does not return. Fix it and save the file.');
    }, timeout);
  }

  #refuse(problem: string): void {
    this.#end();
    this.onResponse({ does: 'refused', problem });
  }

  #end(): void {
    clearTimeout(this.#watchdog);
    this.#worker?.terminate();
    this.#worker = null;
    this.#unanswered = [];
  }
}
