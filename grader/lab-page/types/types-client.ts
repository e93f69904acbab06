/** The page's side of the worker with TypeScript. Every answer is `null` until TypeScript has loaded. */
import { signal } from '@preact/signals';
import { LAB_FILES, type SourceFiles } from '../lab-site.ts';
import type {
  ProblemCounts,
  TypeAnswer,
  TypeAnswers,
  TypeQuestion,
  TypesRequest,
  TypesResponse,
  TypesSetup,
} from './protocol.ts';

export class TypesClient {
  readonly status = signal<'loading' | 'ready' | 'unavailable'>('loading');
  /** The result of the last {@link count}. */
  readonly counts = signal<ProblemCounts>({});
  readonly #waiting = new Map<number, (answer: unknown) => void>();
  #worker: Worker | null = null;
  #asked = 0;

  async load(compilerOptions: TypesSetup['compilerOptions']): Promise<void> {
    try {
      const libraries: SourceFiles = await (await fetch(LAB_FILES.libraries)).json();
      this.#worker = new Worker(LAB_FILES.typesWorker);
      this.#worker.onerror = () => this.#giveUp();
      this.#worker.onmessage = ({ data: { id, answer } }: MessageEvent<TypesResponse>) => {
        this.#waiting.get(id)?.(answer);
        this.#waiting.delete(id);
      };
      this.#post({ libraries, compilerOptions });
    } catch {
      // The browser is offline, and has not kept the files.
      return this.#giveUp();
    }
    // The first question makes TypeScript read the libraries.
    const answer = await this.#send('problems', { files: { 'raft.ts': '' }, path: 'raft.ts' });
    this.status.value = answer === null ? 'unavailable' : 'ready';
  }

  async ask<Kind extends keyof TypeAnswers>(
    kind: Kind,
    question: TypeQuestion<Kind>,
  ): Promise<TypeAnswer<Kind> | null> {
    return this.status.peek() === 'ready' ? this.#send(kind, question) : null;
  }

  /** Counts the type errors in all files: a change in one file can break another. */
  async count(files: SourceFiles): Promise<void> {
    this.counts.value = (await this.ask('counts', { files })) ?? {};
  }

  #send<Kind extends keyof TypeAnswers>(
    kind: Kind,
    question: TypeQuestion<Kind>,
  ): Promise<TypeAnswer<Kind> | null> {
    const id = this.#asked++;
    return new Promise((resolve) => {
      this.#waiting.set(id, (answer) => resolve(answer as TypeAnswer<Kind> | null));
      this.#post({ id, kind, question });
    });
  }

  #post(request: TypesRequest): void {
    this.#worker?.postMessage(request);
  }

  #giveUp(): void {
    this.status.value = 'unavailable';
    this.#worker?.terminate();
    for (const resolve of this.#waiting.values()) resolve(null);
    this.#waiting.clear();
  }
}
