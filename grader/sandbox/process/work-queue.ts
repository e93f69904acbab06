/** A task queue shared by several workers. Each worker runs one task at a time. */

/** The workers of a queue. They are opened as tasks need them, and live until the queue is closed. */
export interface QueueWorkers<Worker> {
  /** The maximum number of workers at a time. */
  readonly size: number;
  /** Creates a worker. It can be `null` if each task starts its own process. */
  open(): Worker;
  close?(worker: Worker): unknown;
}

interface TaskOptions<Worker> {
  readonly urgent?: boolean;
  /** The only worker that may run the task. It must have run one before. */
  readonly on?: Worker | undefined;
}

interface QueuedTask<Worker> {
  readonly on: Worker | undefined;
  /** Runs the task, and passes its result or its error to the caller of `run`. It never throws. */
  runAndSettle(worker: Worker): Promise<void>;
}

export class WorkQueue<Worker> {
  readonly #workers: QueueWorkers<Worker>;
  readonly #opened: Worker[] = [];
  readonly #idle: Worker[] = [];
  #waiting: QueuedTask<Worker>[] = [];

  constructor(workers: QueueWorkers<Worker>) {
    this.#workers = workers;
  }

  /** Runs a task as soon as a worker is free. Tasks start in the order in which they are added, urgent ones first. */
  run<Result>(
    task: (worker: Worker) => Promise<Result>,
    { urgent = false, on }: TaskOptions<Worker> = {},
  ): Promise<Result> {
    return new Promise((resolve, reject) => {
      const runAndSettle = async (worker: Worker): Promise<void> => {
        try {
          resolve(await task(worker));
        } catch (error) {
          reject(error);
        }
      };
      if (urgent) this.#waiting.unshift({ runAndSettle, on });
      else this.#waiting.push({ runAndSettle, on });
      // If the wanted worker is busy, it finds this task when it has finished its current one.
      if (on === undefined || this.#idle.includes(on)) void this.#work(on);
    });
  }

  /**
   * Runs a task for each item and returns their results, in the order of the items.
   * After the first error no further task starts. All tasks before the failed one have started by then.
   */
  map<Item, Result>(
    items: readonly Item[],
    task: (item: Item, worker: Worker) => Promise<Result>,
  ): readonly Promise<Result>[] {
    const results = items.map((item) => this.run((worker) => task(item, worker)));
    for (const result of results) result.catch(() => this.#clear());
    return results;
  }

  /** Like {@link map}, but throws the first error only after the running tasks have ended, so the caller can tidy up. */
  async all<Item, Result>(
    items: readonly Item[],
    task: (item: Item, worker: Worker) => Promise<Result>,
  ): Promise<readonly Result[]> {
    const started: Promise<Result>[] = [];
    const start = (item: Item, worker: Worker): Promise<Result> => {
      const result = task(item, worker);
      started.push(result);
      return result;
    };
    try {
      return await Promise.all(this.map(items, start));
    } finally {
      await Promise.allSettled(started);
    }
  }

  /** Closes all workers. Tasks that have not started never do, and their promises stay pending. */
  async close(): Promise<void> {
    this.#clear();
    await Promise.all(this.#opened.map((worker) => this.#workers.close?.(worker)));
  }

  #clear(): void {
    this.#waiting = [];
  }

  /**
   * Takes a free worker, and runs tasks on it until the queue has none for it. If all workers are busy, it does
   * nothing: the first one that finishes takes the next task.
   */
  async #work(wanted?: Worker): Promise<void> {
    const worker = this.#takeWorker(wanted);
    if (worker === undefined) return;
    for (let task = this.#take(worker); task !== undefined; task = this.#take(worker)) {
      await task.runAndSettle(worker);
    }
    this.#idle.push(worker);
  }

  /** Takes the wanted worker, or else the last idle one, or else a new one. Returns `undefined` if all are busy. */
  #takeWorker(wanted?: Worker): Worker | undefined {
    if (this.#idle.length === 0) return this.#open();
    if (wanted === undefined) return this.#idle.pop();
    return this.#idle.splice(this.#idle.indexOf(wanted), 1)[0];
  }

  /** Removes and returns the first waiting task that this worker may run. */
  #take(worker: Worker): QueuedTask<Worker> | undefined {
    const place = this.#waiting.findIndex(({ on }) => on === undefined || on === worker);
    return place < 0 ? undefined : this.#waiting.splice(place, 1)[0];
  }

  #open(): Worker | undefined {
    if (this.#opened.length >= this.#workers.size) return undefined;
    const worker = this.#workers.open();
    this.#opened.push(worker);
    return worker;
  }
}
