/** The state of the questions in the lab page. Their pane loads when the student first asks for them. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { ComponentChild } from 'preact';
import type { QuestionSheet } from '../../grade/questions/sheet.ts';

export class CodeQuiz {
  readonly #view = signal<ComponentChild>(null);
  /** The content of the result pane; `null` unless the student has asked for questions. */
  readonly view: ReadonlySignal<ComponentChild> = this.#view;
  readonly #makeSheet: (signal: AbortSignal) => Promise<QuestionSheet>;
  #asking = new AbortController();

  constructor(makeSheet: (signal: AbortSignal) => Promise<QuestionSheet>) {
    this.#makeSheet = makeSheet;
  }

  /** Shows new questions. */
  async open(): Promise<void> {
    this.close();
    const { signal: closed } = this.#asking;
    this.#view.value = <p class="quiet">Looking for questions in your code…</p>;
    try {
      const [{ QuestionPane }, sheet] = await Promise.all([
        import('./question-pane.tsx'),
        this.#makeSheet(closed),
      ]);
      if (closed.aborted) return;
      this.#view.value = <QuestionPane sheet={sheet} onMore={() => void this.open()} />;
    } catch (error) {
      if (closed.aborted) return;
      const cause = error instanceof Error ? error.message : `${error}`;
      this.#view.value = (
        <p role="alert" class="failed">
          The page cannot make questions, and your code is not to blame: {cause}. Reload the page.
        </p>
      );
    }
  }

  close(): void {
    this.#asking.abort();
    this.#asking = new AbortController();
    this.#view.value = null;
  }
}
