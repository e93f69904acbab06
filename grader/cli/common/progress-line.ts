/**
 * Prints the progress of a long command. A terminal shows one line that changes, and a log gets a new line every ten
 * seconds, if the text has changed.
 */
import { clearLine, cursorTo } from 'node:readline';
import { print } from './terminal.ts';

/** The time between two lines in a log, in milliseconds. */
const LOG_MS = 10_000;

export class ProgressLine {
  /** True while the terminal's current line has our text. */
  #isShown = false;
  /** The time and the text of the last line in a log. */
  #loggedAt = performance.now();
  #loggedText = '';

  show(text: string): void {
    if (process.stdout.isTTY) {
      this.clear();
      process.stdout.write(text.slice(0, process.stdout.columns - 1));
      this.#isShown = true;
    } else if (text !== this.#loggedText && performance.now() - this.#loggedAt > LOG_MS) {
      this.#loggedAt = performance.now();
      this.#loggedText = text;
      print([text]);
    }
  }

  /** Makes room for other lines. */
  clear(): void {
    if (!this.#isShown) return;
    clearLine(process.stdout, 0);
    cursorTo(process.stdout, 0);
    this.#isShown = false;
  }
}
